/** Reads the test that a runbook declares with `testedBy`, and decides whether its recorded pass still counts. */
import { isDeepStrictEqual } from "node:util";
import { ContentError } from "../content-error.ts";
import { readRunbookPage } from "../extract/runbook-page.ts";
import { isQueryBlock } from "../extract/runbook-steps.ts";
import type { RunbookStep } from "../extract/runbook-steps.ts";
import { splitPage } from "../pages/page-front-matter.ts";
import { PageSource } from "../pages/page-source.ts";
import type { IncidentFinder, TestIncident } from "./find-incident.ts";
import { parsePass, passVersion } from "./pass-record.ts";
import type { StoredPass } from "./pass-record.ts";
import { computeTestDigest } from "./test-digest.ts";

interface TestedPage {
  /** The runbook's path in its edition, such as "pages/runbooks/unlock.md". */
  readonly file: string;
  /** The problems with `testedBy` and `passed`. */
  readonly problems: readonly ContentError[];
}

/** A test that can't run, because of its first problem. */
interface InvalidTest extends TestedPage {
  readonly state: "invalid";
}

interface TestStep {
  readonly line: number;
  /** Whether a person has to run it, so that every test skips it. */
  readonly isManual: boolean;
}

export interface ValidTest extends TestedPage {
  /**
   * With "changed," the recorded pass was for other steps or another version of the incident. With "older rules," an
   * earlier release recorded it, and its rules let more through.
   */
  readonly state: "not passed" | "changed" | "older rules" | "passed";
  readonly incident: TestIncident;
  readonly digest: string;
  readonly steps: readonly TestStep[];
  /** What the `passed:` line claims, which only counts in the state "passed." */
  readonly pass: StoredPass | undefined;
}

export type RunbookTest = InvalidTest | ValidTest;

/** Whether a block is a step that a test skips, because it's marked `manual` or is a query for another tool. */
export const isSkippedStep = (block: RunbookStep): boolean => block.mark === "manual" || isQueryBlock(block);

function listSteps(blocks: readonly RunbookStep[], { isMarkdown }: TestIncident): readonly TestStep[] {
  // A postmortem can hold both the fault and its fix.
  const ownBlocks = blocks.filter(({ isFault }) => isFault !== true || !isMarkdown);
  return ownBlocks
    .filter((block) => block.kind === "step" || block.kind === "other" || isSkippedStep(block))
    .map((block) => ({ line: block.line, isManual: isSkippedStep(block) }));
}

/** Anything that looks like front matter, even if it's TOML or comes after a license comment. */
const frontMatterPattern = /^(?:\s|<!--(?:(?!-->)[^])*-->)*(---|\+\+\+)[ \t]*[\r\n][^]*?[\r\n]\1/;

/** Also matches the key when it's misspelled, nested, or in TOML. */
const keyPattern = /^[\s{"']*tested[-_ ]?by["']?\s*[:=]\s*["']?([^"'#,}]*)/i;

/** Lists the lines that may be meant to set `testedBy`. */
function listKeyLines(text: string): readonly { readonly line: number; readonly value: string }[] {
  const [block = ""] = frontMatterPattern.exec(text) ?? [];
  return block.split(/\r\n?|\n/).flatMap((content, index) => {
    const value = keyPattern.exec(content)?.[1];
    return value === undefined ? [] : [{ line: index + 1, value: value.trim() }];
  });
}

type TestFacts = Pick<ValidTest, "digest" | "steps" | "incident">;

/** Returns the reason that no run can have written a `passed:` line, if there is one. */
function findPassProblem(pass: StoredPass | undefined, { digest, steps, incident }: TestFacts): string | undefined {
  if (pass === undefined) return "isn't valid";
  const today = new Date().toISOString().slice(0, 10);
  if (pass.on > today) return `is dated ${pass.on}, which is in the future (today is ${today} in UTC)`;
  if (pass.version > passVersion) return "is from a newer version of Fieldbook";
  if (pass.version < passVersion || pass.of !== digest) return undefined;
  // The list has to have every manual step, and only real steps, each once and in order.
  const skipped = steps.flatMap(({ isManual }, index) =>
    isManual || pass.skipped.includes(index + 1) ? index + 1 : [],
  );
  return isDeepStrictEqual(pass.skipped, skipped) && pass.restored <= incident.variations ? undefined : "isn't valid";
}

/** Returns `undefined` if the page doesn't ask for a test. This never runs a block. */
export function readRunbookTest(incidents: IncidentFinder, file: string, text: string): RunbookTest | undefined {
  if (!/tested[-_ ]?by/i.test(text)) return undefined;
  const path = incidents.dir.resolvePath(file);
  const { test } = splitPage(text, new PageSource(file, path, []));
  const keyLines = listKeyLines(text);
  const toInvalid = (problem: ContentError): InvalidTest => ({ file, state: "invalid", problems: [problem] });
  if (test === undefined) {
    // Ignoring a mistake would leave a runbook untested, but "tested_by: Ada" is another tool's key.
    const { line } = keyLines.find(({ value }) => incidents.has(value)) ?? {};
    if (line === undefined) return undefined;
    const hint = 'Write "testedBy: INCIDENT", without indenting it, in front matter that starts with --- on line 1.';
    return toInvalid(
      new ContentError({ path, line }, "This isn't read as testedBy, so the runbook isn't tested.", hint),
    );
  }
  const location = { path, line: keyLines[0]?.line ?? 1 };
  let incident: TestIncident;
  let blocks: readonly RunbookStep[];
  try {
    incident = incidents.find(test.testedBy, location);
    ({ blocks } = readRunbookPage(text, path));
  } catch (error) {
    if (error instanceof ContentError) return toInvalid(error);
    throw error;
  }
  const digest = computeTestDigest(blocks, incident.fingerprint);
  const facts = { incident, digest, steps: listSteps(blocks, incident) };
  const pass = parsePass(test.passed);
  const problem = test.passed === undefined ? undefined : findPassProblem(pass, facts);
  const hint = "Remove it, or run: fieldbook edition test --record";
  const problems =
    problem === undefined ? [] : [new ContentError(location, `The passed line ${problem}, so it's ignored.`, hint)];
  if (pass === undefined || problem !== undefined) return { file, problems, state: "not passed", pass, ...facts };
  if (pass.version < passVersion) return { file, problems, state: "older rules", pass, ...facts };
  return { file, problems, state: pass.of === digest ? "passed" : "changed", pass, ...facts };
}
