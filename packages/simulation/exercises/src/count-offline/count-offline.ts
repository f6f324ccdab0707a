import { call, cutOneWay, scene, slow } from "@fieldbook/engine";
import type { AnyNode } from "@fieldbook/engine";
import { pluralize } from "@fieldbook/kernel/internal";
import { createSafetyClue } from "../clues.ts";
import type { InspectorFactory } from "../clues.ts";
import type { Exercise, Handlers } from "../exercise.ts";
import type { ExerciseContext } from "../exercise-context.ts";

/** Counts keyed by name. A read returns their sum. */
export type Counts = Map<string, number>;

export interface CountOfflineCode {
  add(counts: Counts, amount: number, ctx: ExerciseContext): void;
  merge(counts: Counts, name: string, count: number, ctx: ExerciseContext): void;
}

/** The protocol's state: one set of counts for increments and one for decrements. */
interface CounterState {
  readonly record: { readonly vectors: Map<string, Counts> };
}

type Handler = AnyNode["on"][string];

/** Runs the built-in handler but delegates count updates to the reader's code. */
const withReaderCounts =
  (
    base: Handler,
    applyUpdate: (vectors: CounterState["record"]["vectors"], body: object, ctx: unknown) => void,
  ): Handler =>
  (state, message, ctx) => {
    const { vectors } = (state as CounterState).record;
    const before = new Map([...vectors].map(([vector, counts]) => [vector, new Map(counts)]));
    base(state, message, ctx);
    const isChanged = [...vectors].some(([vector, counts]) =>
      [...counts].some(([name, value]) => before.get(vector)?.get(name) !== value),
    );
    // A duplicate request is counted once.
    if (!isChanged && message.body.type !== "merge") return;
    for (const [vector, counts] of vectors) {
      counts.clear();
      for (const [name, value] of before.get(vector) ?? []) counts.set(name, value);
    }
    applyUpdate(vectors, message.body, ctx);
  };

function install(base: AnyNode, { add, merge }: Handlers): AnyNode {
  const { increment, decrement, merge: baseMerge } = base.on;
  const addTo = (handler: Handler, vector: string): Handler =>
    withReaderCounts(handler, (vectors, body, ctx) =>
      add!(vectors.get(vector), (body as { amount: number }).amount, ctx),
    );
  return {
    ...base,
    on: {
      ...base.on,
      increment: addTo(increment!, "increments"),
      decrement: addTo(decrement!, "decrements"),
      merge: withReaderCounts(baseMerge!, (vectors, body, ctx) => {
        const { entries } = body as { readonly entries: readonly (readonly [string, string, number])[] };
        for (const [vector, name, count] of entries) merge!(vectors.get(vector), name, count, ctx);
      }),
    },
  };
}

/** Some clients add billions, which would make a counterexample hard to follow. */
const isSmall = (amount: unknown): boolean => Number(amount) < 10;

const sumCounts = (counts: Counts): number => [...counts.values()].reduce((sum, count) => sum + count, 0);

const diagnose: InspectorFactory<CountOfflineCode> = () => {
  /** The first server to increment each key. */
  const owners = new Map<string, string>();
  return (invocation) => {
    const [before] = invocation.before;
    const [after] = invocation.after;
    const { server } = invocation;
    if (invocation.handler === "add") {
      const amount = invocation.before[1];
      const added = sumCounts(after) - sumCounts(before);
      if (added !== amount)
        return createSafetyClue(
          `${server} counted ${pluralize(amount, "visitor")}, but its total changed by ${added}.`,
        );
      const name = [...after.keys()].find((key) => after.get(key) !== before.get(key));
      if (name === undefined) return undefined;
      const owner = owners.get(name) ?? server;
      owners.set(name, owner);
      if (owner === server) return undefined;
      return createSafetyClue(
        `${owner} and ${server} both incremented the same key, so a merge can't tell their visitors apart.`,
      );
    }
    const [, name, count] = invocation.before;
    const oldCount = before.get(name) ?? 0;
    const newCount = after.get(name) ?? 0;
    const description = `${server} had a count of ${oldCount}, received ${count} for the same key, and ended up with ${newCount}.`;
    if (newCount > Math.max(oldCount, count))
      return createSafetyClue(`${description} The same visitors were counted twice.`);
    if (newCount < oldCount) return createSafetyClue(`${description} A stale count replaced a newer one.`);
    return newCount < count ? createSafetyClue(`${description} The newer count was dropped.`) : undefined;
  };
};

export const countOffline: Exercise = {
  id: "count-offline",
  system: "crdt-counters",
  chapter: "physics/crdts-and-working-offline",
  title: "Counting offline",
  minutes: 35,
  question:
    "Several servers count visitors, and they keep counting during a network partition. When they sync later, the total is far too high. Change both functions so that every visitor is counted exactly once.",
  describeViolation(responses) {
    const [visited, counted] = responses.map((response) => Number.parseInt(response, 10));
    return visited === counted
      ? "server 1 ends up with the right total, but another server doesn’t, or a client read an incorrect total earlier."
      : `${responses.join(", and then ")}.`;
  },
  solved: "Every visitor is counted once, no matter how often or how late the servers sync.",
  hints: [
    "Servers resend their counts until they’re acknowledged, so the same count can arrive twice. What does `merge` do with the duplicate?",
    "If two servers increment the same key, a merge can’t tell their visitors apart. Use `ctx.self`, this server’s name, as the key.",
    "Now each count has one writer and only grows. Given two counts for the same key, the larger one is newer.",
  ],
  explanation:
    "This is a G-Counter: one count per server, merged by taking the maximum. It needs no coordination, but it keeps an entry for every server that has ever incremented it.",
  uses: [
    {
      name: "counts.get(name), counts.set(name, count)",
      description:
        "the counts, keyed by name. This is a Map, so `counts[name]` won’t work. `get` returns `undefined` for a new name. The total is the sum over all names",
    },
    { name: "ctx.self", description: "this server’s name" },
    { name: "ctx.nodes", description: "the names of all servers" },
  ],
  handlers: ["add", "merge"],
  helpers: {},
  diagnose,
  install,
  testCases: [
    {
      title: "A stale count replaces a newer one",
      scene: scene(
        { nodes: 3, calm: true, shown: [0, 900] },
        { ...call(5, "c1 increment n1"), fits: isSmall },
        { ...call(350, "c1 increment n1"), fits: isSmall },
        call(800, "c1 read n1"),
        // Server 2 only learns the first count from server 3, and its message to server 1 is delayed.
        cutOneWay([0, 300], "n1 > n2"),
        slow([0, 300], "n2 > n1", 350),
      ),
    },
  ],
};
