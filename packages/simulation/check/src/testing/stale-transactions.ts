import type { History, Operation, Value } from "../history.ts";
import { createRandom } from "./small-transactions.ts";
import type { Store } from "./small-transactions.ts";

type Step = [f: string, key: Value, value: Value];

const createOperation = (process: number, steps: readonly Step[], called: number, returned: number): Operation => {
  const input = steps.map(([f, key, value]) => [f, key, f === "r" ? null : value]);
  return { process, f: "txn", input, output: steps, called, returned, outcome: "ok" };
};

/**
 * Generates three to six transactions whose reads return any committed version. These histories satisfy read committed
 * and get a mix of verdicts at the stronger levels.
 */
export function generateStaleTransactions(seed: number, store: Store): History {
  const random = createRandom(seed);
  const versions: (readonly number[])[][] = [[[]], [[]], [[]]];
  let value = 0;
  return Array.from({ length: 3 + random(4) }, (_, index) => {
    const written = new Map<number, readonly number[]>();
    const steps = Array.from({ length: 1 + random(3) }, (): Step => {
      const key = random(versions.length);
      const committed = versions[key]!;
      if (random(5) < 3) {
        const list = written.get(key) ?? committed[random(committed.length)]!;
        return ["r", key, store === "list" ? list : (list.at(-1) ?? null)];
      }
      value += 1;
      written.set(key, [...(written.get(key) ?? committed.at(-1)!), value]);
      return [store === "list" ? "append" : "w", key, value];
    });
    for (const [key, list] of written) versions[key]!.push(list);
    return createOperation(index, steps, index, 10 + random(10));
  });
}

/**
 * Simulates eight clients of a database with snapshot isolation and five registers. Acknowledgments are delayed, so
 * transactions don't finish in commit order.
 */
export function generateSnapshotTransactions(seed: number, count: number): History {
  const random = createRandom(seed);
  const history: Operation[] = [];
  const clients = new Map<number, { index: number; snapshot: readonly Value[]; result?: Partial<Operation> }>();
  let state: readonly Value[] = [null, null, null, null, null];
  for (let time = 0; history.length < count || clients.size > 0; time += 1) {
    const process = random(8);
    const client = clients.get(process);
    if (client === undefined) {
      if (history.length < count)
        clients.set(process, { index: history.push(createOperation(process, [], time, time)) - 1, snapshot: state });
    } else if (client.result === undefined) {
      const view = [...client.snapshot];
      const steps = Array.from({ length: 1 + random(4) }, (_, at): Step => {
        const key = random(view.length);
        return random(2) === 0 ? ["r", key, view[key]!] : ["w", key, (view[key] = 4 * time + at)];
      });
      const isWritten = (key: number): boolean => view[key] !== client.snapshot[key];
      const hasConflict = state.some((current, key) => isWritten(key) && current !== client.snapshot[key]);
      if (!hasConflict) state = state.map((current, key) => (isWritten(key) ? view[key]! : current));
      const { input, output } = createOperation(process, steps, time, time);
      client.result = hasConflict ? { input, output: undefined, outcome: "fail" } : { input, output };
    } else {
      history[client.index] = { ...history[client.index]!, ...client.result, returned: time };
      clients.delete(process);
    }
  }
  return history;
}
