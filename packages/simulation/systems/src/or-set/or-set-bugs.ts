import { call, copied, crash, cut, scene, slow } from "@fieldbook/engine";
import type { PlannedCall } from "@fieldbook/engine";
import type { KnownBug } from "../shared/known-bug.ts";
import { withBugs } from "../shared/known-bug.ts";
import { correctSystem, isNew, remove, listTags } from "./or-set.ts";
import type { OrSetConfig, OrSetState, Replies, Requests } from "./or-set.ts";

/** The lesson's clients edit a shopping list. Element 1 is milk, and element 2 is eggs. */
const itemOperation =
  (element: number) =>
  (at: number, spec: string): PlannedCall => ({
    ...call(at, spec),
    fits: (input) => input === element,
  });
export const milk = itemOperation(1);
const eggs = itemOperation(2);

export const orSetBugs: readonly KnownBug<OrSetState, Requests, Replies, OrSetConfig>[] = [
  {
    id: "remove-by-value",
    description: "A remove deletes all of an element's tags, including tags from adds it hasn't observed.",
    seen: "A common misreading of specification 15: the remove targets the element instead of the observed tags.",
    overrides: ({ on }) => ({
      on: {
        merge(state, message, ctx) {
          for (const removedTag of message.body.removed) {
            const element = state.record.added.get(removedTag);
            if (element !== undefined) for (const tag of listTags(state, element)) remove(state, tag);
          }
          on.merge(state, message, ctx);
        },
      },
    }),
    shows: scene(
      { nodes: 3, shown: [92, 330] },
      milk(10, "c1 add n1"),
      milk(110, "c2 remove n2"),
      milk(112, "c3 add n3"),
      cut([100, 200], "n1 | n2 | n3"),
    ),
    card: {
      property: "additions-win",
      title: "Remove by name, not by tag",
      impact: "You add something, and it disappears.",
      description:
        "Phone 3 has just added milk. Phone 2's remove deletes all milk, even though phone 2 never observed this add.",
    },
  },
  {
    id: "tag-reused-after-restart",
    description:
      "A restart resets the tag counter, so a new add gets a tag that was already removed or belongs to another element.",
    seen: "A common bug: implementing specification 15's “unique()” with an in-memory counter.",
    report: { description: "Riak, issue 679", url: "https://github.com/basho/riak_kv/issues/679" },
    overrides: ({ start, on }) => ({
      start(state, ctx) {
        state.record.counter = 0;
        start(state, ctx);
      },
      on: {
        add(state, message, ctx) {
          on.add(state, message, ctx);
          for (const tag of state.record.removed) state.record.added.delete(tag);
        },
      },
    }),
    shows: scene(
      { nodes: 3, shown: [0, 300] },
      milk(10, "c1 add n1"),
      milk(60, "c2 remove n2"),
      eggs(170, "c1 add n1"),
      crash([120, 140], "n1"),
    ),
    card: {
      property: "additions-win",
      title: "Tags are reused",
      impact: "A phone restarts, and the next item you add disappears.",
      description:
        "Phone 1 restarts and gives eggs the tag that milk once had. Milk was removed, so the eggs are removed too.",
    },
  },
  {
    id: "tombstones-dropped-early",
    description:
      "A tombstone is dropped as soon as one other replica knows about the remove, so a third replica can resurrect the element.",
    seen: "A common bug. Cassandra's documentation warns that deleted data comes back if tombstones are dropped before all replicas are repaired.",
    report: {
      description: "Cassandra's documentation, which calls them zombies",
      url: "https://cassandra.apache.org/doc/latest/cassandra/managing/operating/compaction/tombstones.html",
    },
    overrides: ({ replies }) => ({
      replies: {
        merged(state, response, digest, ctx) {
          replies.merged!(state, response, digest, ctx);
          if (response.body.type === "merge_ok") state.record.removed.clear();
        },
      },
    }),
    shows: scene(
      { nodes: 3, shown: [0, 330] },
      milk(10, "c1 add n1"),
      milk(70, "c2 remove n2"),
      eggs(100, "c3 add n3"),
      cut([50, 200], "n1 n2 | n3"),
    ),
    card: {
      property: "additions-win",
      title: "Tombstones are dropped early",
      impact: "You remove something, and it comes back.",
      description:
        "Phone 3 is offline while milk is removed, and adds eggs. By the time it's back, the others have dropped the tombstone, so they treat its milk as new.",
    },
  },
  {
    id: "early-removal-dropped",
    description: "A remove that arrives before its add is ignored, so the element stays.",
    seen: "A common bug without causal delivery, which specification 15 requires.",
    overrides: ({ on }) => ({
      on: {
        merge(state, message, ctx) {
          const removed = message.body.removed.filter((tag) => state.record.added.has(tag));
          on.merge(state, { ...message, body: { ...message.body, removed } }, ctx);
        },
      },
    }),
    // Replica 3 receives the removal first, so it keeps an element that all the others have removed.
    shows: scene(
      { nodes: 3, seed: 5, calm: true, settles: 2300, shown: [0, 230] },
      call(0, "c1 add n1"),
      call(65, "c2 remove n2"),
      slow([0, 60], "n1 > n3", 150),
    ),
  },
  {
    id: "element-is-the-tag",
    description: "The element is its own tag, so once it's removed, it can't be added again.",
    seen: "The 2P-Set from section 3.3.2, used as if elements could be added back.",
    overrides: () => ({
      on: {
        add(state, message, ctx) {
          if (!isNew(state, message)) return;
          const { element } = message.body;
          const tag = `e${element}`;
          if (!state.record.removed.has(tag)) state.record.added.set(tag, element);
          ctx.reply(message, { type: "add_ok", tag });
        },
      },
    }),
    shows: scene(
      { nodes: 3, shown: [0, 230] },
      milk(10, "c1 add n1"),
      milk(60, "c2 remove n2"),
      milk(140, "c3 add n3"),
    ),
    card: {
      property: "additions-win",
      title: "No unique tags",
      impact: "A removed item can never be added again.",
      description:
        "Milk was on the list and was removed. Phone 3 adds it again, and the phones mistake it for the removed item.",
    },
  },
  {
    id: "adds-copies",
    description:
      "If the network duplicates an add, the element gets two tags, and the second survives when the first is removed.",
    seen: "A common bug: assuming that adding to a set is idempotent. With tags, it isn't.",
    overrides: ({ on }) => ({
      on: {
        add(state, message, ctx) {
          state.record.lastRequests.delete(message.src);
          on.add(state, message, ctx);
        },
      },
    }),
    shows: scene(
      { nodes: 3, shown: [0, 180] },
      milk(10, "c1 add n1"),
      milk(60, "c1 remove n1"),
      copied([8, 15], "c1 > n1", 70),
    ),
    card: {
      property: "additions-win",
      title: "One tap, two tags",
      impact: "You remove something, and a late message brings it back.",
      description:
        "The network delivers the add request a second time, after milk was removed. It gets a new tag, and milk is back.",
    },
  },
  {
    id: "set-not-durable",
    description: "Adds are acknowledged before they're on disk.",
    seen: "A common bug: a replica that plans to fetch its state from peers after a restart.",
    overrides: () => ({ durable: [] }),
  },
];

/** The observed-remove set, with mutants. */
export const orSetSystem = withBugs(correctSystem, orSetBugs);
