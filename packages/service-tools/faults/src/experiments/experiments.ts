import type { CheckName, ExperimentName } from "../catalog.ts";
import type { Verdict } from "../finding.ts";
import type { Conditions } from "../verdicts/conditions.ts";
import { checkLostReply } from "../verdicts/duplicates.ts";
import { checkBulkhead } from "../verdicts/isolation.ts";
import { checkHalfOpen, checkOutage, checkOverload } from "../verdicts/recovery.ts";
import { checkLostCommit, checkSlowQueries } from "../verdicts/queries.ts";
import { checkBudget, checkRetries } from "../verdicts/retries.ts";
import { checkShutdown } from "../verdicts/shutdown.ts";
import { checkCancel, checkHang, checkSlowBody } from "../verdicts/timeouts.ts";
import {
  observeBudget,
  observeCancel,
  observeHang,
  observeLostReply,
  observeRetries,
  observeSlowBody,
} from "./calls.ts";
import { observeBulkhead, observeHalfOpen, observeOutage, observeOverload, observeShutdown } from "./dependencies.ts";
import { observeLostCommit, observeSlowQueries } from "./queries.ts";
import type { Trial } from "./trial.ts";
import { hangEachWrite } from "./writes.ts";

/** An experiment's scope. A `single-http-call` also needs a call that its request makes only once. */
type Scope = "call" | "http-call" | "single-http-call" | "tcp-call" | "dependency" | "service";

export interface Experiment {
  readonly scope: Scope;
  /** The check that's reported as unknown if the experiment can't run. */
  readonly mainCheck: CheckName;
  /** Observes the service, then reads the conditions and returns the verdicts. */
  readonly run: (trial: Trial, conditions: () => Conditions) => Promise<Verdict[]>;
}

const define = <Observation>(
  scope: Scope,
  mainCheck: CheckName,
  observe: (trial: Trial) => Promise<Observation>,
  check: (observation: Observation, conditions: Conditions) => Verdict[],
): Experiment => ({ scope, mainCheck, run: async (trial, conditions) => check(await observe(trial), conditions()) });

export const experiments: Readonly<Record<ExperimentName, Experiment>> = {
  timeout: {
    scope: "call",
    mainCheck: "timeout",
    run: async (trial, conditions) =>
      trial.edge.protocol === "tcp"
        ? hangEachWrite(trial, conditions)
        : checkHang(await observeHang(trial), conditions()),
  },
  "slow-body": define("http-call", "slow-body", observeSlowBody, checkSlowBody),
  retries: define("single-http-call", "retries", observeRetries, checkRetries),
  budget: define("http-call", "budget", observeBudget, checkBudget),
  "lost-reply": define("single-http-call", "lost-reply", observeLostReply, checkLostReply),
  cancel: define("http-call", "cancel", observeCancel, checkCancel),
  "slow-query": define("tcp-call", "slow-query", observeSlowQueries, checkSlowQueries),
  "lost-commit": define("tcp-call", "lost-commit", observeLostCommit, checkLostCommit),
  outage: define("dependency", "reconnect", observeOutage, checkOutage),
  "half-open": define("dependency", "half-open", observeHalfOpen, checkHalfOpen),
  bulkhead: define("dependency", "bulkhead", observeBulkhead, checkBulkhead),
  recovery: define("dependency", "recovery", observeOverload, checkOverload),
  shutdown: define("service", "shutdown", observeShutdown, checkShutdown),
};
