import type { Body, Observed, FinishedRun, Property } from "@fieldbook/engine";
import { leftNeighborWording, listOrderWording } from "@fieldbook/engine/former-wordings";
import { groupBy } from "@fieldbook/kernel";
import type { Element, Identifier } from "./replicated-list.ts";
import type { SequenceState } from "./sequence-state.ts";

type Node = Observed<SequenceState>;

// These rules are implemented independently, so the checker can't share a bug with the list.
const formatId = ([counter, replica]: Identifier): string => `${counter}${replica}`;

const findElementIndex = (list: readonly Element[], [counter, replica]: Identifier): number =>
  list.findIndex(({ id }) => id[0] === counter && id[1] === replica);

/** Whether one insertion is later than another in Lamport order. */
const isLater = ([counter, replica]: Identifier, [otherCounter, otherReplica]: Identifier): boolean =>
  counter > otherCounter || (counter === otherCounter && replica > otherReplica);

const describe = ({ id, value }: Element): string => `${value} (${formatId(id)})`;

const listVisibleValues = ({ list, deleted }: SequenceState): readonly number[] =>
  list.filter(({ id }) => !deleted.has(formatId(id))).map(({ value }) => value);

/** Builds a watcher that only checks a node when the size of its list or tombstone set changes. */
function onChange(
  check: (node: Node, nodes: readonly Node[]) => string | undefined,
): ReturnType<Extract<Property<SequenceState>, { watch: unknown }>["watch"]> {
  const lastChecked = new Map<string, string>();
  return (node, nodes) => {
    const { list, deleted, log } = node.state;
    const size = `${list.length} ${deleted.size} ${log.length}`;
    if (lastChecked.get(node.name) === size) return undefined;
    lastChecked.set(node.name, size);
    return check(node, nodes);
  };
}

/** The strong list specification: Attiya et al., "Specification and Complexity of Collaborative Text Editing" (PODC 2016). */
export const sameOrderEverywhere: Property<SequenceState> = {
  id: "one-order",
  description: "Two elements always have the same order on every replica.",
  formerWording: listOrderWording,
  watch: () =>
    onChange(({ name, state }, nodes) => {
      for (const other of nodes) {
        let last = -1;
        for (const [index, element] of state.list.entries()) {
          const position = findElementIndex(other.state.list, element.id);
          if (position === -1) continue;
          if (position < last) {
            const before = state.list
              .slice(0, index)
              .find(({ id }) => findElementIndex(other.state.list, id) === last)!;
            return `${name} has ${describe(before)} before ${describe(element)}, but ${other.name} has the opposite order.`;
          }
          last = position;
        }
      }
      return undefined;
    }),
};

export const elementsPersist: Property<SequenceState> = {
  id: "elements-stay",
  description: "A replica never loses an element, and a deleted one stays deleted.",
  watch() {
    const lastChecked = new Map<
      string,
      { readonly elements: readonly Element[]; readonly deleted: readonly string[] }
    >();
    return onChange(({ name, state }) => {
      const previous = lastChecked.get(name);
      const missing = previous?.elements.find(({ id }) => findElementIndex(state.list, id) === -1);
      if (missing !== undefined) return `${name} has lost ${describe(missing)}.`;
      const revived = previous?.deleted.find((id) => !state.deleted.has(id));
      if (revived !== undefined) return `${name} has forgotten that ${revived} was deleted.`;
      lastChecked.set(name, { elements: [...state.list], deleted: [...state.deleted] });
      return undefined;
    });
  },
};

export const followsLeftNeighbor: Property<SequenceState> = {
  id: "stays-behind-its-neighbour",
  description:
    "An element follows the left neighbor its author saw; between them are only elements inserted concurrently or later.",
  formerWording: leftNeighborWording,
  watch: () =>
    onChange(({ name, state }) => {
      for (const [index, element] of state.list.entries()) {
        const left = element.after === null ? -1 : findElementIndex(state.list, element.after);
        if (element.after !== null && (left === -1 || left > index)) {
          return `${name} has ${describe(element)}, but not after its left neighbor ${formatId(element.after)}.`;
        }
        const between = state.list.slice(left + 1, index).find(({ id }) => !isLater(id, element.id));
        if (between === undefined) continue;
        const neighbor = left === -1 ? "the beginning" : describe(state.list[left]!);
        return `${name} has the older ${describe(between)} between ${neighbor} and ${describe(element)}.`;
      }
      return undefined;
    }),
};

/** A replica's visible text, and the requests it has applied. */
interface Text {
  readonly values: readonly number[];
  readonly requests: readonly string[];
}

