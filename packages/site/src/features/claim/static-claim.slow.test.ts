import { claims } from "@fieldbook/book";
import type { ClaimView } from "@fieldbook/content/browser";
import { completeValues, judge, runChunk, sideEvidence, wantedProperties } from "@fieldbook/lab";
import type { Claim, ClaimSide, Evidence } from "@fieldbook/lab";
import { describe, expect, it } from "vitest";
import { buildClaimData } from "./claim-data.ts";
import type { ClaimData } from "./claim-data.ts";
import { renderRows } from "./claim-results.ts";
import { buildRows } from "./comparison.ts";
import { listScales } from "./scales.fixture.ts";
import { renderStaticClaim } from "./static-claim.ts";

/** Builds evidence from a few runs. The page displays whatever the evidence says. */
function buildEvidence(claim: Claim, seeds = 40): Evidence {
  const buildSideEvidence = (claimSide: ClaimSide) => {
    const shortSide: ClaimSide = { ...claimSide, expect: { ...claimSide.expect, seeds } };
    const totals = runChunk(
      claim.experiment,
      completeValues(claim, shortSide),
      1,
      seeds,
      wantedProperties(shortSide.expect),
    );
    return sideEvidence(claim, shortSide, totals, judge(claim.experiment, shortSide.expect, totals));
  };
  const engine = { version: "9.8.7", digest: "0123456789ab" };
  return {
    claim: claim.id,
    description: claim.description,
    engine,
    date: "2026-02-03",
    sides: { claim: buildSideEvidence(claim), control: buildSideEvidence(claim.control) },
  };
}

const find = (id: string): Claim => claims.find((claim) => claim.id === id)!;

describe("a claim without JavaScript", () => {
  const claim = find("overlapping-quorums-are-not-linearizable");
  const html = renderStaticClaim(claim, buildEvidence(claim));

  it("shows the sentence, result, control, limits, proof date, and engine", () => {
    expect(html).toContain("verified 2026-02-03 · engine 9.8.7 · 80 runs");
    expect(html).toContain(claim.description);
    expect(html).toMatch(/Each run tests this rule: “.+” [^:]+: violated in \d+ of 40 runs/);
    expect(html).toContain(claim.control.description);
    expect(html).toContain("held in all 40 runs");
    expect(html).not.toContain("Claim: violated");
    expect(html).toContain("Leaves out:");
    expect(html).toContain("Stops holding if:");
  });

  it("states its seed and lists every parameter with its unit", () => {
    expect(html).toMatch(/starts with seed \d+/);
    expect(html).toContain("<dt>read repair</dt> <dd>off (control: on)</dd>");
    expect(html).toContain("<dd>20 ms</dd>");
  });

  it("is marked unverified without evidence from this engine", () => {
    const unverified = renderStaticClaim(claim, undefined);
    expect(unverified).toContain("not verified with this engine");
    expect(unverified).not.toContain("· engine");
    expect(unverified).not.toContain("Checked:");
  });

  it("embeds the live claim's data without injecting markup", () => {
    const hostile = renderStaticClaim({ ...claim, description: '<img src=x onerror="alert(1)">' }, undefined);
    expect(hostile).not.toContain("<img");
    expect(hostile).toContain("&lt;img src=x onerror=&quot;alert(1)&quot;&gt;");
    const attribute = /data-claim="([^"]*)"/.exec(html)![1]!;
    const data = JSON.parse(
      attribute.replaceAll("&quot;", '"').replaceAll("&#39;", "'").replaceAll("&amp;", "&"),
    ) as ClaimData;
    expect(data).toMatchObject({ id: claim.id, seeds: 2_000, subject: { kind: "property", name: "linearizable" } });
  });
});

it("starts with a seed that shows a difference when the mechanism is removed", () => {
  const claim = find("causes-come-first");
  const seed = Number(/starts with seed (\d+)/.exec(renderStaticClaim(claim, buildEvidence(claim)))![1]);
  const getVerdict = (side: ClaimSide): string =>
    claim.experiment.run(completeValues(claim, side), seed).verdicts["causal"]!.verdict;
  expect([getVerdict(claim), getVerdict(claim.control)]).toEqual(["holds", "violated"]);
});

