import type { History, Value } from "../history.ts";
import { illegal } from "../model.ts";
import type { Evidence, NamedModel, RefutedOrder } from "../model.ts";
import { sameValue, showValue, valueKey } from "../value.ts";
import type { ValueKey } from "../value.ts";
import type { Contradiction } from "../verdict.ts";
import { ModelError, createUnknownOperationError } from "./register.ts";

const operations = { add: "value", read: "nothing" } as const;

/** Normalizes a list or set to sorted, distinct elements. Returns undefined for any other value. */
export function parseElements(value: Value): readonly Value[] | undefined {
  if (value === null) return [];
  if (typeof value !== "object" || value[0] === "#map") return undefined;
  const elements = new Map((value[0] === "#set" ? value.slice(1) : value).map((item) => [valueKey(item), item]));
  return [...elements].sort(([a], [b]) => compareKeys(a, b)).map(([, item]) => item);
}

const compareKeys = (a: ValueKey, b: ValueKey): number => {
  const first = `${typeof a} ${a}`;
  const second = `${typeof b} ${b}`;
  if (first === second) return 0;
  return first < second ? -1 : 1;
};

const isSame = (state: Value, result: Value): boolean => {
  const elements = parseElements(result);
  return elements !== undefined && valueKey(elements) === valueKey(state);
};

const includesElement = (result: Value | undefined, element: Value): boolean =>
  result === undefined || (parseElements(result) ?? []).some((item) => sameValue(item, element));

const evidence: Evidence = {
  initially: null,
  restsOn: (observer, cause) =>
    observer.f === "read" && cause.f === "add" && includesElement(observer.output, cause.input),
  overwrites: () => false,
  observes: (call) => (call.f === "read" ? call.output : undefined),
  leaves: () => undefined,
  lacks: (observer, cause) =>
    observer.f === "read" && cause.f === "add" && !includesElement(observer.output, cause.input),
};

/** A grow-only set whose reads return all elements. */
export const grownSet: NamedModel<Value> = {
  name: "set",
  title: "Set",
  describe: "A set, initially empty: add inserts an element, and read returns all elements, in any order.",
  operations,
  keyed: false,
  readsCollection: true,
  initial: [],
  step(state, { f, input, output }) {
    if (f === "add") return parseElements([...(state as readonly Value[]), input])!;
    if (f !== "read") throw createUnknownOperationError("set", { f, input, output }, operations);
    return output === undefined || isSame(state, output) ? state : illegal;
  },
  stateKey: valueKey,
  readOnly: (call) => call.f === "read",
  partition: (call) => call.key ?? null,
  evidence,
  mayGrowInto(state, { output }) {
    if (output === undefined) return true;
    const observedKeys = new Set((parseElements(output) ?? []).map(valueKey));
    return (state as readonly Value[]).every((element) => observedKeys.has(valueKey(element)));
  },
  refute,
  startingWith(initial) {
    const elements = parseElements(initial);
    if (elements !== undefined) return { ...grownSet, initial: elements };
    throw new ModelError("A set's initial state is a list of elements, such as [1 2].");
  },
};

/** Finds a read that lacks an element added before it began, or includes one added after it finished. */
function refute(
  this: NamedModel<Value>,
  history: History,
  indexes: readonly number[],
  ordering: RefutedOrder,
): Contradiction | undefined {
  const added = new Map<ValueKey, { first: number; done: number | undefined }>();
  for (const index of indexes) {
    const { f, input, outcome, returned } = history[index]!;
    if (f !== "add" || outcome === "fail") continue;
    const key = valueKey(input);
    const entry = added.get(key) ?? { first: index, done: undefined };
    if (outcome === "ok" && (entry.done === undefined || returned < history[entry.done]!.returned)) entry.done = index;
    added.set(key, entry);
  }
  const initialKeys = new Set((this.initial as readonly Value[]).map(valueKey));
  const done = [...added.values()].flatMap((add) => add.done ?? []);
  done.sort((a, b) => history[a]!.returned - history[b]!.returned);
  for (const index of indexes) {
    const read = history[index]!;
    if (read.f !== "read" || read.outcome !== "ok" || read.output === undefined) continue;
    const elements = parseElements(read.output) ?? [];
    const observedKeys = new Set(elements.map(valueKey));
    for (const element of elements) {
      const first = added.get(valueKey(element))?.first;
      if (initialKeys.has(valueKey(element))) continue;
      if (first !== undefined && (ordering === "process" || history[first]!.called <= read.returned)) continue;
      const message = `${showValue(element)} was read, but nothing had added it.`;
      return { operations: first === undefined ? [index] : [index, first], says: message };
    }
    if (ordering === "process") continue;
    for (const add of done) {
      if (history[add]!.returned >= read.called) break;
      if (observedKeys.has(valueKey(history[add]!.input))) continue;
      const message = `${showValue(history[add]!.input)} was added before this read began, but the read didn't return it.`;
      return { operations: [add, index], says: message };
    }
  }
  return undefined;
}
