import { inMs } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import { protocolProperty } from "./protocol-conformance.ts";
import type { Body } from "../network/message.ts";
import type { CheckedProperty } from "./check-property.ts";
import type { CheckedRun } from "./check-property.ts";
import type { Plan } from "../plans/plan.ts";
import { getFaultWindow, PlanError } from "../plans/plan.ts";
import { findLatencyViolation, promptProperty } from "./timeliness.ts";
import type { Run, RunOptions } from "../simulation/run.ts";
import type { Router } from "../network/delivery-schedule.ts";
import type { Observed, WatchedEvent, Watcher } from "../simulation/observed.ts";
import type { Property, SystemDefinition } from "../system/system.ts";
import { createViolation, toFinding } from "./violation.ts";
import type { Violation } from "./violation.ts";

/** The built-in liveness property for systems with a recovery goal. */
export const recoveryProperty = "recovers";

/** The built-in property that no handler throws or fails an assertion. */
export const errorProperty = "no-error";

/** A read-only callback for each event that a node handles. */
export type Observer = (
  node: Observed<unknown>,
  nodes: readonly Observed<unknown>[],
  time: Microseconds,
  event: WatchedEvent,
) => void;

export interface SystemRunOptions extends RunOptions {
  /**
   * IDs of properties to check independently. The run continues after a violation, so that its consequences can be
   * measured. Default: check all properties and stop at the first violation.
   */
  readonly judge?: readonly string[];
  /**
   * The property that a saved run violated. The comparison with the correct node only runs if it found that violation,
   * because it might otherwise end the run earlier.
   */
  readonly violated?: string;
  /** Collects measurements during the run. */
  readonly observe?: Observer;
  /**
   * Decides the messages that `plan.deliverySchedule` doesn't list, until faults end. To replay the run without it,
   * record the schedule and put it in the plan.
   */
  readonly route?: Router;
  /** The event limit. Default: 200,000. */
  readonly maxEvents?: number;
}

type WatchedProperty<State> = Extract<Property<State>, { watch: unknown }>;

/** Returns the properties that have watchers, in watcher order. */
export const listWatchedProperties = <State extends object, Requests extends Body, Replies extends Body, Config>(
  { properties }: SystemDefinition<State, Requests, Replies, Config>,
  { judge, violated = protocolProperty }: SystemRunOptions = {},
): readonly WatchedProperty<State>[] =>
  properties.filter(
    (property) =>
      "watch" in property &&
      (judge?.includes(property.id) ?? (property.id !== protocolProperty || violated === property.id)),
  ) as WatchedProperty<State>[];

/** Wraps a watcher to record its first violation without stopping the run. */
export function recordViolations<State>(
  property: WatchedProperty<State>,
  alarms: Map<string, Violation | string>,
): Watcher<State> {
  const watch = property.watch();
  return (...args) => {
    const found = alarms.has(property.id) ? undefined : watch(...args);
    if (found !== undefined) alarms.set(property.id, found);
    return undefined;
  };
}

export const toWatcher =
  (observe: Observer): Watcher<unknown> =>
  (node, nodes, time, _message, event) => {
    observe(node, nodes, time, event!);
    return undefined;
  };

/** Explains why the system didn't recover. Returns undefined if it did, or if the run ended before recovery. */
export function describeRecoveryFailure({ answersAll, healedAt }: Plan, run: Run): Violation | undefined {
  const { recovered, alarm, ended, endpoints, nodes, history } = run;
  if (recovered?.reached === false) return recovered.violation;
  if (answersAll !== true || alarm !== undefined || ended === "events") return undefined;
  const pending = history.find(({ returnedAt }) => returnedAt === Infinity);
  if (pending === undefined) return undefined;
  const client = endpoints[nodes.length + pending.client]!;
  return createViolation(
    "unanswered",
    "There are no faults after {healedAt}, but {client}'s {operation} never gets a response.",
    { healedAt: inMs(healedAt), client, operation: pending.f, hadFaults: healedAt > 0 },
  );
}

interface CheckInput<State> {
  readonly plan: Plan;
  readonly run: Run;
  readonly checkedRun: CheckedRun<State>;
  /** Watcher violations, keyed by property. */
  readonly alarms: ReadonlyMap<string, Violation | string>;
  readonly judge: readonly string[];
}

/** Checks each property in `judge` independently. In a truncated run, a property with no violation is unknown. */
export function checkEachProperty<State extends object, Requests extends Body, Replies extends Body, Config>(
  definition: SystemDefinition<State, Requests, Replies, Config>,
  { plan, run, checkedRun, alarms, judge }: CheckInput<State>,
): Record<string, CheckedProperty> {
  const { alarm } = run;
  const truncation = alarm?.message ?? (run.ended === "events" ? `The run hit the limit of ${run.events} events.` : "");
  const createResult = (property: string, verdict: CheckedProperty["verdict"], message: string): CheckedProperty => ({
    verdict: verdict === "holds" && truncation !== "" ? "unknown" : verdict,
    property,
    kind: "",
    message: verdict === "holds" && truncation !== "" ? truncation : message,
    operations: [],
  });
  const checkProperty = (id: string): CheckedProperty => {
    const property = definition.properties.find((candidate) => candidate.id === id);
    if (property !== undefined && "judge" in property) {
      const finding = checkedRun.judge(property, true);
      return finding.verdict === "holds" ? createResult(id, "holds", finding.message) : finding;
    }
    const found = alarms.get(id);
    if (found !== undefined) return { ...createResult(id, "violated", ""), ...toFinding(found) };
    if (property !== undefined) return createResult(id, "holds", property.description);
    if (id === errorProperty)
      return createResult(
        id,
        alarm === undefined ? "holds" : "violated",
        alarm?.message ?? "No handler threw an exception.",
      );
    if (id === recoveryProperty) {
      const missing = describeRecoveryFailure(plan, run);
      if (missing !== undefined) return { ...createResult(id, "violated", ""), ...toFinding(missing) };
      const wasChecked = run.recovered !== undefined || plan.answersAll === true;
      return createResult(
        id,
        "holds",
        wasChecked ? "Clients got replies again after the faults." : "The run ended before the faults did.",
      );
    }
    if (id === promptProperty && definition.prompt !== undefined) {
      const late =
        plan.undisturbed === true
          ? findLatencyViolation(definition.prompt, plan, run, getFaultWindow(definition) / 2)
          : undefined;
      return late === undefined
        ? createResult(id, "holds", "Every response arrived in time.")
        : { ...createResult(id, "violated", ""), ...late };
    }
    throw new PlanError(`System "${definition.id}" has no property "${id}".`);
  };
  return Object.fromEntries(judge.map((id) => [id, checkProperty(id)]));
}

const allHold: CheckedProperty = {
  verdict: "holds",
  property: "",
  kind: "",
  message: "All properties hold.",
  operations: [],
};

/** Returns the first violated result, or else the first unknown one. */
export function pickWorstVerdict(verdicts: Readonly<Record<string, CheckedProperty>>): CheckedProperty {
  const all = Object.values(verdicts);
  return (
    all.find(({ verdict }) => verdict === "violated") ?? all.find(({ verdict }) => verdict === "unknown") ?? allHold
  );
}
