import type { History, Operation, Value } from "../history.ts";

/** The data type that transactions write to. */
export type Store = "list" | "register";

/** Creates a small deterministic random number generator. */
export function createRandom(seed: number): (bound: number) => number {
  let state = seed >>> 0;
  return (bound) => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) % bound;
  };
}

interface RunningTransaction {
  readonly index: number;
  readonly steps: (readonly [f: string, key: string, value: Value])[];
  readonly outcome: Operation["outcome"];
  /** Whether the transaction's writes are applied, which can happen even if its outcome is unknown. */
  readonly takesEffect: boolean;
  readonly snapshot: Map<string, readonly Value[]>;
  done: number;
}

/** Isolation behaviors: serial, snapshot, read committed, and read uncommitted. */
const databases = ["serial", "snapshot", "committed", "uncommitted"] as const;

export interface SmallTransactionsOptions {
  readonly store: Store;
  readonly maxTransactions: number;
  readonly maxSteps: number;
}

/**
 * Generates a few transactions from three processes on two keys, at a random isolation level. Some are open, some fail,
 * and sometimes one result is corrupted. Written values are unique.
 */
export function generateSmallTransactions(seed: number, options: SmallTransactionsOptions): History {
  const { store, maxTransactions, maxSteps } = options;
  const random = createRandom(seed);
  const database = databases[random(databases.length)]!;
  const state = new Map<string, readonly Value[]>();
  const history: Operation[] = [];
  const running = new Map<number, RunningTransaction>();
  const count = 2 + random(maxTransactions - 1);
  let time = 0;
  let value = 0;
  const readKey = (view: ReadonlyMap<string, readonly Value[]>, key: string): Value => {
    const list = view.get(key) ?? [];
    return store === "list" ? list : (list.at(-1) ?? null);
  };
  const write = (to: Map<string, readonly Value[]>, key: string, item: Value): void => {
    to.set(key, [...(to.get(key) ?? []), item]);
  };
  const perform = (transaction: RunningTransaction, from: number, until: number): void => {
    for (let index = from; index < until; index += 1) {
      const [f, key, item] = transaction.steps[index]!;
      const view = new Map(database === "snapshot" ? transaction.snapshot : state);
      if (database !== "uncommitted") {
        for (const [stepKind, stepKey, added] of transaction.steps.slice(0, index))
          if (stepKind !== "r") write(view, stepKey, added);
      }
      if (f === "r") transaction.steps[index] = [f, key, readKey(view, key)];
      else if (database === "uncommitted") write(state, key, item);
    }
  };
  const finish = (process: number, transaction: RunningTransaction): void => {
    if (database === "serial" || database === "snapshot") perform(transaction, 0, transaction.steps.length);
    if (database !== "uncommitted" && transaction.takesEffect) {
      for (const [f, key, item] of transaction.steps) if (f !== "r") write(state, key, item);
    }
    running.delete(process);
    if (transaction.outcome === "open") return;
    const output = transaction.outcome === "ok" ? transaction.steps : undefined;
    history[transaction.index] = {
      ...history[transaction.index]!,
      returned: time,
      outcome: transaction.outcome,
      output,
    };
  };
  const begin = (process: number): void => {
    const steps = Array.from({ length: 1 + random(maxSteps) }, (): RunningTransaction["steps"][number] => {
      const key = random(2) === 0 ? "x" : "y";
      return random(2) === 0 ? ["r", key, null] : [store === "list" ? "append" : "w", key, (value += 1)];
    });
    const outcome = (["ok", "ok", "ok", "ok", "ok", "ok", "fail", "open"] as const)[random(8)]!;
    const takesEffect = outcome === "ok" || (outcome === "open" && random(2) === 0);
    running.set(process, { index: history.length, steps, outcome, takesEffect, snapshot: new Map(state), done: 0 });
    const call = { process, f: "txn", input: steps.slice(), output: undefined, called: time };
    history.push({ ...call, returned: Infinity, outcome: "open" });
  };
  while (history.length < count || running.size > 0) {
    const process = random(3);
    const transaction = running.get(process);
    time += random(8) === 0 ? 0 : 1;
    if (transaction === undefined) {
      if (history.length < count) begin(process);
    } else if (transaction.done < transaction.steps.length) {
      if (database === "committed" || database === "uncommitted")
        perform(transaction, transaction.done, transaction.done + 1);
      transaction.done += 1;
    } else finish(process, transaction);
  }
  return random(3) === 0 ? corruptOneResult(history, random, store) : history;
}

function corruptOneResult(history: History, random: (bound: number) => number, store: Store): History {
  const index = random(history.length);
  const steps = history[index]!.output as readonly (readonly Value[])[] | undefined;
  const at = steps?.findIndex(([f]) => f === "r") ?? -1;
  if (steps === undefined || at < 0) return history;
  const [f = "", key = "", value = null] = steps[at]!;
  const randomValue = 1 + random(6);
  const changed =
    store === "register"
      ? randomValue
      : random(2) === 0
        ? (value as Value[]).slice(0, -1)
        : [...(value as Value[]), randomValue];
  const output = steps.with(at, [f, key, changed]);
  return history.map((operation, position) => (position === index ? { ...operation, output } : operation));
}
