import type { GridPicture, LogPicture, SceneEvent } from "@fieldbook/lab/internal";
import { describe, expect, it } from "vitest";
import type { SceneView } from "./kind.ts";
import { drawGrid } from "./kinds/grid/grid.ts";
import { drawLog } from "./kinds/log/log.ts";

const shared = {
  heading: "<b>Servers</b>",
  states: { up: { tone: "ok", label: "up" }, down: { tone: "bad", label: "down" } },
  contrast: ["The answer", ""],
} as const;
const groups = [{ label: "First", size: 3 }];
const grid: GridPicture = { ...shared, kind: "grid", groups, trail: "groups", trailLabel: "History" };
const log: LogPicture = { ...shared, kind: "log", rows: groups, cellHeight: 20, gap: 24 };
const events: SceneEvent[] = [
  { kind: "mark", at: 1, until: 4, name: "blind", label: "Unnoticed" },
  { kind: "state", at: 4, of: "0/1", value: "down" },
  { kind: "state", at: 4, of: "0/0-2", value: "One batch" },
];
const view: SceneView = { step: "why", events, clock: { unit: "s" }, from: 0, until: 10, speed: 1 };

describe("grids and logs", () => {
  it("count a grid's cells at the time shown", () => {
    const draw = drawGrid(grid, view);
    expect(draw(3, 640).svg).toContain(">0</tspan> down");
    expect(draw(4, 640).svg).toContain(">1</tspan> down");
  });

  it.each([
    [undefined, 10],
    [6, 6],
  ])("hold back the result until it has happened, with the still frame at %s", (still, shownAt) => {
    for (const draw of [drawGrid(grid, { ...view, still }), drawLog(log, { ...view, still })]) {
      expect(draw(shownAt - 0.1, 640).svg).not.toContain("The answer");
      expect(draw(shownAt, 640).svg).toContain("The answer");
      expect(draw(0, 640).height).toBe(draw(shownAt, 640).height);
    }
  });

  it("show a log's bracket once it has happened", () => {
    const draw = drawLog(log, view);
    expect(draw(3, 300).svg).not.toContain("One batch");
    expect(draw(4, 300).svg).toContain("One batch");
  });

  it("keep their height without the conflicting facts", () => {
    const full = drawGrid(grid, view)(10, 300);
    const plain = drawGrid({ ...grid, contrast: undefined }, view)(10, 300);
    expect(full.svg).toMatch(/Unnoticed.*The answer/);
    expect(plain.svg).not.toContain("The answer");
    expect(plain.height).toBe(full.height);
  });

  it("drop a grid's trail if its label is empty", () => {
    const bare = drawGrid({ ...grid, trailLabel: "" }, view)(5, 300);
    expect(bare.svg).not.toContain("Unnoticed");
    expect(bare.height).toBeLessThan(drawGrid(grid, view)(5, 300).height);
  });

  it("name a log's amber cells", () => {
    const states = { ...log.states, down: { tone: "retry", label: "late" } } as const;
    // Once in the cell, and once in the legend.
    expect(drawLog({ ...log, states }, view)(5, 300).svg.match(/>late</g)).toHaveLength(2);
  });

  it("escape labels", () => {
    expect(drawGrid(grid, view)(5, 300).svg + drawLog(log, view)(5, 300).svg).not.toContain("<b>");
  });
});
