import { inMs } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import type { Plan } from "../plans/plan.ts";
import type { Run } from "../simulation/run.ts";
import type { Promptness } from "../system/system-parts.ts";
import { createViolation, toFinding } from "./violation.ts";
import type { Violation } from "./violation.ts";

/** The built-in property for systems that declare latency bounds in `prompt`. */
export const promptProperty = "prompt";

/** Describes a latency bound that a fault-free run exceeded, if any. */
export function findLatencyViolation(
  { answers, settles = Infinity }: Promptness,
  { healedAt }: Plan,
  { history, endedAt, recovered }: Run,
  from: Microseconds,
):
  | {
      readonly kind: "answers" | "settles";
      readonly message: string;
      readonly violation?: Violation;
      readonly operations: readonly number[];
    }
  | undefined {
  const late = history.findIndex(
    ({ calledAt, returnedAt }) => calledAt >= from && Math.min(returnedAt, endedAt) - calledAt > answers,
  );
  if (late >= 0) {
    const { f, client, calledAt, returnedAt } = history[late]!;
    const values = { client: `c${client + 1}`, operation: f, limit: inMs(answers) };
    const violation =
      returnedAt === Infinity
        ? createViolation(
            "no-response",
            "With no faults, {client}'s {operation} gets no response; the limit is {limit}.",
            values,
          )
        : createViolation(
            "slow-response",
            "With no faults, {client}'s {operation} takes {latency}; the limit is {limit}.",
            { ...values, latency: inMs(returnedAt - calledAt) },
          );
    return { kind: "answers", ...toFinding(violation), operations: [late] };
  }
  if (recovered?.reached !== true) return undefined;
  const lastResponseAt = Math.max(0, ...history.map(({ returnedAt }) => returnedAt).filter((time) => time < Infinity));
  const settling = healedAt + recovered.at - lastResponseAt;
  if (settling <= settles) return undefined;
  const violation = createViolation(
    "slow-convergence",
    "With no faults, the nodes converge {delay} after the last response; the limit is {limit}.",
    { delay: inMs(settling), limit: inMs(settles) },
  );
  return { kind: "settles", ...toFinding(violation), operations: [] };
}
