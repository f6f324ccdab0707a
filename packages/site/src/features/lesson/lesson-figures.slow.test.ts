import { findLesson, playScene, systems } from "@fieldbook/lab";
import { describe, expect, it } from "vitest";
import { escapeText } from "../../drawing/figures/svg.ts";
import { drawClusterFigure } from "./cluster-figure.ts";
import { drawLanesFigure } from "./lanes-figure.ts";
import { listEventTimes, describeEvents } from "./scene-state.ts";
import { describeSymbols } from "./legend.ts";

interface Label {
  readonly description: string;
  readonly x: number;
  readonly y: number;
}

/** Finds pairs of overlapping labels, estimated from the average character width. */
function findOverlappingLabels(svg: string): string[] {
  const labels = [...svg.matchAll(/<text[^>]* x="([-\d.]+)" y="([-\d.]+)"[^>]*>([^<]+)</g)].map(
    ([, x, y, description = ""]): Label => ({ description, x: Number(x), y: Number(y) }),
  );
  const overlaps = (a: Label, b: Label): boolean =>
    Math.abs(a.x - b.x) < 3.3 * (a.description.length + b.description.length) && Math.abs(a.y - b.y) < 9;
  return labels.flatMap((label, index) =>
    labels
      .slice(index + 1)
      .flatMap((other) => (overlaps(label, other) ? [`${label.description} and ${other.description}`] : [])),
  );
}

const records = systems.map((system) => {
  const lesson = findLesson(system.id)!;
  return { id: system.id, system, lesson, record: playScene(system, lesson, lesson.scene).record };
});

describe.each(records)("$id figures", ({ system, lesson, record }) => {
  const duration = record.until - record.from;

  it.each([600, 340])("render at %i px wide throughout the run", (pixels) => {
    for (let fraction = 0; fraction <= 1; fraction += 0.1) {
      const svg = drawClusterFigure(record, record.from + fraction * duration, pixels);
      expect(svg).not.toMatch(/undefined|NaN|Infinity|\[object/);
      expect(svg).toMatch(new RegExp(`Server ${record.nodes}(:| is down)`));
    }
    expect(drawLanesFigure(record, [], pixels)).not.toMatch(/undefined|NaN|Infinity|\[object/);
  });

  it("keep a step's responses visible until it ends", () => {
    for (const [index, { at }] of lesson.steps.entries()) {
      const stepStart = at / 1_000;
      const stepEnd = (lesson.steps[index + 1]?.at ?? Infinity) / 1_000 - 0.1;
      const end = Math.min(stepEnd, record.until);
      const svg = drawClusterFigure(record, end, 600, stepStart);
      for (const { told: response, until } of record.calls)
        if (until >= stepStart && until <= end) expect(svg).toContain(`>${response}<`);
    }
  });

  it.each(lesson.mistakes)("end with the effect of $mutant", (bug) => {
    const { record: broken } = playScene(system, lesson, bug.scene, bug);
    const svg = drawClusterFigure(broken, broken.until, 600);
    for (const { description } of broken.notes) expect(svg).toContain(`>${escapeText(description)}<`);
    expect(findOverlappingLabels(svg)).toEqual([]);
    expect(findOverlappingLabels(drawClusterFigure(broken, broken.until, 340))).toEqual([]);
    expect(describeEvents(broken, broken.until)).toContain(broken.notes.at(-1)!.description);
  });

  it("describe each event", () => {
    const times = listEventTimes(record);
    expect(times.length).toBeGreaterThan(5);
    const texts = times.map((time) => describeEvents(record, time));
    expect(texts.join(" ")).not.toMatch(/undefined|NaN|\[object/);
  });
});

it("draws a partition to the end if the violation depends on it", () => {
  const { system, lesson } = records.find(({ id }) => id === "raft")!;
  const bug = lesson.mistakes.find(({ mutant }) => mutant === "reads-without-asking")!;
  const { record } = playScene(system, lesson, bug.scene, bug);
  expect(drawClusterFigure(record, record.until, 600)).toContain("ls-partition");
});

it("explains a scene's symbols in its clients' terms", () => {
  const { system, lesson } = records.find(({ id }) => id === "raft")!;
  const legends = lesson.mistakes.map((bug) => describeSymbols(playScene(system, lesson, bug.scene, bug).record));
  for (const meaning of ["B? is “writes B if nothing has changed”", "– is “gets nothing”", "× is “rejected”"])
    expect(legends.join(" ")).toContain(meaning);
});
