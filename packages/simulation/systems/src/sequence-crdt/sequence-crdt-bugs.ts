import { call, copied, cut, scene } from "@fieldbook/engine";
import type { KnownBug } from "../shared/known-bug.ts";
import { withBugs } from "../shared/known-bug.ts";
import { findElementIndex, insert, formatId } from "./replicated-list.ts";
import type { Element } from "./replicated-list.ts";
import { correctSystem, toElement, getRequestKey } from "./sequence-crdt.ts";
import type { Replies, Requests, SequenceConfig, SequenceOperation, SequenceState } from "./sequence-state.ts";

/** Partitions every server from the others. */
export const offline = cut([110, 200], "n1 | n2 | n3");

type SequenceBug = KnownBug<SequenceState, Requests, Replies, SequenceConfig>;

/** Builds a replica that derives its list from its log differently. */
const withListBuilder =
  (buildList: (log: readonly SequenceOperation[]) => readonly Element[]): NonNullable<SequenceBug["overrides"]> =>
  ({ start, on }) => {
    const rebuildList = ({ list, log }: SequenceState): void => void list.splice(0, list.length, ...buildList(log));
    return {
      start(state, ctx) {
        start(state, ctx);
        rebuildList(state);
      },
      on: {
        insert(state, message, ctx) {
          on.insert(state, message, ctx);
          rebuildList(state);
        },
        delete(state, message, ctx) {
          on.delete(state, message, ctx);
          rebuildList(state);
        },
        tell(state, message, ctx) {
          on.tell(state, message, ctx);
          rebuildList(state);
        },
      },
    };
  };

const listInsertions = (log: readonly SequenceOperation[]): Element[] =>
  log.flatMap((operation) => (operation.kind === "insert" ? [toElement(operation)] : []));

/** Acts as if nothing had been deleted. */
function withoutTombstones({ deleted }: SequenceState, action: () => void): void {
  const names = [...deleted];
  deleted.clear();
  action();
  for (const name of names) deleted.add(name);
}

