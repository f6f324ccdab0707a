import { findRenamedField } from "@fieldbook/kernel/internal";
import type { Observed } from "../simulation/observed.ts";
import type { Run } from "../simulation/run.ts";
import type { ResumableRun } from "../simulation/simulate.ts";
import type { PropertyResult, FinishedRun, Property } from "../system/system.ts";
import type { Violation } from "./violation.ts";

/** A property's ID and its result for one run. */
export interface CheckedProperty {
  readonly verdict: "holds" | "violated" | "unknown";
  /** The property that is violated or unknown; "" when all hold. */
  readonly property: string;
  /** The anomaly type, if the property distinguishes several. */
  readonly kind: string;
  /** A one-sentence explanation, with values from this run. */
  readonly message: string;
  /** The code and values. A watcher that returns only a message has none, and neither does a handler's error. */
  readonly violation?: Violation;
  /** History indexes of the conflicting operations. */
  readonly operations: readonly number[];
}

/** A finished run, as passed to property checks. */
export class CheckedRun<State> {
  readonly #run: Run;
  /** Whether the violation depends on node state, which in-flight messages may still change. */
  violationDependsOnState = false;

  constructor(run: Run) {
    this.#run = run;
  }

  /** @param explain Whether to spend time minimizing the set of conflicting operations. */
  judge(property: Extract<Property<State>, { judge: unknown }>, explain: boolean): CheckedProperty {
    const { history, endedAt, nodes, underWay } = this.#run;
    let readsStates = false;
    const outcome: FinishedRun<State> = {
      history,
      endedAt,
      get nodes() {
        readsStates = true;
        // The run used this definition's nodes, so their states have this type.
        return nodes as readonly Observed<State>[];
      },
    };
    const result = runCheck(property.id, () => property.judge(outcome, explain));
    if (result.verdict !== "violated") return withPropertyId(property, result);
    this.violationDependsOnState ||= readsStates;
    const inFlight = readsStates && underWay.length > 0 ? ` Still in flight: ${underWay.join(", ")}.` : "";
    const { code = property.id, values = {}, message } = result;
    return {
      ...withPropertyId(property, result),
      message: `${message}${inFlight}`,
      violation: { code, values, message },
    };
  }
}

/** Checks a run. If a check on node state fails, it's repeated after in-flight messages have arrived. */
export function checkAfterDrain<State, Result>(
  { run, drain }: ResumableRun,
  judge: (run: Run, checkedRun: CheckedRun<State>) => Result,
): Result {
  const checkedRun = new CheckedRun<State>(run);
  const result = judge(run, checkedRun);
  const extended = checkedRun.violationDependsOnState ? drain() : undefined;
  return extended === undefined ? result : judge(extended, new CheckedRun(extended));
}

function withPropertyId(property: { readonly id: string }, result: PropertyResult): CheckedProperty {
  const violated = result.verdict === "violated" ? result : undefined;
  return {
    verdict: result.verdict,
    property: property.id,
    kind: violated?.kind ?? "",
    message: result.message,
    operations: violated?.operations ?? [],
  };
}

const verdicts: ReadonlySet<unknown> = new Set(["holds", "violated", "unknown"]);

/** Runs a property check and names the property if the check itself is broken. */
function runCheck(id: string, check: () => PropertyResult): PropertyResult {
  let result: PropertyResult;
  try {
    result = check();
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new Error(`the check for property "${id}" threw an error: ${reason}`, { cause: error });
  }
  const problem = findRenamedField(result, { says: "message" });
  if (problem !== undefined) throw new TypeError(`the result of property "${id}" ${problem}.`);
  if (verdicts.has((result as PropertyResult | undefined)?.verdict)) return result;
  const got =
    "then" in (Object(result) as object) ? "a promise (it can't be async)" : (JSON.stringify(result) ?? "nothing");
  throw new TypeError(
    `property "${id}" must return { verdict: "holds", "violated", or "unknown", message }; got ${got}`,
  );
}
