import type { AnyBody } from "../workload.ts";
import { hasValue, createErrorBody, handleKeyValueRequest } from "./requests.ts";
import type { Json } from "./requests.ts";

/** Returns a random integer from 0 to `bound` − 1. */
type Draw = (bound: number) => number;

/** One of Maelstrom's built-in services. */
export interface Service<State extends object = object> {
  readonly name: string;
  init(): State;
  /** Returns the response, updating `state` in place. */
  serve(state: State, client: string, body: AnyBody, draw: Draw): AnyBody;
}

const defineService = <State extends object>(definition: Service<State>): Service => definition;

/** A linearizable key-value store. */
const linKv = defineService<{ readonly values: Map<string, Json> }>({
  name: "lin-kv",
  init: () => ({ values: new Map() }),
  serve({ values }, _client, body) {
    const { reply, write } = handleKeyValueRequest(body, (key) => values.get(key), true);
    if (write !== undefined) values.set(write.key, write.value);
    return reply;
  },
});

/** How many past states a stale read can return. */
const maxStaleness = 32;

interface Version {
  readonly at: number;
  readonly value: Json;
}

interface SequentialState {
  /** The newest state's number, which is the number of writes so far. */
  newest: number;
  /** Each key's versions, oldest first, back to the oldest readable state. */
  readonly versions: Map<string, readonly Version[]>;
  /** The last state that each client saw. It never decreases. */
  readonly seen: Map<string, number>;
}

/** A sequentially consistent store. Reads may be stale, but writes always apply to the newest state. */
const seqKv = defineService<SequentialState>({
  name: "seq-kv",
  init: () => ({ newest: 0, versions: new Map(), seen: new Map() }),
  serve(state, client, body, draw) {
    const { versions, seen, newest } = state;
    const createSnapshotReader = (at: number) => (key: string) =>
      versions.get(key)?.findLast((version) => version.at <= at)?.value;
    const oldest = Math.max(seen.get(client) ?? 0, newest - maxStaleness + 1, 0);
    const chosen = oldest + draw(newest - oldest + 1);
    const past = handleKeyValueRequest(body, createSnapshotReader(chosen), true);
    // A no-op write is treated as a read, so it can't be used to reach the newest state.
    if (past.write === undefined || hasValue(createSnapshotReader(chosen)(past.write.key), past.write.value)) {
      seen.set(client, chosen);
      return past.reply;
    }
    const { reply, write } = handleKeyValueRequest(body, createSnapshotReader(newest), true);
    if (write !== undefined) {
      state.newest += 1;
      const keyVersions = [...(versions.get(write.key) ?? []), { at: state.newest, value: write.value }];
      const oldestNeeded = keyVersions.findLastIndex(({ at }) => at <= state.newest - maxStaleness + 1);
      versions.set(write.key, keyVersions.slice(Math.max(0, oldestNeeded)));
    }
    seen.set(client, state.newest);
    return reply;
  },
});

interface Replica {
  clock: number;
  readonly values: Map<string, Version>;
}

/** Two replicas that sync at random and resolve conflicts by last write wins. */
const lwwKv = defineService<{ readonly replicas: readonly Replica[] }>({
  name: "lww-kv",
  init: () => ({ replicas: [0, 1].map(() => ({ clock: 0, values: new Map() })) }),
  serve({ replicas }, _client, body, draw) {
    const source = replicas[draw(2)]!;
    const target = replicas[draw(2)]!;
    if (source !== target) {
      for (const [key, version] of source.values) {
        if (version.at >= (target.values.get(key)?.at ?? -1)) target.values.set(key, version);
      }
      target.clock = Math.max(target.clock, source.clock);
    }
    const replica = replicas[draw(2)]!;
    const { reply, write } = handleKeyValueRequest(body, (key) => replica.values.get(key)?.value, false);
    if (write !== undefined) {
      replica.values.set(write.key, { at: replica.clock, value: write.value });
      replica.clock += 1;
    }
    return reply;
  },
});

/** A timestamp oracle that returns 0, 1, 2, and so on. */
const linTso = defineService<{ next: number }>({
  name: "lin-tso",
  init: () => ({ next: 0 }),
  serve(state, _client, { type }) {
    if (type !== "ts") return createErrorBody(10, `unknown request "${type}"; expected ts`);
    state.next += 1;
    return { type: "ts_ok", ts: state.next - 1 };
  },
});

/** The services that programs can send messages to. The engine numbers them in this order, after the nodes. */
export const services: readonly Service[] = [linKv, seqKv, lwwKv, linTso];
