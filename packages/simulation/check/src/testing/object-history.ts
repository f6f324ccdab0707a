import fc from "fast-check";
import type { History, Operation, Value } from "../history.ts";
import { illegal } from "../model.ts";
import type { NamedModel } from "../model.ts";

/** An object's operations and their possible results. */
export interface OperationSet {
  readonly calls: readonly (readonly [f: string, input: Value])[];
  readonly results: Readonly<Record<string, readonly Value[]>>;
}

interface Step {
  readonly process: number;
  readonly call: readonly [f: string, input: Value];
  readonly outcome: "ok" | "fail" | "open";
  /** Selects the result to use if it's corrupted. */
  readonly corruptResult: number;
  readonly pause: 0 | 1;
}

/**
 * Generates short histories from three processes. A correct object applies each operation when it returns, and then up
 * to two results are corrupted.
 */
export function objectHistory(
  model: NamedModel<Value>,
  operationSet: OperationSet,
  maxSteps: number,
): fc.Arbitrary<History> {
  const step = fc.record<Step>({
    process: fc.integer({ min: 0, max: 2 }),
    call: fc.constantFrom(...operationSet.calls),
    outcome: fc.constantFrom("ok", "ok", "ok", "ok", "ok", "fail", "open"),
    corruptResult: fc.nat({ max: 1_000 }),
    pause: fc.constantFrom(1, 1, 1, 0),
  });
  const corruptedIndexes = fc.array(fc.nat({ max: maxSteps >> 1 }), { maxLength: 3 });
  return fc
    .tuple(fc.array(step, { minLength: maxSteps >> 1, maxLength: maxSteps }), corruptedIndexes)
    .map(([steps, corrupted]) => {
      return buildHistory(model, operationSet, steps, new Set(corrupted));
    });
}

function buildHistory(
  model: NamedModel<Value>,
  { results }: OperationSet,
  steps: readonly Step[],
  corrupted: ReadonlySet<number>,
): History {
  const history: Operation[] = [];
  const pending = new Map<number, { readonly index: number; readonly step: Step }>();
  const latest = new Map<number, number>();
  let state = model.initial;
  let position = 0;
  for (const step of steps) {
    const { process } = step;
    position = Math.max(position + step.pause, (latest.get(process) ?? -1) + 1);
    latest.set(process, position);
    const open = pending.get(process);
    if (open === undefined) {
      const [f, input] = step.call;
      pending.set(process, { index: history.length, step });
      history.push({ process, f, input, output: undefined, called: position, returned: Infinity, outcome: "open" });
      continue;
    }
    pending.delete(process);
    const { index, step: invocation } = open;
    const operation = history[index]!;
    const possible = results[operation.f] ?? [null];
    const correct = possible.find((output) => model.step(state, { ...operation, output }) !== illegal);
    if (invocation.outcome === "open") continue;
    if (invocation.outcome === "fail" || (correct === undefined && !corrupted.has(index))) {
      history[index] = { ...operation, returned: position, outcome: "fail" };
      continue;
    }
    if (correct !== undefined) state = model.step(state, { ...operation, output: correct }) as Value;
    const output = corrupted.has(index) ? possible[invocation.corruptResult % possible.length] : correct;
    history[index] = { ...operation, output, returned: position, outcome: "ok" };
  }
  return history;
}
