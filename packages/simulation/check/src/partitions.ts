import type { History } from "./history.ts";
import { illegal } from "./model.ts";
import type { Call, SequentialModel } from "./model.ts";
import { valueKey } from "./value.ts";
import type { ValueKey } from "./value.ts";

/** Returns the independent partition that a call belongs to. */
export function getPartitionKey(model: Pick<SequentialModel<never>, "partition">, call: Call): ValueKey {
  return model.partition === undefined ? null : valueKey(model.partition(call));
}

/** Groups operation indexes by partition. */
export function partitionHistory<State>(history: History, model: SequentialModel<State>): number[][] {
  if (model.partition === undefined) return [[...history.keys()]];
  const partitions = new Map<ValueKey, number[]>();
  for (let index = 0; index < history.length; index += 1) {
    const key = getPartitionKey(model, history[index]!);
    const indexes = partitions.get(key);
    if (indexes === undefined) partitions.set(key, [index]);
    else indexes.push(index);
  }
  return [...partitions.values()];
}

/**
 * Combines a model's partitions into one state, for properties that don't compose. Its `partition` method still works.
 */
export function combinePartitions<State>(model: SequentialModel<State>): SequentialModel<ReadonlyMap<ValueKey, State>> {
  const initialKey = model.stateKey(model.initial);
  const { readOnly, partition, evidence } = model;
  return {
    ...(readOnly === undefined ? {} : { readOnly }),
    ...(partition === undefined ? {} : { partition }),
    ...(evidence === undefined ? {} : { evidence }),
    ...(model.mayGrowInto === undefined ? {} : { mayGrowInto: (states, call) => mayGrowInto(model, states, call) }),
    initial: new Map(),
    step(states, call) {
      const partitionKey = getPartitionKey(model, call);
      const before = states.has(partitionKey) ? (states.get(partitionKey) as State) : model.initial;
      const after = model.step(before, call);
      return after === illegal ? illegal : new Map(states).set(partitionKey, after);
    },
    stateKey(states) {
      const texts: string[] = [];
      for (const [partitionKey, state] of states) {
        const key = model.stateKey(state);
        // A partition that's back in its initial state is the same as one that was never used.
        if (key !== initialKey)
          texts.push(JSON.stringify([typeof partitionKey, String(partitionKey), typeof key, String(key)]));
      }
      return texts.sort().join();
    },
  };
}

function mayGrowInto<State>(model: SequentialModel<State>, states: ReadonlyMap<ValueKey, State>, call: Call): boolean {
  const partitionKey = getPartitionKey(model, call);
  return (
    model.mayGrowInto?.(states.has(partitionKey) ? (states.get(partitionKey) as State) : model.initial, call) ?? false
  );
}
