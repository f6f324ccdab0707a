import type { Microseconds } from "@fieldbook/kernel";
import { errorProperty, describeRecoveryFailure, recoveryProperty } from "./check-properties.ts";
import type { CheckedProperty } from "./check-property.ts";
import type { CheckedRun } from "./check-property.ts";
import type { Body } from "../network/message.ts";
import type { Plan } from "../plans/plan.ts";
import { getFaultWindow } from "../plans/plan.ts";
import { findLatencyViolation, promptProperty } from "./timeliness.ts";
import type { Run } from "../simulation/run.ts";
import type { SystemDefinition } from "../system/system.ts";
import { handlerErrorWording } from "../shrink/former-wordings.ts";
import { toFormerWording } from "./former-wording.ts";
import { createViolation, toFinding } from "./violation.ts";

/** A run's first protocol deviation. */
export interface FirstStep {
  readonly property: string;
  readonly message: string;
  readonly at: Microseconds;
}

/** A run's result: a violated outcome property, or else the first protocol deviation. */
export interface Verdict extends CheckedProperty {
  /** The first protocol deviation, which may have caused the violation. */
  readonly step?: FirstStep;
}

const holds: CheckedProperty = {
  verdict: "holds",
  property: "",
  kind: "",
  message: "All properties hold.",
  operations: [],
};

/**
 * Checks a finished run against all properties.
 *
 * @param watched IDs of the properties that had watchers, in watcher order.
 * @param explain Whether to spend time minimizing the set of conflicting operations.
 */
export function checkRun<State extends object, Requests extends Body, Replies extends Body, Config>(
  definition: SystemDefinition<State, Requests, Replies, Config>,
  {
    plan,
    run,
    checkedRun,
    watched,
    explain,
  }: { plan: Plan; run: Run; checkedRun: CheckedRun<State>; watched: readonly string[]; explain: boolean },
): Verdict {
  const { alarm, brokenStep, endedAt } = run;
  const first = brokenStep && {
    property: watched[brokenStep.watcher]!,
    message: brokenStep.message,
    at: brokenStep.at,
  };
  if (alarm !== undefined) {
    const { watcher, message, violation } = alarm;
    // Classify errors by their message, ignoring run-specific numbers.
    const error = toFormerWording(message, handlerErrorWording);
    const kind = watcher < 0 ? error.slice(error.indexOf(": ") + 2).replaceAll(/\d+/g, "#") : "";
    const property = watched[watcher] ?? errorProperty;
    return {
      verdict: "violated",
      property,
      kind,
      ...toFinding(violation ?? message),
      operations: [],
      ...(first && { step: first }),
    };
  }
  const { outcome, step: finalStep } = checkSafety(definition, plan, checkedRun, explain);
  const result =
    outcome.verdict === "violated"
      ? outcome
      : (checkRecovery(plan, run) ??
        (outcome.verdict === "holds" ? checkLatency(definition, plan, run) : undefined) ??
        outcome);
  const step = first ?? (finalStep && { property: finalStep.property, message: finalStep.message, at: endedAt });
  if (step === undefined) return result;
  if (result.verdict === "violated") return { ...result, step };
  return first === undefined
    ? { ...finalStep!, step }
    : {
        ...holds,
        verdict: "violated",
        property: first.property,
        ...toFinding(brokenStep!.violation ?? first.message),
        step,
      };
}

/** Returns the first violated or unknown outcome, and the first deviation if the run continued past it. */
function checkSafety<State extends object, Requests extends Body, Replies extends Body, Config>(
  definition: SystemDefinition<State, Requests, Replies, Config>,
  plan: Plan,
  checkedRun: CheckedRun<State>,
  explain: boolean,
): { readonly outcome: CheckedProperty; readonly step?: CheckedProperty } {
  let unknown: CheckedProperty | undefined;
  let step: CheckedProperty | undefined;
  for (const property of definition.properties) {
    if (!("judge" in property)) continue;
    const result = checkedRun.judge(property, explain);
    if (result.verdict === "unknown") unknown ??= result;
    if (result.verdict !== "violated") continue;
    if (plan.pastSteps !== true || property.kind !== "step") return { outcome: result, ...(step && { step }) };
    step ??= result;
  }
  return { outcome: unknown ?? holds, ...(step && { step }) };
}

/** Returns a result if the run failed to recover or hit its event limit. */
function checkRecovery(plan: Plan, run: Run): CheckedProperty | undefined {
  const { recovered, ended } = run;
  const neverQuiesces = recovered?.reached === false && ended === "events";
  const found = neverQuiesces
    ? createViolation("never-quiet", "The nodes never stop sending messages.")
    : describeRecoveryFailure(plan, run);
  if (found !== undefined) return { ...holds, verdict: "violated", property: recoveryProperty, ...toFinding(found) };
  return ended === "events" ? { ...holds, verdict: "unknown", message: "The run hit the event limit." } : undefined;
}

function checkLatency<State extends object, Requests extends Body, Replies extends Body, Config>(
  definition: SystemDefinition<State, Requests, Replies, Config>,
  plan: Plan,
  run: Run,
): CheckedProperty | undefined {
  if (definition.prompt === undefined || plan.undisturbed !== true) return undefined;
  const late = findLatencyViolation(definition.prompt, plan, run, getFaultWindow(definition) / 2);
  return late && { verdict: "violated", property: promptProperty, ...late };
}
