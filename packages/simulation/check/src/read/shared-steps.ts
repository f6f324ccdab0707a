import type { Value } from "../history.ts";
import { parseStepKind } from "../transactions/step.ts";
import { sameValue } from "../value.ts";

/** Workloads use a few keys at a time, so a small cache finds nearly every duplicate. */
const maxKeys = 4_096;

/** Reuses one array for equal transaction steps. Steps take up most of a long history's memory. */
export class SharedSteps {
  /** The latest read of each key, as invoked and as completed. */
  readonly #invoked = new Map<Value, Value>();
  readonly #completed = new Map<Value, Value>();

  invocation(steps: Value): Value {
    return (steps as readonly Value[]).map((step) =>
      parseStepKind(step) === "read" ? reuse(this.#invoked, step) : step,
    );
  }

  /** @param invoked The same transaction's steps as they were invoked. */
  completion(steps: Value, invoked: Value): Value {
    const before = invoked as readonly Value[];
    const shared = (steps as readonly Value[]).map((step, index) =>
      sameValue(step, before[index]!) ? before[index]! : reuse(this.#completed, step),
    );
    return shared.every((step, index) => step === before[index]) ? before : shared;
  }
}

function reuse(latest: Map<Value, Value>, step: Value): Value {
  const key = (step as readonly Value[])[1]!;
  const cached = latest.get(key);
  if (cached !== undefined && sameValue(cached, step)) return cached;
  if (latest.size >= maxKeys) latest.clear();
  latest.set(key, step);
  return step;
}