export const sequenceCrdtBugs: readonly SequenceBug[] = [
  {
    id: "order-of-arrival",
    description:
      "When two elements are inserted at the same position, the later arrival goes first, so replicas diverge.",
    seen: "A common misreading of section 5.2 that omits the scan past preceding elements, since a single replica doesn't need it.",
    overrides: withListBuilder((log) => {
      const list: Element[] = [];
      const waiting = listInsertions(log);
      for (;;) {
        const next = waiting.findIndex(({ after }) => after === null || findElementIndex(list, after) >= 0);
        if (next < 0) return list;
        const [element] = waiting.splice(next, 1);
        list.splice(element!.after === null ? 0 : findElementIndex(list, element!.after) + 1, 0, element!);
      }
    }),
    shows: scene(
      { nodes: 3, shown: [104, 290] },
      call(20, "c1 insert n1"),
      call(120, "c2 insert n2"),
      call(125, "c3 insert n3"),
      offline,
    ),
    card: {
      property: "one-order",
      title: "Order by arrival",
      impact: "Two people open the same document and see different text.",
      description: "Each replica puts the incoming letter after its own. The three replicas never converge.",
    },
  },
  {
    id: "positions-count-tombstones",
    description: "Positions count deleted elements, so an edit lands somewhere other than where the user made it.",
    seen: "A common bug: treating the list, tombstones included, as the visible text.",
    overrides: ({ on }) => ({
      on: {
        insert: (state, message, ctx) => withoutTombstones(state, () => on.insert(state, message, ctx)),
        delete: (state, message, ctx) => withoutTombstones(state, () => on.delete(state, message, ctx)),
      },
    }),
    shows: scene(
      { nodes: 3, seed: 11, shown: [0, 230] },
      call(20, "c1 insert n1"),
      call(60, "c1 insert n1"),
      call(110, "c1 delete n1"),
      call(180, "c1 insert n1"),
    ),
    card: {
      property: "edits-as-asked",
      title: "Count tombstones",
      impact: "Your letter appears somewhere you didn't type it.",
      description:
        "B is deleted but still counts as the first letter. Person 1 types C at the end, and it appears before A.",
    },
  },
  {
    id: "early-deletion-dropped",
    description: "A delete that arrives before its element is ignored, so the element stays.",
    seen: "A common bug without causal delivery: treating “nothing to delete” as success.",
    overrides: ({ on }) => ({
      on: {
        tell(state, message, ctx) {
          on.tell(state, message, ctx);
          const { log, list, deleted } = state;
          for (const operation of log.filter(
            ({ kind, id }) => kind === "delete" && id && findElementIndex(list, id) < 0,
          )) {
            log.splice(log.indexOf(operation), 1);
            deleted.delete(formatId(operation.id!));
          }
        },
      },
    }),
  },
  {
    id: "identifier-reused-after-restart",
    description: "A restart resets the clock, so an identifier is reused for a second element.",
    seen: "A common bug: keeping the clock in memory.",
    overrides: ({ start }) => ({
      start(state, ctx) {
        start(state, ctx);
        state.clock = 0;
      },
    }),
  },
  {
    id: "clock-does-not-follow",
    description:
      "The clock only counts the replica's own inserts, so a new element lands after older ones it should precede.",
    seen: "A common bug: a plain counter where the algorithm needs a Lamport clock.",
    overrides: ({ on }) => ({
      on: {
        tell(state, message, ctx) {
          const { clock } = state;
          on.tell(state, message, ctx);
          state.clock = clock;
        },
      },
    }),
  },
  {
    id: "no-tombstones",
    description:
      "A deleted element is removed from the list, so elements that others inserted after it lose their anchor.",
    seen: "A common misreading of section 5.3, which keeps tombstones for this reason.",
    overrides: withListBuilder((log) => {
      const list: Element[] = [];
      for (const operation of log) {
        if (operation.kind === "insert") insert(list, toElement(operation));
        else if (operation.id !== null && findElementIndex(list, operation.id) >= 0)
          list.splice(findElementIndex(list, operation.id), 1);
      }
      return list;
    }),
    shows: scene(
      { nodes: 3, shown: [0, 290] },
      call(20, "c1 insert n1"),
      call(120, "c1 delete n1"),
      call(125, "c2 insert n2"),
      offline,
    ),
    card: {
      property: "elements-stay",
      title: "No tombstones",
      impact: "Your text disappears for some readers.",
      description:
        "Person 1 deletes A while person 2 types B after it. Person 1's replica no longer knows where A was, so it never shows B.",
    },
  },
  {
    id: "orphans-go-to-the-end",
    description: "An element that arrives before its left neighbor is appended to the end of the text.",
    seen: "A common bug without causal delivery.",
    overrides: withListBuilder((log) => {
      const list: Element[] = [];
      for (const element of listInsertions(log)) if (!insert(list, element)) list.push(element);
      return list;
    }),
  },
  {
    id: "edits-copies",
    description: "If the network duplicates an insert, two elements are inserted.",
    seen: "A common bug: assuming that the transport delivers exactly once.",
    report: { description: "CodePair, issue 203", url: "https://github.com/hackerwins/codepair-old/issues/203" },
    overrides: ({ on }) => ({
      on: {
        insert(state, message, ctx) {
          const isDuplicate = state.log.some(({ request }) => request === getRequestKey(message));
          // With an unused request number, the duplicate is treated as a new request.
          const body = isDuplicate ? { ...message.body, msg_id: -state.log.length } : message.body;
          on.insert(state, { ...message, body }, ctx);
        },
      },
    }),
    shows: scene({ nodes: 3, shown: [0, 150] }, call(20, "c1 insert n1"), copied([18, 25], "c1 > n1", 60)),
    card: {
      property: "edits-as-asked",
      title: "One keystroke, two letters",
      impact: "You type a letter once, and it appears twice.",
      description: "The network delivers the request for A a second time. Person 1 gets another A.",
    },
  },
  {
    id: "log-not-durable",
    description: "Operations are acknowledged before they're on disk.",
    seen: "A common bug: a replica that plans to fetch its text from peers after a restart.",
    overrides: () => ({ durable: [] }),
  },
];

/** A replicated sequence, with mutants. */
export const sequenceCrdtSystem = withBugs(correctSystem, sequenceCrdtBugs);
