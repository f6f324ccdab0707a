import type { NodeView, RecordedCall, SceneRecord } from "@fieldbook/lab";

/** A node's displayed state. */
export type NodeDisplay = NodeView | "down";

/** Returns each node's latest recorded state at a given time. */
export function getNodesAt({ nodes, states, troubles }: SceneRecord, time: number): readonly NodeDisplay[] {
  const views: NodeDisplay[] = Array.from({ length: nodes }, () => ({}));
  for (const { node, at, look: view } of states) if (at <= time) views[node] = view;
  for (const { node, from, until, description } of troubles) {
    const view = views[node]!;
    if (from <= time && time < until && view !== "down") views[node] = { description, ...view };
  }
  return views;
}

/**
 * Returns the partition's sides, or `undefined` if there's no partition. One that ends with the scene includes its last
 * instant.
 */
export const findPartitionAt = (
  { cuts, until: end }: SceneRecord,
  time: number,
): readonly (readonly number[])[] | undefined =>
  cuts.find(({ from, until }) => from <= time && (time < until || until >= end))?.sides;

/** Returns each node's side of the partition, or `undefined` for a node that can reach all others. */
export const assignSides = (nodes: number, sides: readonly (readonly number[])[]): readonly (number | undefined)[] =>
  Array.from({ length: nodes }, (_, node) => {
    const side = sides.findIndex((candidate) => candidate.includes(node));
    return side < 0 ? undefined : side;
  });

export const arePartitioned = (a: number | undefined, b: number | undefined): boolean =>
  a !== undefined && b !== undefined && a !== b;

/** Returns the times of all node and client events, in order. */
export function listEventTimes({ states, calls, cuts, troubles, from, until }: SceneRecord): readonly number[] {
  const times = [
    ...states.map(({ at }) => at),
    ...calls.flatMap(({ at, until: returnedAt }) => [at, returnedAt]),
    ...[...cuts, ...troubles].flatMap(({ from: start, until: end }) => [start, end]),
  ];
  return [...new Set(times)].filter((time) => time > from && time <= until).toSorted((a, b) => a - b);
}

const joinItemLabels = (view: NodeDisplay): string =>
  view === "down" ? "" : (view.items ?? []).map(({ text }) => text).join("");

/** Describes a node, such as "Server 2 leads term 1 and has A, B." */
export function describeNode(view: NodeDisplay, name: string): string {
  if (view === "down") return `${name} is down.`;
  const items = (view.items ?? []).map(({ text }) => text).filter((text) => text !== "");
  const parts = [
    ...(view.description === undefined ? [] : [view.description]),
    ...(items.length > 0 ? [`has ${items.join(", ")}`] : []),
  ];
  return `${name}: ${parts.length === 0 ? "nothing yet" : parts.join("; ")}.`;
}

export const getName = (node: number): string => `Server ${node + 1}`;

/** Describes the events at a given time, or returns "" if there are none. */
export function describeEvents(record: SceneRecord, time: number): string {
  const { calls, cuts, notes } = record;
  const before = getNodesAt(record, time - 0.05);
  const now = getNodesAt(record, time);
  const formatCall = (call: RecordedCall): string[] => [
    ...(call.at === time ? [`Client: ${call.asks}.`] : []),
    ...(call.until === time ? [`Client: ${call.told}.`] : []),
  ];
  const changed = now.flatMap((view, node) => {
    const previous = before[node]!;
    if (view === previous) return [];
    if (view === "down") return [`${getName(node)} goes down.`];
    if (previous === "down") return [`${getName(node)} is back.`];
    if (view.description !== previous.description && view.description !== undefined)
      return [`${getName(node)}: ${view.description}.`];
    if (joinItemLabels(view) !== joinItemLabels(previous))
      return [describeNode({ items: view.items ?? [] }, getName(node))];
    return [];
  });
  const links = cuts.flatMap(({ from, until }) => [
    ...(from === time ? ["The network is partitioned."] : []),
    ...(until === time ? ["The partition heals."] : []),
  ]);
  const effects =
    time === record.until && notes.length > 0
      ? [`Result: ${notes.map(({ description }) => description).join("; ")}.`]
      : [];
  return [...calls.flatMap(formatCall), ...changed, ...links, ...effects].join(" ");
}
