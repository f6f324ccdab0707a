import type { SpaceTimeDiagram } from "@fieldbook/lab";
import { findSystem, visualizeSystem } from "@fieldbook/lab";
import { describe, expect, it } from "vitest";
import { drawSpaceTime } from "./space-time.ts";

const sizes = ["wide", "narrow"] as const;

function buildDiagram(id: string, seed: number): SpaceTimeDiagram {
  const system = findSystem(id);
  return visualizeSystem(system, system.run(system.plan({}, seed), seed, { record: true }));
}

/** Returns each operation label's right edge, baseline, and minimum width. */
const parseLabels = (svg: string): { right: number; line: number; width: number }[] =>
  [...svg.matchAll(/<text class="st-label[^"]*" x="([\d.]+)" y="([\d.]+)">([^<]*)</g)].map(([, x, y, text]) => ({
    right: Number(x),
    line: Number(y),
    width: text!.replace(/&[^;]+;/g, "x").length * 5,
  }));

describe("space-time diagram labels", () => {
  it.each(["raft", "multi-paxos", "two-phase-commit"])("don't overlap in %s", (id) => {
    for (const size of sizes) {
      const labels = parseLabels(drawSpaceTime(buildDiagram(id, 3), "run", "whole", size));
      expect(labels.length).toBeGreaterThan(10);
      const overlapping = labels.flatMap((label, index) =>
        labels
          .slice(index + 1)
          .filter(
            (other) =>
              Math.abs(label.line - other.line) < 10 &&
              label.right - label.width < other.right &&
              other.right - other.width < label.right,
          ),
      );
      expect(overlapping).toEqual([]);
    }
  });

  it.each(sizes)("show a node's full state once per change, %s", (size) => {
    const diagram = buildDiagram("raft", 3);
    const svg = drawSpaceTime(diagram, "run", "whole", size);
    const values = [...svg.matchAll(/<text class="st-value" x="([\d.]+)" [^>]*>([^<]*)</g)];
    const lanes = Map.groupBy(values, ([, x]) => x);
    expect(lanes.size).toBe(5);
    for (const states of [...lanes.values()].slice(0, 4)) {
      const labels = states.map(([, , text]) => text!);
      // A label is only shortened if a fault's label is in the way.
      const roles = ["follower", "candidate", "leader"];
      const roleLabels = labels.filter((text) => roles.some((role) => role.startsWith(text.replace("…", ""))));
      expect(roleLabels).toEqual(labels);
      expect(labels.some((text) => roles.includes(text))).toBe(true);
      expect(labels.filter((text, index) => text === labels[index + 1])).toEqual([]);
    }
  });
});