it("compares a metric with its closed form", () => {
  const claim = find("twenty-hard-dependencies");
  const html = renderStaticClaim(claim, buildEvidence(claim, 120));
  expect(html).toMatch(/mean .* expected 98\.0.* \(0\.999/);
});

describe("a claim's figure", () => {
  const claim = find("two-servers-both-lead");
  const evidence = buildEvidence(claim, 30);
  const [gone, controlGone, controlRefused] = [
    evidence.sides.claim.metrics["gone"]!,
    evidence.sides.control.metrics["gone"]!,
    evidence.sides.control.metrics["refused"]!,
  ].map(({ mean }) => Math.round(mean));
  const render = (view: ClaimView): string =>
    renderStaticClaim(claim, evidence, { view }).split('<div class="claim-record"')[0]!;
  const toText = (html: string): string => html.replaceAll(/<[^>]+>/g, "");
  const listWidths = (html: string): readonly number[] =>
    [...html.matchAll(/width:([\d.]+)%/g)].map(([, width]) => +width!);
  const parts = [
    { of: "gone", tone: "bad", words: "lost" },
    { of: "refused", tone: "retry", words: "rejects {}" },
  ] as const;

  it("stacks both sides' results on one scale, with the control's cost", () => {
    const html = render({ form: "bars", parts, labels: ["Cut for {cut} s", "Stops itself"] });
    expect(toText(html)).toContain(`Cut for 43\u00A0s ${gone} lost`);
    expect(toText(html)).toContain(`Stops itself ${controlGone} lost rejects ${controlRefused}`);
    const [lost, , controlLost, rejected] = listWidths(html);
    expect(controlLost! / lost!).toBeCloseTo(controlGone! / gone!, 2);
    expect(controlLost! + rejected!).toBeCloseTo((controlGone! + controlRefused!) / 5, 0);
    expect(listScales(html)).toEqual(["500"]);
  });

  it("draws a pass line to scale, and fails a side with one bad run even if its mean is under the line", () => {
    const sides = { ...evidence.sides, claim: { ...evidence.sides.claim, violated: 1 } };
    const view = { form: "bars", parts: [parts[0]], pass: 450 } as const;
    const html = renderStaticClaim(claim, { ...evidence, sides }, { view });
    expect(html.match(/class="claim-pass" style="left:90\.0%"/g)).toHaveLength(2);
    expect(toText(html)).toMatch(/430 lost fails in 1 of 30 runs.* lost passes.*Objective: 450 or less/);
    expect(listScales(render({ ...view, pass: 2_000 }))).toEqual(["2,000"]);
  });

  it("doesn't say that a side passes if some of its runs have no verdict", () => {
    const data = buildClaimData(claim, evidence);
    const result = { ...data.results![0], violations: 0, unknown: 2 };
    const rows = buildRows(data, "claim", data.sides.claim, [result, result]);
    const view = { form: "bars", parts: [parts[0]], pass: 450 } as const;
    const text = toText(renderRows({ ...data, view: { ...data.view, ...view } }, rows));
    expect(text.match(/lost (?:passes|2 unknown)/g)).toEqual(["lost 2 unknown", "lost 2 unknown"]);
  });

  it("draws failed runs as a percentage of all runs", () => {
    const sides = { ...evidence.sides, claim: { ...evidence.sides.claim, violated: 15 } };
    const view = { form: "columns", parts: [{ of: "violations", tone: "bad", words: "fail" }] } as const;
    expect(listWidths(renderStaticClaim(claim, { ...evidence, sides }, { view }))[0]).toBe(50);
  });

  it("draws a share against a parameter", () => {
    expect(listScales(render({ form: "bars", parts: [{ ...parts[0], of: "20", total: "cut" }] }))).toEqual(["43"]);
  });

  it("prints a time chart's long durations in minutes", () => {
    const lag = find("a-minute-of-work-is-five-minutes-of-lag");
    const view = { form: "chart", parts: [{ of: "behind", tone: "retry", words: "to catch up" }] } as const;
    expect(toText(renderStaticClaim(lag, buildEvidence(lag, 30), { view }))).toMatch(/\b4\smin to catch up/);
  });

  it("draws no segment for a mean that's printed as 0", () => {
    const side = evidence.sides.claim;
    const metrics = { ...side.metrics, refused: { ...side.metrics["refused"]!, mean: 0.001 } };
    const rare = { ...evidence, sides: { ...evidence.sides, claim: { ...side, metrics } } };
    const html = renderStaticClaim(claim, rare, { view: { form: "bars", parts } }).split(
      '<div class="claim-record"',
    )[0]!;
    expect(listWidths(html)).toHaveLength(3);
  });

  it("uses the singular for a mean that's printed as 1", () => {
    const side = evidence.sides.claim;
    const metrics = { ...side.metrics, gone: { ...side.metrics["gone"]!, mean: 1.002 } };
    const one = { ...evidence, sides: { ...evidence.sides, claim: { ...side, metrics } } };
    const html = renderStaticClaim(claim, one, {
      view: { parts: [{ of: "gone", tone: "bad", words: "write|writes lost" }] },
    });
    expect(toText(html)).toMatch(new RegExp(`1 write lost.*${controlGone} writes lost`));
  });

  it("gives columns with the same unit one scale", () => {
    const html = render({ form: "columns", parts });
    const [lost, , , rejected] = listWidths(html);
    expect(lost! / rejected!).toBeCloseTo(gone! / controlRefused!, 2);
    expect(listScales(html)).toEqual(["500", "500"]);
  });

  it.each([
    ["a constant", "4300", 4_300],
    ["a metric", "refused", controlRefused!],
    ["a round number if it doesn't fit the total", "cut", 500],
  ])("draws a share against %s", (_, total, scale) => {
    const html = render({ form: "bars", parts: [{ ...parts[0], total }] });
    expect(listScales(html)).toEqual([scale.toLocaleString("en-US")]);
    expect(listWidths(html)[0]).toBeCloseTo((100 * gone!) / scale, 0);
  });

  it.each([
    [19.8, 20.3, "100%", [19.8, 20.3]],
    [4.9, 2, "100%", [4.9, 2]],
    [0.07, 0.35, "0.4%", [17.5, 87.5]],
  ])("draws rates of %d and %d on one scale", (first, second, scale, widths) => {
    const rate = { label: "", unit: "%", digits: 2 };
    const experiment = { ...claim.experiment, metrics: { gone: rate, refused: rate } };
    const estimate = evidence.sides.claim.metrics["gone"]!;
    const metrics = { gone: { ...estimate, mean: first }, refused: { ...estimate, mean: second } };
    const side = { ...evidence.sides.claim, metrics };
    const rates = { ...evidence, sides: { claim: side, control: side } };
    const html = renderStaticClaim({ ...claim, experiment }, rates, { view: { form: "columns", parts } });
    expect(listScales(html)).toEqual([scale, scale]);
    expect(listWidths(html)).toEqual([...widths, ...widths]);
  });

  it("fills a sentence from both sides", () => {
    const html = render({ form: "sentence", title: "It loses {gone:0}, not {control.gone:0}." });
    expect(html).toContain(`It loses <b>${gone}</b>, not <b>${controlGone}</b>.`);
    expect(html).not.toContain("claim-figure");
  });

  it("spells out a duration, and a control's zero without its percent sign", () => {
    const html = render({ form: "sentence", title: "In {cut:duration}, {control.violations or none}% fail." });
    expect(html).toContain("In <b>43 seconds</b>, <b>none</b> fail.");
  });

  it("keeps a highlighted number on the same line as its unit", () => {
    expect(render({ form: "sentence", title: "It lasts {cut} s in all." })).toContain("<b>43</b>\u00A0s in all.");
  });

  it("shows the checked metric by default, and keeps a label as text", () => {
    const html = render({ labels: ["<img src=x>", "Control"] });
    expect(toText(html)).toContain(`lost acknowledged writes: ${gone}`);
    expect(html).not.toContain("<img");
  });
});

it("draws one dot per run, and marks the violations", () => {
  const claim = find("overlapping-quorums-are-not-linearizable");
  const evidence = buildEvidence(claim);
  const html = renderStaticClaim(claim, evidence, { view: { form: "runs" } });
  const counts = [...html.matchAll(/<path class="tone-(\w+)" d="([^"]+)"/g)].map(([, tone, d]) => [
    tone,
    d!.split("M").length - 1,
  ]);
  const violated = evidence.sides.claim.violated!;
  expect(counts).toEqual([
    ["bad", violated],
    ["ok", 40 - violated],
    ["ok", 40],
  ]);
});

