/**
 * The replicated growable array (RGA): Roh, Jeon, Kim, Lee, "Replicated abstract data types: Building blocks
 * for collaborative applications" (J. Parallel and Distributed Computing 71, 2011), section 5.
 */

/** A Lamport clock and replica name. It replaces the paper's s4vector, because membership is fixed here. */
export type Identifier = readonly [counter: number, replica: string];

/** Elements never move. A deleted one stays as a tombstone, because others may be inserted after it. */
export interface Element {
  readonly id: Identifier;
  /** The left neighbor at the time of insertion, or null at the start of the list. */
  readonly after: Identifier | null;
  readonly value: number;
}

export const formatId = ([counter, replica]: Identifier): string => `${counter}${replica}`;

interface List {
  readonly list: readonly Element[];
  /** The IDs of deleted elements. */
  readonly deleted: ReadonlySet<string>;
}

export const listVisibleElements = ({ list, deleted }: List): Element[] =>
  list.filter(({ id }) => !deleted.has(formatId(id)));

/** Returns the visible text. */
export const getText = (list: List): number[] => listVisibleElements(list).map(({ value }) => value);

/** Section 5.2: when two insertions have the same position, the later one (by clock, then replica) comes first. */
function precedes([counter, replica]: Identifier, [otherCounter, otherReplica]: Identifier): boolean {
  return counter === otherCounter ? replica > otherReplica : counter > otherCounter;
}

export const findElementIndex = (list: readonly Element[], id: Identifier): number =>
  list.findIndex((element) => element.id[0] === id[0] && element.id[1] === id[1]);

/**
 * Applies a remote insertion: after the left neighbor, skipping elements that take precedence there.
 *
 * @returns False if the left neighbor isn't in the list yet.
 */
export function insert(list: Element[], element: Element): boolean {
  const left = element.after === null ? -1 : findElementIndex(list, element.after);
  if (element.after !== null && left === -1) return false;
  let position = left + 1;
  while (position < list.length && precedes(list[position]!.id, element.id)) position += 1;
  list.splice(position, 0, element);
  return true;
}
