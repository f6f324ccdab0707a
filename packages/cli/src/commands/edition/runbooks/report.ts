/** The summary of `fieldbook edition test`, as text, JSON, and JUnit XML. */
import { pluralize } from "@fieldbook/kernel/internal";
import { formatJunitXml } from "@fieldbook/kernel/printable";
import type { JunitCase } from "@fieldbook/kernel/printable";
import { decideVerdict } from "@fieldbook/kernel/verdict";
import type { ToolVerdict } from "@fieldbook/kernel/verdict";

export interface RunbookResult {
  /** The runbook's path in the edition. */
  readonly file: string;
  /** Absent if `testedBy` doesn't name an incident. */
  readonly incident: string | undefined;
  readonly verdict: ToolVerdict;
  readonly message: string;
  readonly seconds: number;
  /** The line of front matter for this run, if the runbook worked. */
  readonly passedLine?: string | undefined;
  /** What became of the page's `passed:` line. It's "outdated" if `--record` would have to correct it. */
  readonly record: "written" | "removed" | "outdated" | "unchanged";
  /** The report that `fieldbook rehearse --runbook` prints. */
  readonly output: string;
}

const marks = { passed: "✓", failed: "✕", unknown: "?" } as const;

const headlines = { passed: "Passed", failed: "Failed", unknown: "No verdict" } as const;

export const getVerdict = (results: readonly RunbookResult[]): ToolVerdict =>
  decideVerdict(results.map(({ verdict }) => verdict));

const count = (results: readonly RunbookResult[], wanted: ToolVerdict): number =>
  results.filter(({ verdict }) => verdict === wanted).length;

function describeRecord({ record, passedLine }: RunbookResult): readonly string[] {
  if (record === "unchanged") return [];
  if (record !== "outdated") return [record === "written" ? "Recorded the pass." : "Removed its passed line."];
  if (passedLine === undefined) return ["The page still shows its last pass. To remove that, add --record."];
  return ["To show this pass on the page, add --record, or put this in its front matter:", passedLine];
}

function formatRow(result: RunbookResult): string {
  const { file, incident, verdict, message, seconds } = result;
  const title = incident === undefined ? file : `${file} against ${incident} (${Math.round(seconds)} s)`;
  const details = [...message.split("\n"), ...describeRecord(result)].map((line) => `    ${line}`);
  return [`${marks[verdict]} ${title}`, ...details].join("\n");
}

export function formatText(results: readonly RunbookResult[]): string {
  const totals = [
    `${count(results, "passed")} of ${pluralize(results.length, "runbook")} passed`,
    ...(count(results, "failed") > 0 ? [`${count(results, "failed")} failed`] : []),
    ...(count(results, "unknown") > 0 ? [`${count(results, "unknown")} had no verdict`] : []),
  ];
  return [...results.map(formatRow), "", `${headlines[getVerdict(results)]}: ${totals.join(", ")}.`].join("\n");
}

function toTestCase({ file, incident = "testedBy", verdict, message, output }: RunbookResult): JunitCase {
  const named = { classname: incident, name: file };
  if (verdict === "passed") return { ...named, output: output + message };
  const element = verdict === "failed" ? "failure" : "error";
  return { ...named, result: { element, attributes: { message }, text: output + message } };
}

export function formatJunit(results: readonly RunbookResult[]): string {
  const attributes = {
    name: "fieldbook edition test",
    tests: results.length,
    failures: count(results, "failed"),
    errors: count(results, "unknown"),
    time: results.reduce((sum, { seconds }) => sum + seconds, 0).toFixed(3),
  };
  return formatJunitXml({ root: attributes, attributes, cases: results.map(toTestCase) });
}
