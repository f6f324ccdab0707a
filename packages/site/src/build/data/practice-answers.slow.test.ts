import type { Chapter, ClaimBlock } from "@fieldbook/content";
import type { Question, QuestionResult } from "@fieldbook/content/browser";
import { afterAll, describe, expect, it } from "vitest";
import { buildClaimData, getPropertyName } from "../../features/claim/claim-data.ts";
import { matchesSide } from "../../features/claim/comparison.ts";
import { parseRunLink } from "../../features/claim/run-link.ts";
import { getTraceDigests, isCurrent, readRuns, simulate, writeRuns } from "./practice-runs.fixture.ts";
import type { RunRequest, RunResults, StoredRun } from "./practice-runs.fixture.ts";
import { book } from "./site-book.fixture.ts";

const listQuestions = ({ blocks }: Chapter): Question[] =>
  blocks.flatMap((block) => (block.kind === "quote" && block.content.type === "question" ? block.content : []));

function listResults(node: Question["children"][number]): QuestionResult[] {
  if (node.type === "questionResult") return [node];
  return "children" in node ? node.children.flatMap((child) => listResults(child)) : [];
}

/** Far from the seeds that figures and evidence use. */
const freshSeed = 1_000_001;
const minFreshRuns = 8;

/** Unlike "0%", these claim that it never happened, so a result that only rounds to zero doesn't match them. */
const wordsForZero = new Set(["no", "none"]);

const isUpdating = process.env["UPDATE_PRACTICE_RUNS"] === "true";
const storedRuns = new Map(
  (isUpdating ? [] : readRuns()).filter((run) => isCurrent(run)).map((run) => [JSON.stringify(run.request), run]),
);

/** An answer often quotes several metrics from the same runs. */
const simulated = new Map<string, RunResults>();

/** Returns a stored result, or else simulates it. */
function getResult(request: RunRequest, name: string): number | undefined {
  const key = JSON.stringify(request);
  const run: StoredRun = storedRuns.get(key) ?? { request, traces: getTraceDigests(request.claim), results: {} };
  storedRuns.set(key, run);
  if (run.results[name] === undefined && !simulated.has(key)) simulated.set(key, simulate(request));
  return (run.results[name] ??= simulated.get(key)![name]);
}

afterAll(() => {
  if (isUpdating) writeRuns([...storedRuns.values()]);
});

/** Returns the number that the figure shows when a reader follows the result's link, and its mean on other seeds. */
function measure({ claim: id, view }: ClaimBlock, { of, side, parameters }: QuestionResult) {
  const claim = book.claims.get(id)!;
  const data = buildClaimData(claim, book.evidence.get(id), view);
  const query = new URLSearchParams({ claim: id, side, ...parameters });
  const { values, problems } = parseRunLink(`http://localhost/?${query.toString()}`, data)!;
  expect(problems).toEqual([]);
  const property = getPropertyName(data);
  const run = (firstSeed: number, runs: number): number | undefined =>
    getResult({ claim: id, values, firstSeed, runs, property }, of);
  const stored = matchesSide(data, side, values) ? data.results![side === "claim" ? 0 : 1] : undefined;
  const storedValue = of === "violations" ? stored?.violations : stored?.means[of];
  const shown = stored ? storedValue : run(1, data.seeds);
  const freshRuns = Math.max(minFreshRuns, data.seeds);
  const scale = of === "violations" ? (stored?.runs ?? data.seeds) / freshRuns : 1;
  return { shown, fresh: scale * run(freshSeed, freshRuns)! };
}

describe.each(book.parts.flatMap(({ chapters }) => chapters))("$path", (chapter) => {
  const questions = listQuestions(chapter);

  it("has at least two questions", () => {
    expect(questions.length).toBeGreaterThanOrEqual(2);
  });

  it.each(questions.filter(({ claim }) => claim !== undefined))(
    "quotes numbers that match $claim, and are typical of other seeds",
    { timeout: 360_000 },
    (question) => {
      const figure = chapter.blocks.find(
        (block): block is ClaimBlock => block.kind === "claim" && block.claim === question.claim,
      );
      expect(figure, `${question.claim} must be on the page`).toBeDefined();
      for (const result of listResults(question)) {
        const text = result.children.map((child) => ("value" in child ? child.value : "")).join("");
        const isNone = wordsForZero.has(text);
        const [quoted, fraction = ""] = /^\d+(?:\.(\d+))?/.exec(isNone ? "0" : text.replaceAll(",", "")) ?? [text];
        const location = `${chapter.path}:${result.position?.start.line}: ${text}`;
        const { shown, fresh } = measure(figure!, result);
        expect.soft(quoted, location).toBe(shown?.toFixed(fraction.length));
        if (isNone) expect.soft({ shown, fresh }, location).toEqual({ shown: 0, fresh: 0 });
        const tolerance = 0.2 * Number(quoted) + 10 ** -fraction.length;
        expect
          .soft(Math.abs(fresh - Number(quoted)), `${location}, but ${fresh} on other seeds`)
          .toBeLessThanOrEqual(tolerance);
      }
    },
  );
});
