import type { AnyValues } from "@fieldbook/lab";
import { describe, expect, it } from "vitest";
import { buildClaimData, getPropertyName } from "../../features/claim/claim-data.ts";
import { renderTitle } from "../../features/claim/claim-text.ts";
import { buildRows } from "../../features/claim/comparison.ts";
import { renderFrame } from "../../features/claim/figure-card.ts";
import { measureFrames } from "../../features/claim/measure-frames.ts";
import { expectLabeledScales, listScales } from "../../features/claim/scales.fixture.ts";
import { renderComparison } from "../sections/leaders-section.ts";
import { getFigureData } from "./figure-data.ts";
import { book } from "./site-book.fixture.ts";

const figures = book.parts
  .flatMap(({ chapters }) => chapters.flatMap(({ blocks }) => blocks))
  .flatMap((block) => (block.kind === "claim" ? [block] : []))
  .map(({ claim, view }) => buildClaimData(book.claims.get(claim)!, book.evidence.get(claim), view));

const numberWords = "zero one two three four five six seven eight nine ten eleven twelve".split(" ");

it("draws every curve from as many runs as the numbers below it", () => {
  const mixed = figures.filter(
    ({ view, figure, seeds }) => view.form === "chart" && figure?.kind === "sweep" && figure.runs !== seeds,
  );
  expect(mixed.map(({ id }) => id)).toEqual([]);
});

it.each(figures)("labels the scales of $id", (data) => {
  const { id, view, sides, results } = data;
  const figure = view.form === "chart" ? getFigureData(book.claims.get(id)!, book.evidence.get(id)) : undefined;
  const rows = buildRows(data, "claim", sides.claim, results ?? [undefined, undefined]);
  expectLabeledScales(renderFrame("figure", data, rows, figure?.drawing));
});

describe.each(figures.filter(({ view }) => view.controls.length > 0))("$id", (data) => {
  const { experiment } = book.claims.get(data.id)!;
  const { view, sides } = data;

  function* play(values: AnyValues) {
    const [, control] = buildRows(data, "claim", values, [undefined, undefined]);
    const figure = view.form === "chart" ? data.figure : undefined;
    const spec = { values, comparison: { values: control.values, name: "" }, figure, property: getPropertyName(data) };
    for (const { results, drawing } of measureFrames(experiment, {
      ...spec,
      seed: data.seed,
      firstSeed: 1,
      runs: data.seeds,
    })) {
      const rows = buildRows(data, "claim", values, results);
      const html = renderTitle(data, rows) + renderFrame("figure", data, rows, drawing);
      expect(html).not.toMatch(/NaN|Infinity|undefined|[{}]|>–</);
      expect(html.includes("claim-svg")).toBe(view.form === "chart");
      expectLabeledScales(html);
      const shown = view.parts.flatMap(({ of, minus = of }) => [of, minus]);
      yield results
        .flatMap((result) => shown.map((name) => (name === "violations" ? result!.violations : result!.means[name])))
        .join();
    }
  }

  it("accepts every combination of its controls", () => {
    let combinations = [sides.claim];
    for (const { name, stops } of view.controls)
      combinations = combinations.flatMap((values) => stops.map((stop) => ({ ...values, [name]: stop })));
    const rows = combinations.flatMap((values) => buildRows(data, "claim", values, [undefined, undefined]));
    expect(rows.flatMap(({ values }) => experiment.validate(values) ?? [])).toEqual([]);
  });

  it.each(view.controls)("draws both ends of $name, with different results", ({ name, stops }) => {
    const high = play({ ...sides.claim, [name]: stops.at(-1)! });
    // This stops at the first difference, which usually takes one run.
    expect(play({ ...sides.claim, [name]: stops[0]! }).some((numbers) => numbers !== high.next().value)).toBe(true);
  });

  it.each(view.controls)("doesn't spell out the value of $name", ({ name }) => {
    const value = sides.claim[name]!;
    // A label that names what separates the sides is replaced when that changes.
    const labels = value === sides.control[name] ? view.labels : [];
    const text = [view.title, ...labels, ...view.parts.map(({ words }) => words)].join(" ");
    const words = text
      .replaceAll(/\{[^}]*\}|,/g, "")
      .toLowerCase()
      .match(/[a-z]\w*|\d+(?:\.\d+)?/g);
    expect(words).not.toContain(String(value));
    // "One" is usually a pronoun or an article.
    if (typeof value === "number" && value !== 1) expect(words).not.toContain(numberWords[value]);
  });
});

const briefs = book.parts
  .flatMap(({ chapters }) => chapters)
  .flatMap((chapter) =>
    chapter.blocks.flatMap((block) =>
      block.kind === "lens" && block.comparison ? { chapter, comparison: block.comparison } : [],
    ),
  );

it.each(briefs)(
  "labels each scale in the brief of $chapter.id, and ends it at the stated total",
  ({ chapter, comparison }) => {
    const totals = comparison.measures.map(
      ({ label }): unknown => /out of ([\d,]+)/.exec(label)?.[1] ?? expect.any(String),
    );
    expect(listScales(renderComparison(comparison, chapter, book))).toEqual(totals);
  },
);
