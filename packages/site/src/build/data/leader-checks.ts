/** The rules that keep briefs and decisions honest. */
import { computeBarLengths, ContentError } from "@fieldbook/content";
import type { Chapter, LensBlock } from "@fieldbook/content";
import { findContentError } from "@fieldbook/content/browser";
import type { Comparison, Decision, Omissions, RunSpec } from "@fieldbook/content/browser";
import { collectNames, evaluate } from "@fieldbook/content/calculators";
import type { Formula } from "@fieldbook/content/calculators";
import { getMeans, getNumericParameters, planRun } from "./leader-runs.ts";
import type { PlannedRun, RunSource } from "./leader-runs.ts";

interface Pages {
  readonly parts: readonly { readonly chapters: readonly Chapter[] }[];
}

type Reading = RunSpec & { readonly of: Formula };

/** @throws ContentError if the formula has no value for this run */
export function readRun(of: Formula, spec: RunSpec, source: RunSource): number {
  const run = planRun(spec, source);
  const value = evaluate(of, { ...getNumericParameters(run), ...getMeans(run) });
  if (Number.isFinite(value)) return value;
  throw new ContentError(spec.location, `The formula has no value for \`${run.command}\`.`, "Use the run's metrics.");
}

function assertKnownNames({ of, location }: Reading, run: PlannedRun): void {
  const { experiment, expect } = run.claim;
  const numbers = { ...getNumericParameters(run), ...experiment.metrics };
  const known = [...Object.keys(numbers), ...("property" in expect ? ["violated"] : [])];
  const unknown = collectNames(of).find((name) => !known.includes(name));
  if (unknown === undefined) return;
  throw new ContentError(location, `The run has no number "${unknown}".`, `It has ${known.join(", ")}.`);
}

/** A picture that shows only the metric that improved makes any fix look free. */
function assertNothingHidden(subject: string, readings: readonly Reading[], omits: Omissions, source: RunSource): void {
  for (const group of Map.groupBy(readings, (reading) => planRun(reading, source).command).values()) {
    const run = planRun(group[0]!, source);
    for (const reading of group) assertKnownNames(reading, run);
    const shown = new Set(group.flatMap(({ of }) => collectNames(of)));
    const hidden = Object.keys(run.claim.experiment.metrics).find((name) => !shown.has(name) && !omits[name]);
    if (hidden === undefined) continue;
    const value = getMeans(run)[hidden]?.toLocaleString("en", { maximumSignificantDigits: 4 });
    const problem = `${subject} hides ${hidden}${value === undefined ? "" : ` = ${value}`}.`;
    throw new ContentError(group[0]!.location, problem, "Show it, or give the reason under omits.");
  }
}

const listAgreementRuns = ({ agrees, simulated }: Decision) =>
  agrees.flatMap((agreement) => {
    const number = simulated.find(({ name }) => name === agreement.with)!;
    return agreement.at.map((point) => {
      const parameters = { ...number.parameters, [agreement.input]: point };
      return { agreement, point, reading: { ...number, parameters, location: agreement.location } };
    });
  });

function checkDecision(decision: Decision, source: RunSource): void {
  const { simulated, omits } = decision;
  assertNothingHidden("The decision", simulated, omits, source);
  for (const { id, cells } of decision.options) {
    const text = Object.values(cells).flatMap((answers) => answers.map(({ say, note = "" }) => `${say} ${note}`));
    const shown = simulated.filter(({ name }) => new RegExp(`\\{${name}[:}]`).test(text.join(" ")));
    assertNothingHidden(`The option "${id}"`, shown, omits, source);
  }
  for (const { agreement, point, reading } of listAgreementRuns(decision)) {
    const values = { ...getNumericParameters(planRun(reading, source)), [agreement.input]: point };
    for (const { name, is } of decision.let) values[name] = evaluate(is, values);
    const [computed = Number.NaN, measured] = [values[agreement.formula], readRun(reading.of, reading, source)];
    if (Math.abs(computed - measured) <= agreement.within) continue;
    const problem = `"${agreement.formula}" is ${computed} at ${agreement.input} = ${point}, but the run gives ${measured}.`;
    throw new ContentError(agreement.location, problem, "Fix the formula.");
  }
}

function checkComparison({ runs, measures, omits, location }: Comparison, source: RunSource): void {
  for (const run of runs) planRun(run, source);
  const readings = runs.flatMap((run) => measures.map(({ of }) => ({ ...run, of, location })));
  assertNothingHidden("The picture", readings, omits, source);
}

const listBoxes = ({ parts }: Pages): readonly LensBlock[] =>
  parts.flatMap(({ chapters }) => chapters.flatMap(({ blocks }) => blocks.filter((block) => block.kind === "lens")));

function checkBox({ comparison, decision, bars, picture }: LensBlock, source: RunSource): void {
  if (comparison !== undefined) checkComparison(comparison, source);
  if (decision !== undefined) checkDecision(decision, source);
  const proof = picture === undefined ? undefined : source.evidence.get(picture);
  if (bars !== undefined && proof !== undefined) computeBarLengths(bars, proof);
}

/** @throws ContentError if a box hides a metric or uses an unknown one, or its arithmetic disagrees with a run */
export function assertLeadersPagesHonest(book: Pages & RunSource): void {
  for (const box of listBoxes(book)) checkBox(box, book);
}

/** Checks an edition's own boxes. These are warnings, because the handbook can add a metric or change a result. */
export const listLeadersProblems = (pages: readonly Chapter[], source: RunSource): readonly ContentError[] =>
  pages
    .flatMap(({ blocks, isEditionPage }) => blocks.filter(({ override }) => isEditionPage ?? override !== undefined))
    .flatMap((block) => (block.kind === "lens" ? (findContentError(() => checkBox(block, source)) ?? []) : []));

/** Returns the runs that aren't in any claim's evidence. */
export function listExtraRuns(book: Pages & RunSource): readonly PlannedRun[] {
  const specs = listBoxes(book).flatMap(({ comparison, decision }): readonly RunSpec[] => [
    ...(comparison?.runs ?? []),
    ...(decision === undefined
      ? []
      : [...decision.simulated, ...listAgreementRuns(decision).map(({ reading }) => reading)]),
  ]);
  const runs = specs.map((spec) => planRun(spec, book)).filter(({ proved }) => proved === undefined);
  return [...new Map(runs.map((run) => [run.key, run])).values()].toSorted((a, b) => (a.key < b.key ? -1 : 1));
}