it("shows a fraction of a minute in seconds", () => {
  const claim = find("a-sick-server-passes-its-checks-for-hours");
  expect(renderStaticClaim(claim, buildEvidence(claim, 30))).toMatch(/<b>[1-9]\ss<\/b>/);
});

describe("a lesson's figure", () => {
  const claim = find("three-signatures-are-worse-than-one");
  const { sides, ...rest } = buildEvidence(claim, 30);
  const buildResult = (met: boolean): Evidence => ({
    ...rest,
    sides: { claim: { ...sides.claim, met }, control: { ...sides.control, met: true } },
  });

  it.each(["lesson", "evidence"] as const)("is only confirmed by current evidence that it holds: %s", (place) => {
    expect(renderStaticClaim(claim, buildResult(true), { place })).toContain("Confirmed in simulation");
    for (const html of [
      renderStaticClaim(claim, undefined, { place }),
      renderStaticClaim(claim, buildResult(false), { place }),
      renderStaticClaim(claim, buildResult(true), { place, isStale: true }),
    ]) {
      expect(html).not.toMatch(/Confirmed|as predicted/);
      expect(html).toContain("not verified");
    }
  });

  it("ends a sentence with only a link, unless its evidence is missing, failed, or stale", () => {
    const options = { place: "lesson", view: { form: "sentence", title: "It holds." } } as const;
    const confirmed = renderStaticClaim(claim, buildResult(true), options);
    expect(confirmed).not.toMatch(/Confirmed|not verified/);
    expect(confirmed.match(/\w+(?=<\/(?:a|button)>)/g)).toEqual(["Evidence"]);
    expect(renderStaticClaim(claim, undefined, options)).toContain("not verified");
    expect(renderStaticClaim(claim, buildResult(false), options)).toContain("not verified");
    expect(renderStaticClaim(claim, buildResult(true), { ...options, isStale: true })).toContain("not verified");
  });

  it.each(["lesson", "evidence"] as const)("has the markup where the server inserts a dispute: %s", (place) => {
    expect(renderStaticClaim(claim, undefined, { place })).toContain('<div class="figure-footer"');
  });

  it("has the claim's own slider if the page lists no controls", () => {
    const slider = { parameter: "keys", label: "Signing keys", from: 3, to: 8, step: 2 };
    expect(renderStaticClaim({ ...claim, slider }, undefined, { place: "lesson" })).toMatch(
      /<span>Signing keys<.*max="3" value="0"/,
    );
    expect(renderStaticClaim(claim, undefined, { place: "lesson" })).not.toContain("<input");
  });

  it("fits a slider to an edition's numbers, and keeps its label as text", () => {
    const edited = { ...find("soft-dependencies"), parameters: { dependencies: 6, soft: 4 } };
    const controls = [{ name: "dependencies", label: "<img src=x>", stops: [3, 5, 7] }];
    const html = renderStaticClaim(edited, undefined, { place: "lesson", view: { form: "bars", controls } });
    // Three dependencies can't have four fallbacks, which leaves 5, 6, and 7.
    expect(html).toContain('max="2" value="1" aria-valuetext="6"');
    expect(html).not.toContain("<img");
  });
});
