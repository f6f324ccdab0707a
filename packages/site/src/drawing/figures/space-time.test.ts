import type { SpaceTimeDiagram } from "@fieldbook/lab";
import { quorumRegisterExperiment } from "@fieldbook/lab";
import { describe, expect, it } from "vitest";
import { staleRead } from "./small-figures.fixture.ts";
import { hasFocus, createSpaceTimeView } from "./space-time-view.ts";
import { describeContradiction, drawSpaceTime } from "./space-time.ts";

const drawFull = (diagram: SpaceTimeDiagram): string => drawSpaceTime(diagram, "figure", "whole", "wide");
const drawFocused = (diagram: SpaceTimeDiagram): string => drawSpaceTime(diagram, "figure", "focus", "wide");

const count = (text: string, pattern: RegExp): number => [...text.matchAll(pattern)].length;

/** Counts a drawing's messages: individual arrows plus the segments of the merged background paths. */
function countMessages(svg: string): number {
  const paths = [...svg.matchAll(/<path class="(st-(?:muted|highlighted)[^"]*)" d="([^"]*)"/g)];
  const lines = paths.filter(([, className]) => !className!.includes("st-tip"));
  return lines.reduce((sum, [, , d]) => sum + count(d!, /M/g), 0);
}

describe("a space-time diagram", () => {
  it("draws every message of the run once", () => {
    expect(countMessages(drawFull(staleRead))).toBe(staleRead.messages.length);
    const values = { readRepair: false, loss: 5, duplicates: 5, partitions: 1, crashes: 1 };
    const run = quorumRegisterExperiment.picture(values, 3) as SpaceTimeDiagram;
    expect(run.messages.length).toBeGreaterThan(100);
    const hidden = countMessages(drawFull(run)) - run.messages.length;
    expect(hidden).toBeLessThanOrEqual(0);
    // Messages may only be omitted if the figure says so.
    if (hidden < 0) expect(drawFull(run)).toContain("compressed: no messages");
  });

  it("shares lanes, time scale, and range with its counterpart, even if only one has a violation", () => {
    const { contradiction: _, ...counterpart } = {
      ...staleRead,
      duration: 90_000,
      messages: staleRead.messages.slice(0, 4),
      operations: staleRead.operations.map((operation) => ({ ...operation, contradicts: false })),
      lanes: [...staleRead.lanes, { id: "c3", label: "client 3", role: "client" as const }],
    };
    const wider = { ...staleRead, lanes: counterpart.lanes };
    expect(createSpaceTimeView(staleRead, "focus", "wide").toY(20_000)).not.toBe(
      createSpaceTimeView(counterpart, "focus", "wide").toY(20_000),
    );
    for (const extent of ["focus", "whole"] as const) {
      const first = createSpaceTimeView({ ...wider, alongside: counterpart }, extent, "wide");
      const second = createSpaceTimeView({ ...counterpart, alongside: wider }, extent, "wide");
      expect(first.lanes).toEqual(second.lanes);
      expect(first.width).toBe(second.width);
      for (let time = 0; time <= 90_000; time += 1_000) expect(first.toY(time)).toBe(second.toY(time));
    }
    expect(hasFocus(counterpart)).toBe(false);
    expect(hasFocus({ ...counterpart, alongside: staleRead })).toBe(true);
  });

  it("marks where its counterpart diverges, at the edge if that's before the visible range", () => {
    const findDivergenceY = (divergesAt: number, extent: "focus" | "whole"): string | undefined =>
      /class="st-divergence" [^>]*y1="([\d.]+)"/.exec(
        drawSpaceTime({ ...staleRead, partsAt: divergesAt }, "figure", extent, "wide"),
      )?.[1];
    const { toY } = createSpaceTimeView(staleRead, "whole", "wide");
    expect(Number(findDivergenceY(50_000, "whole"))).toBeCloseTo(toY(50_000), 0);
    expect(findDivergenceY(50_000, "focus")).toBeUndefined();
    const view = createSpaceTimeView(staleRead, "focus", "wide");
    expect(Number(findDivergenceY(1_000, "focus"))).toBeCloseTo(view.toY(view.from), 0);
    expect(drawFocused({ ...staleRead, partsAt: 1_000 })).toContain(">differ<");
  });

  it("marks a lost message with an X and a reason, dashes a duplicate, and leaves an in-flight one open", () => {
    const svg = drawFull(staleRead);
    expect(count(svg, /class="st-lost"/g)).toBe(1);
    expect(svg).toContain("store 2: n1 → n2, sent at 12.0 ms, lost (loss)");
    expect(count(svg, /class="st-muted delivered duplicate"/g)).toBe(1);
    expect(count(svg, /class="st-muted in-flight"/g)).toBe(1);
  });

  it("outlines, numbers, and connects only the conflicting operations", () => {
    const svg = drawFocused(staleRead);
    expect(count(svg, /<path class="st-operation [^"]*contradicts"/g)).toBe(2);
    expect(count(svg, /class="st-badge"/g)).toBe(2);
    expect(svg).toContain(">1 before 2<");
    const conflictFree = drawFocused({
      ...staleRead,
      operations: staleRead.operations.map((item) => ({ ...item, contradicts: false })),
    });
    expect(conflictFree).not.toMatch(/contradicts|st-badge|st-join/);
  });

  it("lists the conflicting operations in call order, next to the explanation", () => {
    const html = describeContradiction(staleRead);
    expect(html).toContain(staleRead.contradiction);
    expect([...html.matchAll(/<li>([^<]*)/g)].map(([, text]) => text)).toEqual([
      "client 1: write 2, from 10.0 to 14.0 ms",
      "client 2: read → 1, from 18.0 to 24.0 ms",
    ]);
  });

  it("leaves an operation with no response open and marks a failed one", () => {
    const svg = drawFull(staleRead);
    expect(svg).toMatch(/class="st-operation lane-0 open" d="M[\d.,]+V[\d.]+H[\d.]+V[\d.]+"/);
    expect(svg).toMatch(/class="st-operation lane-1 fail" d="[^"]*z"/);
  });

  it("shows crashes, partitions, and clock skew in the right places", () => {
    const svg = drawFull(staleRead);
    expect(svg).toContain("down from 35.0 to 80.0 ms");
    expect(svg).toContain("cut: n1 | n2, 45.0 to 70.0 ms");
    expect(svg).toContain(">42 ms ahead<");
    expect(svg).toContain(">120 ppm fast<");
    expect(drawFocused(staleRead)).not.toContain("down from");
  });

  it("has a text alternative for screen readers", () => {
    const svg = drawFull(staleRead);
    expect(svg).toMatch(/^<svg [^>]*role="img" aria-labelledby="figure-title figure-description"/);
    expect(svg).toContain(`<desc id="figure-description">${staleRead.description}</desc>`);
  });

  it("escapes names and labels", () => {
    const malicious = '<script>alert("1")</script>';
    const svg = drawFull({
      ...staleRead,
      lanes: staleRead.lanes.map((lane) => ({ ...lane, label: malicious })),
      messages: staleRead.messages.map((message) => ({ ...message, label: malicious })),
      operations: staleRead.operations.map((operation) => ({ ...operation, label: malicious })),
      states: staleRead.states.map((state) => ({ ...state, text: malicious })),
      description: malicious,
    });
    expect(svg).not.toContain("<script");
    expect(svg).toContain("&lt;script&gt;alert(&quot;1&quot;)&lt;/script&gt;");
  });

  it("lays out a run with no events", () => {
    const empty: SpaceTimeDiagram = {
      ...staleRead,
      duration: 0,
      messages: [],
      operations: [],
      crashes: [],
      partitions: [],
      states: [],
      clocks: [],
      focus: { from: 0, to: 0 },
    };
    for (const svg of [drawFull(staleRead), drawFocused(staleRead), drawFull(empty)])
      expect(svg).not.toMatch(/NaN|Infinity|undefined/);
  });
});
