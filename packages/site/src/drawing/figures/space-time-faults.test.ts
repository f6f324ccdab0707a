import type { DiagramFault, SpaceTimeDiagram } from "@fieldbook/lab";
import { findSystem, visualizeSystem } from "@fieldbook/lab";
import { describe, expect, it } from "vitest";
import { breaksLane } from "./fault-marks.ts";
import { drawSpaceTime, explainDiagram } from "./space-time.ts";
import { createSpaceTimeView } from "./space-time-view.ts";

const buildDiagram = (id: string, seed: number): SpaceTimeDiagram => {
  const system = findSystem(id);
  return visualizeSystem(system, system.run(system.plan({}, seed), seed, { record: true }));
};
const diagram = buildDiagram("quorum-register", 7);
const node = diagram.lanes.length - 1;
const sizes = ["wide", "narrow"] as const;

const fault = (from: number, to: number, lanes: readonly number[] = []): DiagramFault => ({
  index: 0,
  family: "weather",
  kind: "loss",
  from,
  to,
  instant: false,
  lanes,
  label: "loss",
  description: "loss on all links",
});
const withFaults = (...faults: readonly DiagramFault[]): SpaceTimeDiagram => ({ ...diagram, faults });
const listEdgeSlots = (...faults: readonly DiagramFault[]): readonly number[] =>
  createSpaceTimeView(withFaults(...faults), "whole", "wide").marks.edge.map(({ slot }) => slot);

interface Box {
  readonly text: string;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** Returns the position and minimum extent of each vertical fault label. */
const findFaultLabels = (svg: string): Box[] =>
  [...svg.matchAll(/<text class="st-fault-name" x="([\d.]+)" y="([\d.]+)" [^>]*>([^<]*)</g)].map(([, x, y, text]) => ({
    text: text!,
    left: Number(x),
    right: Number(x) + 6,
    top: Number(y),
    bottom: Number(y) + text!.length * 4,
  }));

const findStateLabels = (svg: string): Box[] =>
  [...svg.matchAll(/<text class="st-value" x="([\d.]+)" y="([\d.]+)">([^<]*)</g)].map(([, x, y, text]) => ({
    text: text!,
    left: Number(x),
    right: Number(x) + text!.length * 5,
    top: Number(y) - 7,
    bottom: Number(y),
  }));

const overlaps = (a: Box, b: Box): boolean =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

describe("faults in a space-time diagram", () => {
  it.each(sizes)("are each drawn and labeled once, briefly beside a lane or in full at the edge, %s", (size) => {
    for (const seed of [1, 2, 3]) {
      const raft = buildDiagram("raft", seed);
      const svg = drawSpaceTime(raft, "run", "whole", size);
      const faults = raft.faults!;
      expect(svg.match(/<g data-fault=/g) ?? []).toHaveLength(faults.filter((item) => !breaksLane(item)).length);
      const names = findFaultLabels(svg).map(({ text }) => text);
      expect(names).toHaveLength(faults.length);
      const validNames = new Set(faults.flatMap(({ kind, label }) => [kind.replaceAll("-", " "), label]));
      expect(names.filter((name) => !validNames.has(name))).toEqual([]);
    }
  });

  it.each(sizes)("have labels that don't overlap each other or node states, %s", (size) => {
    for (const [id, seed] of [
      ["raft", 1],
      ["raft", 2],
      ["raft", 5],
      ["multi-paxos", 3],
      ["swim", 4],
    ] as const) {
      const svg = drawSpaceTime(buildDiagram(id, seed), "run", "whole", size);
      const names = findFaultLabels(svg);
      const others = [...names, ...findStateLabels(svg)];
      const overlapping = names.flatMap((item, index) =>
        others.slice(index + 1).filter((other) => overlaps(item, other)),
      );
      expect(overlapping, `${id} ${seed}`).toEqual([]);
    }
  });

  it("all have a text description", () => {
    const html = explainDiagram(diagram);
    expect(html.match(/<li>/g)).toHaveLength(diagram.faults!.length);
    expect(explainDiagram({ ...diagram, faults: [] })).not.toContain("Faults are labeled");
  });

  it("are side by side if they affect all nodes and overlap, and stacked otherwise", () => {
    const { duration } = diagram;
    const part = (from: number, to: number): DiagramFault => fault((from * duration) / 10, (to * duration) / 10);
    expect(listEdgeSlots(part(0, 3), part(1, 4), part(5, 7), part(8, 9))).toEqual([0, 1, 0, 0]);
  });

  it("on one node are next to its lane if there's room, and otherwise at the edge with the node's name", () => {
    const { marks } = createSpaceTimeView(
      withFaults(fault(0, 100_000, [node]), fault(10_000, 60_000, [node]), fault(20_000, 30_000, [node])),
      "whole",
      "wide",
    );
    expect(marks.byLane.get(node)!.map(({ slot }) => slot)).toEqual([0, 1]);
    expect(marks.edge.map(({ slot }) => slot)).toEqual([0]);
  });

  it("keep their labels inside the figure, no matter how late they start", () => {
    const late = fault(diagram.duration - 1, diagram.duration);
    const { marks, toY, to } = createSpaceTimeView(
      withFaults({ ...late, label: "a long name for a fault" }),
      "whole",
      "wide",
    );
    const [{ labelTop, top }] = marks.edge as [(typeof marks.edge)[number]];
    expect(labelTop).toBeLessThan(top);
    expect(top).toBeLessThanOrEqual(toY(to));
  });

  it("only widen the figure as much as needed", () => {
    const measureWidth = (input: SpaceTimeDiagram): number => createSpaceTimeView(input, "whole", "narrow").width;
    expect(measureWidth(withFaults(fault(0, 10), fault(5, 15))) - measureWidth(withFaults())).toBe(24);
    expect(measureWidth(withFaults(fault(0, 10, [node])))).toBe(measureWidth(withFaults()));
  });
});
