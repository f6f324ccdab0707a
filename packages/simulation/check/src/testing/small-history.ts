import fc from "fast-check";
import type { History, Operation, Value } from "../history.ts";
import { illegal } from "../model.ts";
import type { NamedModel } from "../model.ts";

interface Plan {
  readonly f: string;
  readonly key: number;
  readonly input: Value;
  readonly output: Value;
  readonly outcome: "ok" | "fail" | "open";
  readonly unknown: boolean;
}

export interface SmallHistoryOptions {
  readonly maxOperations: number;
  /** Two keys instead of none. */
  readonly keyed: boolean;
}

/**
 * Generates short histories from up to four processes, including open and failed operations, unknown results, and tied
 * positions. Half come from a correct system that applies each operation when it returns, with at most one result
 * corrupted. The rest have arbitrary results.
 */
export function arbitrarySmallHistory(model: NamedModel<Value>, options: SmallHistoryOptions): fc.Arbitrary<History> {
  const { maxOperations } = options;
  const value = fc.integer({ min: 0, max: 2 });
  const text = fc.constantFrom("a", "b", "ab");
  const plan = fc.constantFrom(...Object.entries(model.operations)).chain(([f, inputKind]) =>
    fc.record<Plan>({
      f: fc.constant(f),
      key: options.keyed ? fc.integer({ min: 0, max: 1 }) : fc.constant(0),
      input:
        inputKind === "pair"
          ? fc.tuple(value, value)
          : inputKind === "text"
            ? text
            : inputKind === "value"
              ? fc.oneof({ weight: 6, arbitrary: value }, text)
              : fc.constant(null),
      output: fc.oneof({ weight: 4, arbitrary: value }, { weight: 1, arbitrary: text }, fc.constant(null)),
      outcome: fc.constantFrom("ok", "ok", "ok", "ok", "ok", "ok", "fail", "open"),
      unknown: fc.integer({ min: 0, max: 11 }).map((roll) => roll === 0),
    }),
  );
  return fc
    .record({
      plans: fc.array(plan, { minLength: 3, maxLength: maxOperations }),
      turns: fc.array(fc.integer({ min: 0, max: 3 }), { minLength: maxOperations, maxLength: 3 * maxOperations }),
      pauses: fc.array(fc.constantFrom(1, 1, 1, 0), { minLength: 3 * maxOperations, maxLength: 3 * maxOperations }),
      isCorrect: fc.boolean(),
      changed: fc.integer({ min: 0, max: 2 * maxOperations }),
    })
    .map(({ plans, turns, pauses, isCorrect, changed }) =>
      buildHistory(model, options, plans, turns, pauses, isCorrect ? changed : "all"),
    );
}

/** Schedules the processes. An idle process calls the next operation, and a busy one returns. */
function buildHistory(
  model: NamedModel<Value>,
  { keyed }: SmallHistoryOptions,
  plans: readonly Plan[],
  turns: readonly number[],
  pauses: readonly number[],
  changed: number | "all",
): History {
  const history: Operation[] = [];
  const busy = new Map<number, number>();
  const states = new Map<number, Value>();
  const latest = new Map<number, number>();
  let position = 0;
  turns.forEach((process, turn) => {
    // Events from the same process never tie, but events from different processes can.
    position = Math.max(position + (pauses[turn] ?? 1), (latest.get(process) ?? -1) + 1);
    latest.set(process, position);
    const index = busy.get(process);
    if (index === undefined) {
      const plan = plans[history.length];
      if (plan === undefined) return;
      busy.set(process, history.length);
      const { f, key, input } = plan;
      const call = { process, f, input, output: undefined, called: position, returned: Infinity } as const;
      history.push({ ...call, ...(keyed ? { key } : {}), outcome: "open" });
      return;
    }
    busy.delete(process);
    const plan = plans[index]!;
    if (plan.outcome === "open") return;
    const result = plan.outcome === "fail" ? undefined : computeResult(model, states, plan);
    const output = changed === "all" || changed === index ? getArbitraryResult(plan) : result;
    const isKnown = plan.outcome === "ok" && !plan.unknown;
    history[index] = {
      ...history[index]!,
      output: isKnown ? output : undefined,
      returned: position,
      outcome: plan.outcome,
    };
  });
  return history;
}

const getArbitraryResult = ({ f, output }: Plan): Value => (f === "cas" ? output !== 0 : output);

/** Applies an operation as a correct system would and returns the result. */
function computeResult(model: NamedModel<Value>, states: Map<number, Value>, { f, key, input }: Plan): Value {
  const state = states.get(key) ?? model.initial;
  if (model.operations[f] === "nothing") return state;
  const output = f === "cas" ? model.step(state, { f, input, output: true }) !== illegal : null;
  const next = model.step(state, { f, input, output });
  if (next !== illegal) states.set(key, next);
  return output;
}
