/** Metrics that several systems share. */
import type { Observed, SystemMetric } from "@fieldbook/engine";
import { hashPlain } from "@fieldbook/kernel";

/** Measures the seconds during which at least `minCount` nodes are in a given state. */
export const createNodeTimeMetric = <State>(
  label: string,
  matches: (node: Observed<State>) => boolean,
  minCount = 1,
): SystemMetric<State> => ({
  label,
  duration: () => (_node, nodes) => {
    let count = 0;
    for (const node of nodes) if (matches(node)) count += 1;
    return count >= minCount;
  },
});

/**
 * Seconds during which some node has open work, such as an in-doubt transaction or an unfinished booking. Runs can be
 * long, so only new and open items are scanned.
 *
 * @param getItems Returns an append-only map. A closed item never reopens.
 */
export const createOpenWorkTimeMetric = <State>(
  label: string,
  getItems: (state: Readonly<State>) => ReadonlyMap<string, unknown>,
  isOpen: (state: Readonly<State>, id: string) => boolean,
): SystemMetric<State> => ({
  label,
  duration() {
    const cache = new Map<string, { readonly state: Readonly<State>; size: number; readonly open: Set<string> }>();
    const hasOpen = ({ name, state }: Observed<State>): boolean => {
      let cached = cache.get(name);
      // A restart gives the node a new state object.
      if (cached?.state !== state) cache.set(name, (cached = { state, size: 0, open: new Set() }));
      const { size, open } = cached;
      const entries = getItems(state);
      if (entries.size !== size) for (const id of [...entries.keys()].slice(size)) open.add(id);
      cached.size = entries.size;
      for (const id of open) if (!isOpen(state, id)) open.delete(id);
      return open.size > 0;
    };
    return (_node, nodes) => nodes.some(hasOpen);
  },
});

/** Creates a per-run function that hashes a node's replica. */
type Digest<State> = () => (node: Observed<State>) => number;

/** Seconds during which live replicas diverge. */
export const createDivergenceMetric = <State>(digest: Digest<State>): SystemMetric<State> => ({
  label: "time replicas disagree",
  duration() {
    const computeDigest = digest();
    return (_node, nodes) => {
      let first: number | undefined;
      for (const node of nodes) {
        if (!node.up) continue;
        const hash = computeDigest(node);
        first ??= hash;
        if (hash !== first) return true;
      }
      return false;
    };
  },
});

/**
 * The digest of a replica.
 *
 * @param getData Returns plain data that's equal when replicas agree.
 * @param version Changes whenever the data does. It's called after every event, and `getData` only when it changes.
 */
export const createReplicaDigest =
  <State>(getData: (state: Readonly<State>) => unknown, version: (state: Readonly<State>) => number): Digest<State> =>
  () => {
    const cache = new Map<
      string,
      { readonly state: Readonly<State>; readonly version: number; readonly hash: number }
    >();
    return ({ name, state }) => {
      const cached = cache.get(name);
      const currentVersion = version(state);
      if (cached?.state === state && cached.version === currentVersion) return cached.hash;
      const hash = hashPlain(getData(state));
      cache.set(name, { state, version: currentVersion, hash });
      return hash;
    };
  };

/** The order-independent digest of an append-only log. */
export const createLogDigest =
  <State, Item>(log: (state: Readonly<State>) => readonly Item[], getValue: (item: Item) => number): Digest<State> =>
  () => {
    const cache = new Map<string, { readonly state: Readonly<State>; length: number; sum: number }>();
    return ({ name, state }) => {
      let cached = cache.get(name);
      if (cached?.state !== state) cache.set(name, (cached = { state, length: 0, sum: 0 }));
      const items = log(state);
      for (; cached.length < items.length; cached.length += 1) cached.sum += hashPlain(getValue(items[cached.length]!));
      return cached.sum;
    };
  };

/** Acknowledged broadcasts that some live node hasn't delivered by the end of the run. */
export const createUndeliveredMetric = <State>(
  label: string,
  getValues: (state: Readonly<State>) => readonly unknown[],
): SystemMetric<State> => ({
  label,
  count({ history, nodes }) {
    const logs = nodes.filter(({ up }) => up).map(({ state }) => new Set(getValues(state)));
    return history.filter(
      ({ f, outcome, input }) => f === "broadcast" && outcome === "ok" && !logs.every((log) => log.has(input)),
    );
  },
});

/** Operations that returned a number already returned to another operation. */
export const createDuplicatesMetric = <State>(label: string): SystemMetric<State> => ({
  label,
  count({ history }) {
    const issued = new Set<unknown>();
    return history.filter(({ outcome, output }) => {
      if (outcome !== "ok" || typeof output !== "number") return false;
      const isDuplicate = issued.has(output);
      issued.add(output);
      return isDuplicate;
    });
  },
});

/** Failure detector metrics: false positives, how long they last, and how long a crash goes undetected. */
export const createDetectorMetrics = <State>(
  suspects: (state: Readonly<State>, name: string) => boolean,
): Readonly<Record<"falseAlarms" | "misjudged" | "unnoticed", SystemMetric<State>>> => ({
  falseAlarms: {
    label: "healthy nodes declared dead",
    happens() {
      const suspected = new Set<string>();
      return ({ name, state }, nodes) => {
        let alarms = 0;
        for (const other of nodes) {
          const pair = `${name} ${other.name}`;
          if (!suspects(state, other.name)) suspected.delete(pair);
          else if (!suspected.has(pair)) {
            suspected.add(pair);
            if (other.up) alarms += 1;
          }
        }
        return alarms;
      };
    },
  },
  misjudged: {
    label: "time a healthy node is considered dead",
    duration: () => (_node, nodes) =>
      nodes.some((other) => other.up && nodes.some(({ up, state }) => up && suspects(state, other.name))),
  },
  unnoticed: {
    label: "time a crashed node is considered healthy",
    duration: () => (_node, nodes) =>
      nodes.some((dead) => !dead.up && nodes.some(({ up, state }) => up && !suspects(state, dead.name))),
  },
});