export const editsMatchRequests: Property<SequenceState> = {
  id: "edits-as-asked",
  description: "An insertion or deletion is applied once, at the requested position in the text as the user saw it.",
  watch() {
    const texts = new Map<string, Text>();
    return ({ name, state }, _nodes, _time, message) => {
      const previous = texts.get(name) ?? { values: [], requests: [] };
      const isEdit = message?.body.type === "insert" || message?.body.type === "delete";
      if (!isEdit && previous.requests.length === state.log.length) return undefined;
      const values = listVisibleValues(state);
      texts.set(name, { values, requests: state.log.map(({ request }) => request) });
      if (!isEdit) return undefined;
      const { type, msg_id, position, value } = message.body as Body & { position: number; value?: number };
      const isDuplicate = previous.requests.includes(`${message.src}:${msg_id ?? 0}`);
      const expected = isDuplicate ? previous.values : applyEdit(previous.values, position, value);
      if (expected.join(" ") === values.join(" ")) return undefined;
      const description = `${type} at ${position}${isDuplicate ? " once more" : ""}`;
      return `${name} had “${previous.values.join(" ")}”, was asked to ${description}, and has “${values.join(" ")}”.`;
    };
  },
};

/** Applies an insertion or deletion to a text. Positions past the end are clamped. */
function applyEdit(text: readonly number[], position: number, value: number | undefined): readonly number[] {
  if (value !== undefined) return text.toSpliced(position, 0, value);
  return text.toSpliced(Math.min(position, text.length - 1), 1);
}

type Operation = FinishedRun<SequenceState>["history"][number];

const isDeletionOf = (operation: Operation, value: unknown): boolean =>
  operation.f === "delete" && (operation.output === value || operation.outcome === "open");

/**
 * Checks a replica's text against the edits it must and may have seen. A value may have been inserted several
 * times, and two deletions may have hit the same element at two replicas.
 */
function findTextViolation(
  history: readonly Operation[],
  text: readonly number[],
  mustSee: (operation: Operation) => boolean,
  maySee: (operation: Operation) => boolean,
): string | undefined {
  const insertions = groupBy(
    history.filter(({ f }) => f === "insert"),
    ({ input }) => Number(input),
  );
  const unknownValue = text.find((value) => !insertions.has(value));
  if (unknownValue !== undefined) return `shows ${unknownValue}, which nobody had inserted`;
  for (const [value, inserted] of insertions) {
    const count = text.filter((item) => item === value).length;
    const deletions = history.filter((operation) => isDeletionOf(operation, value));
    const maxCount = inserted.filter(maySee).length;
    if (count > maxCount) return `shows ${value} ${count} times; it was inserted ${maxCount} times`;
    if (count === maxCount && deletions.some((deletion) => deletion.outcome === "ok" && mustSee(deletion))) {
      return `shows ${value}, which had been deleted`;
    }
    const minCount =
      inserted.filter((item) => item.outcome === "ok" && mustSee(item)).length - deletions.filter(maySee).length;
    if (count < minCount) return `lacks ${value}, which nobody had deleted`;
  }
  return undefined;
}

export const textsAreValid: Property<SequenceState> = {
  id: "texts-fit",
  description:
    "A read returns everything its replica has acknowledged that isn't deleted. Eventually, every replica does.",
  judge({ history, nodes }) {
    for (const [index, read] of history.entries()) {
      if (read.f !== "read" || !Array.isArray(read.output)) continue;
      const mustSee = (operation: Operation): boolean => operation.key === read.key && operation.returned < read.called;
      const maySee = (operation: Operation): boolean => operation.called < read.returned;
      const violation = findTextViolation(history, read.output as readonly number[], mustSee, maySee);
      if (violation === undefined) continue;
      return { verdict: "violated", message: `A read of n${Number(read.key) + 1} ${violation}.`, operations: [index] };
    }
    const up = nodes.filter((node) => node.up);
    if (up.length === 0) return { verdict: "unknown", message: "No replica is up." };
    const texts = up.map(({ state }) => listVisibleValues(state).map(String).join(" "));
    if (new Set(texts).size > 1)
      return { verdict: "unknown", message: "The replicas haven't received every update yet." };
    // A crashed replica may be the only one that has some of the edits.
    const isAcknowledged = ({ outcome }: Operation): boolean => up.length === nodes.length && outcome === "ok";
    const violation = findTextViolation(history, listVisibleValues(up[0]!.state), isAcknowledged, () => true);
    if (violation !== undefined) return { verdict: "violated", message: `In the end every replica ${violation}.` };
    return { verdict: "holds", message: `All replicas read ${texts[0] || "nothing"}.` };
  },
};
