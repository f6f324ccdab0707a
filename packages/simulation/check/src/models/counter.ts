import type { History, Value } from "../history.ts";
import { illegal } from "../model.ts";
import type { Call, NamedModel, RefutedOrder } from "../model.ts";
import { showValue, valueKey } from "../value.ts";
import type { Contradiction } from "../verdict.ts";
import { roundSum } from "./amount.ts";
import { ModelError, createUnknownOperationError } from "./register.ts";
import { RunningSums } from "./running-sums.ts";

const operations = { add: "value", increment: "value", decrement: "value", read: "nothing" } as const;

/** Returns an operation's signed amount. The default is 1. */
export function getAmount({ f, input }: Pick<Call, "f" | "input">): number {
  const amount = typeof input === "number" ? input : 1;
  return f === "decrement" ? -amount : amount;
}

const matches = (state: Value, output: Value | undefined): boolean =>
  output === undefined || output === state || (typeof output === "number" && roundSum(output) === state);

/** A counter that supports adding and reading. */
export const counter: NamedModel<Value> = {
  name: "counter",
  title: "Counter",
  describe:
    "A number, initially 0: add changes it by a number, which may be negative; " +
    "increment and decrement change it by 1, or by the number given; read returns it.",
  operations,
  keyed: false,
  initial: 0,
  step(state, call) {
    if (call.f === "read") return matches(state, call.output) ? state : illegal;
    if (!Object.hasOwn(operations, call.f)) throw createUnknownOperationError("counter", call, operations);
    return roundSum((state as number) + getAmount(call));
  },
  stateKey: valueKey,
  readOnly: (call) => call.f === "read",
  partition: (call) => call.key ?? null,
  refute,
  inputProblem(f, input) {
    if (f === "read" || typeof input === "number" || (f !== "add" && input === null)) return undefined;
    return `${f} takes a number; its value is ${showValue(input)}`;
  },
  startingWith(initial) {
    if (typeof initial === "number") return { ...counter, initial };
    throw new ModelError("A counter's initial state is a number.");
  },
};

/** Finds a read outside the range of values that the counter could have had during that read. */
function refute(
  this: NamedModel<Value>,
  history: History,
  indexes: readonly number[],
  ordering: RefutedOrder,
): Contradiction | undefined {
  if (ordering === "process") return undefined;
  const changes = indexes.filter((index) => history[index]!.f !== "read" && history[index]!.outcome !== "fail");
  const calls = changes.map((index) => ({ at: history[index]!.called, amount: getAmount(history[index]!) }));
  const returns = changes.map((index) => ({ at: history[index]!.returned, amount: getAmount(history[index]!) }));
  const started = new RunningSums(calls);
  const ended = new RunningSums(returns);
  for (const index of indexes) {
    const { f, output, outcome, called, returned } = history[index]!;
    if (f !== "read" || outcome !== "ok" || typeof output !== "number") continue;
    const before = ended.sumUntil(called, false);
    const possible = started.sumUntil(returned, true);
    // Updates that finished before the read must count. Updates that only began before it ended may count.
    const min = roundSum((this.initial as number) + before.up + possible.down);
    const max = roundSum((this.initial as number) + possible.up + before.down);
    if (roundSum(output) >= min && roundSum(output) <= max) continue;
    const range = min === max ? `exactly ${min}` : `between ${min} and ${max}`;
    const message = `A read returned ${output} while the counter was ${range}.`;
    return { operations: [index], says: message };
  }
  return undefined;
}
