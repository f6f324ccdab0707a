import { call, copied, crash, cut, scene } from "@fieldbook/engine";
import type { PlannedCall } from "@fieldbook/engine";
import type { KnownBug } from "../shared/known-bug.ts";
import { withBugs } from "../shared/known-bug.ts";
import { correctSystem, listEntries, growOnlyCounter, recordKnown, sendDeltas, getVector } from "./crdt-counters.ts";
import type { CountersConfig, CountersState, Replies, Requests } from "./crdt-counters.ts";

/** An increment that's small enough to display. */
export const smallIncrement = (at: number, spec: string): PlannedCall => ({
  ...call(at, spec),
  fits: (amount) => Number(amount) <= 3,
});

/** Moves a replica's count into a shared entry. Odd replicas share one, and even replicas share another. */
function useSharedEntry({ record }: CountersState, self: string, nodes: readonly string[]): void {
  const shared = nodes[nodes.indexOf(self) % 2]!;
  if (shared === self) return;
  for (const vector of record.vectors.values()) {
    const ownCount = vector.get(self) ?? 0;
    if (vector.delete(self)) vector.set(shared, (vector.get(shared) ?? 0) + ownCount);
  }
}

export const crdtCountersBugs: readonly KnownBug<CountersState, Requests, Replies, CountersConfig>[] = [
  {
    id: "merge-adds",
    description: "Entries are merged by addition, so a message received twice counts twice.",
    seen: "A common misreading of section 3.1: merge must be idempotent, and addition isn't.",
    overrides: () => ({
      on: {
        merge(state, message, ctx) {
          const { entries } = message.body;
          for (const [name, replica, theirs] of entries) {
            const vector = getVector(state, name);
            vector.set(replica, (vector.get(replica) ?? 0) + theirs);
          }
          recordKnown(state, message.src, entries);
          ctx.reply(message, { type: "merge_ok", entries });
        },
      },
    }),
    shows: scene(
      { nodes: 3, shown: [0, 220] },
      smallIncrement(20, "c1 increment n1"),
      smallIncrement(60, "c2 increment n2"),
    ),
    card: {
      property: "all-is-counted",
      title: "Merge by adding",
      impact: "You count more visitors than there were.",
      description: "The shops add up the counts they receive, so a count that arrives twice is added twice.",
    },
  },
  {
    id: "shared-entry",
    description: "Two replicas share one entry, so taking the maximum loses one of two concurrent increments.",
    seen: "A common misreading of section 3.1, where each replica has its own entry. It happens when two processes are configured with the same ID.",
    overrides: ({ on }) => ({
      on: {
        increment(state, message, ctx) {
          on.increment(state, message, ctx);
          useSharedEntry(state, ctx.self, ctx.nodes);
        },
        decrement(state, message, ctx) {
          on.decrement(state, message, ctx);
          useSharedEntry(state, ctx.self, ctx.nodes);
        },
      },
    }),
    shows: scene(
      { nodes: 3, shown: [0, 300] },
      smallIncrement(20, "c1 increment n1"),
      smallIncrement(115, "c1 increment n1"),
      smallIncrement(120, "c3 increment n3"),
      cut([100, 200], "n1 | n2 | n3"),
    ),
    card: {
      property: "all-is-counted",
      title: "Two shops share an ID",
      impact: "Some visitors are never counted.",
      description:
        "Shops 1 and 3 count under the same ID during a partition. When it heals, only the larger count survives.",
    },
  },
  {
    id: "not-passed-on",
    description:
      "A replica only sends its own entry. If it fails permanently after reaching only some of the others, the rest never get its count.",
    seen: "The “direct mode” of Almeida et al. (JPDC 2018), where received deltas aren't forwarded, but without the full states that must be sent alongside them.",
    overrides: () => ({
      timers: {
        gossip(state, _data, ctx) {
          const ownEntries = listEntries(state).filter(([, replica]) => replica === ctx.self);
          sendDeltas(state, ownEntries, ctx);
        },
      },
    }),
  },
  {
    id: "counter-not-durable",
    description: "Requests are acknowledged before the counter is on disk.",
    seen: "A common bug: keeping the counter in memory and planning to fetch it from peers after a restart.",
    overrides: () => ({ durable: [] }),
    shows: scene(
      { nodes: 3, shown: [92, 220] },
      smallIncrement(110, "c1 increment n1"),
      call(180, "c1 read n1"),
      cut([100, 200], "n1 | n2 | n3"),
      crash([130, 150], "n1"),
    ),
    card: {
      property: "reads-within-bounds",
      title: "Counted in memory only",
      impact: "Visitors who were already counted are gone.",
      description:
        "Shop 1 counts a visitor, and its power fails before it syncs with the others. It restarts from zero.",
    },
  },
  {
    id: "told-for-ever",
    description: "Acknowledgments aren't recorded, so each replica keeps resending everything.",
    seen: "A common bug: a delta buffer that's never emptied.",
    overrides: () => ({ replies: { merged: () => undefined } }),
    shows: scene({ nodes: 2, calm: true, shown: [0, 1_500] }, call(10, "c1 increment n1")),
  },
  {
    id: "counts-copies",
    description: "If the network duplicates a request, it's counted twice.",
    seen: "A common bug: assuming that increments are idempotent because merges are.",
    report: {
      description: "ElasticInbox, which counts with Cassandra, issue 20",
      url: "https://github.com/elasticinbox/elasticinbox-java/issues/20",
    },
    overrides: ({ on }) => ({
      on: {
        increment(state, message, ctx) {
          state.record.lastRequests.delete(message.src);
          on.increment(state, message, ctx);
        },
        decrement(state, message, ctx) {
          state.record.lastRequests.delete(message.src);
          on.decrement(state, message, ctx);
        },
      },
    }),
    shows: scene(
      { nodes: 3, shown: [0, 150] },
      smallIncrement(20, "c1 increment n1"),
      call(110, "c2 read n1"),
      copied([18, 25], "c1 > n1", 60),
    ),
    card: {
      property: "reads-within-bounds",
      title: "One visitor, counted twice",
      impact: "One visitor comes, and you count two.",
      description: "The network delivers the same request twice. Shop 1 counts a visitor each time.",
    },
  },
  {
    id: "drops-unknown-fields",
    description: "Version 1 drops the vector it doesn't recognize, but acknowledges it as merged.",
    seen: "A known pitfall of rolling upgrades: Protocol Buffers 3.0 to 3.4 dropped unknown fields when parsing a message. Version 3.5 preserves them again.",
    overrides: ({ name, on }) => ({
      on: {
        merge(state, message, ctx) {
          on.merge(state, message, ctx);
          if (name === growOnlyCounter.name) state.record.vectors.delete("decrements");
        },
      },
    }),
  },
];

/** G-Counter and PN-Counter, upgraded from one to the other, with mutants. */
export const crdtCountersSystem = withBugs(correctSystem, crdtCountersBugs);
