import type { SpaceTimeDiagram } from "../visualization.ts";

/**
 * Removes idle clients and absent nodes from a diagram. In a shrunk run, that's most lanes.
 */
export function removeIdleLanes(diagram: SpaceTimeDiagram): SpaceTimeDiagram {
  const busy = new Set([
    ...diagram.operations.map(({ lane }) => lane),
    ...diagram.messages.flatMap(({ from, to }) => [from, to]),
    ...diagram.crashes.map(({ lane }) => lane),
  ]);
  const retained = [...diagram.lanes.keys()].filter((lane) => busy.has(lane));
  if (retained.length === 0) return diagram;
  const newIndex = new Map(retained.map((lane, position) => [lane, position]));
  /** Remaps the items on the remaining lanes. */
  const remap = <Item extends { readonly lane: number }>(items: readonly Item[]): Item[] =>
    items.flatMap((item) => {
      const lane = newIndex.get(item.lane);
      return lane === undefined ? [] : [{ ...item, lane }];
    });
  return {
    ...diagram,
    lanes: retained.map((lane) => diagram.lanes[lane]!),
    messages: diagram.messages.map((message) => ({
      ...message,
      from: newIndex.get(message.from)!,
      to: newIndex.get(message.to)!,
    })),
    operations: remap(diagram.operations),
    crashes: remap(diagram.crashes),
    states: remap(diagram.states),
    clocks: remap(diagram.clocks),
    ...(diagram.faults === undefined
      ? {}
      : {
          faults: diagram.faults.map((fault) => ({
            ...fault,
            lanes: fault.lanes.flatMap((lane) => newIndex.get(lane) ?? []),
          })),
        }),
    partitions: diagram.partitions.map((partition) => ({
      ...partition,
      sides: partition.sides.map((side) => side.flatMap((lane) => newIndex.get(lane) ?? [])),
    })),
  };
}
