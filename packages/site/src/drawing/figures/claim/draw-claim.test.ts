import { describe, expect, it } from "vitest";
import type { SweepDrawing, TimeDrawing } from "./claim-drawing.ts";
import { drawClaim, findAxisMax } from "./draw-claim.ts";

const canvas = { width: 660, id: "figure", description: "What it shows.", tones: ["bad", "ok"] } as const;

/** Returns an attribute of the first element with this class. */
function getAttribute(svg: string, className: string, name: string): string {
  const [tag = ""] = new RegExp(`<\\w+ class="${className}"[^>]*>`).exec(svg) ?? [];
  return new RegExp(` ${name}="([^"]*)"`).exec(tag)?.[1] ?? "";
}

describe("a run over time", () => {
  const times = Array.from({ length: 40 }, (_, second) => second);
  const buildTimeDrawing = (rate: number): TimeDrawing => ({
    kind: "time",
    times,
    run: times.map(() => rate),
    runEnd: "served",
    reference: { values: times.map(() => rate), end: "sent" },
  });
  /** Returns the height above the axis. */
  const measureHeight = (rate: number, minAxisMax?: number): number => {
    const svg = drawClaim(buildTimeDrawing(rate), { ...canvas, minAxisMax });
    const [axis, line] = ["cf-axis", "cf-run tone-bad"].map((className) =>
      Number(/^M[\d.]+ ([\d.]+)/.exec(getAttribute(svg, className, "d"))![1]),
    );
    return axis! - line!;
  };

  it.each([340, 624])("labels the time axis at %i px, wherever the fault ends", (width) => {
    for (let seconds = 5; seconds < 1e6; seconds *= 1.3) {
      for (const share of [0.2, 0.5, 0.85, 0.89, 1]) {
        const span = { from: 0.1 * seconds, to: share * seconds, label: "fault" };
        const drawing = { kind: "time", times: [0, seconds], run: [1, 1], runEnd: "1000 served", span } as const;
        const ticks = drawClaim(drawing, { ...canvas, width }).match(/\d (?:s|min|h|d)</g) ?? [];
        expect(ticks.length, `${share} of ${seconds} s`).toBeGreaterThan(1);
      }
    }
  });

  it("is a quarter as high at a quarter of the rate", () => {
    const minAxisMax = findAxisMax(buildTimeDrawing(80))!;
    expect(measureHeight(20, minAxisMax) / measureHeight(80, minAxisMax)).toBeCloseTo(0.25, 2);
    expect(measureHeight(20)).toBe(measureHeight(80));
  });
});

describe("a sweep", () => {
  const run = [135, 220, 56].map((y, index) => ({ label: String(index + 1), at: index + 1, y }));
  const drawing: SweepDrawing = {
    kind: "sweep",
    title: "servers",
    lines: [{ title: "Downtime (s)", run, other: [], here: "220 s" }],
    here: 1,
    otherName: "the control",
  };

  const getHeight = (svg: string, className: string): number => Number(getAttribute(svg, className, "cy"));

  it("marks the claim and its control on one line if only the swept parameter separates them", () => {
    const svg = drawClaim(drawing, { ...canvas, controlAt: 3 });
    const axis = Number(/ ([\d.]+)H/.exec(getAttribute(svg, "cf-axis", "d"))![1]);
    const [claim, control] = ["cf-current tone-bad", "cf-control tone-ok"].map((name) => axis - getHeight(svg, name));
    expect(control! / claim!).toBeCloseTo(56 / 220, 2);
    expect(svg).not.toContain("cf-other");
  });

  it("draws unevenly spaced values to scale", () => {
    const uneven = [0, 1, 2, 5, 50].map((at) => ({ label: String(at), at, y: at }));
    const getX = (here: number): number => {
      const svg = drawClaim({ ...drawing, here, lines: [{ ...drawing.lines[0]!, run: uneven }] }, canvas);
      return Number(getAttribute(svg, "cf-current tone-bad", "cx"));
    };
    expect((getX(3) - getX(0)) / (getX(4) - getX(0))).toBeCloseTo(5 / 50, 2);
  });

  it("labels the claim's value when its neighbors crowd it", () => {
    const crowded = [11, 12, 13, 999].map((at) => ({ label: String(at), at, y: 1 }));
    const svg = drawClaim({ ...drawing, lines: [{ ...drawing.lines[0]!, run: crowded }] }, canvas);
    expect(svg.match(/(?<=>)1[123](?=<)/g)).toEqual(["12"]);
  });

  it("extends the scale to a tick that's just above the data", () => {
    const listTicks = (highest: number): string[] => {
      const scaled = run.map((point) => ({ ...point, y: (point.y * highest) / 220 }));
      const svg = drawClaim({ ...drawing, lines: [{ ...drawing.lines[0]!, run: scaled }] }, canvas);
      return [...svg.matchAll(/>(\d+0)<\/text>/g)].map(([, tick]) => tick!);
    };
    expect([95, 55, 220].map(listTicks)).toEqual([
      ["50", "100"],
      ["20", "40", "60"],
      ["100", "200"],
    ]);
  });

  it("draws the control's own line on the same scale", () => {
    const other = run.map((point) => ({ ...point, y: point.y * 2 }));
    const svg = drawClaim({ ...drawing, lines: [{ ...drawing.lines[0]!, other }] }, { ...canvas, controlAt: 2 });
    expect(svg).toContain('class="cf-other tone-ok"');
    expect(getHeight(svg, "cf-control tone-ok")).toBeLessThan(getHeight(svg, "cf-current tone-bad"));
  });
});
