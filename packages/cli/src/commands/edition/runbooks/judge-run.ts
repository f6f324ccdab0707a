/** Turns the JSON of `fieldbook rehearse --runbook` into a runbook's verdict, and the record of its pass. */
import type { PassRecord, ValidTest } from "@fieldbook/content/runbook-tests";
import { pluralize } from "@fieldbook/kernel/internal";
import type { ToolVerdict } from "@fieldbook/kernel/verdict";
import * as v from "valibot";
import type { RunResult } from "./run-runbook.ts";

export interface Judgment {
  readonly verdict: ToolVerdict;
  readonly message: string;
  /** Set if it passed. */
  readonly pass?: PassRecord;
}

const stepSchema = v.object({
  line: v.number(),
  output: v.optional(v.string()),
  excused: v.optional(v.string()),
});

/** An incident's scripts ran in the container that a result comes from, so its shape is checked. */
const reportSchema = v.object({
  verdict: v.picklist(["passed", "failed", "unknown"]),
  runs: v.array(
    v.object({ verdict: v.string(), outcome: v.string(), versions: v.array(v.string()), steps: v.array(stepSchema) }),
  ),
  reason: v.optional(v.string(), ""),
});

type Report = v.InferOutput<typeof reportSchema>;

/** A step counts if it ran in any variation, unless `may-fail` excused commands that couldn't run. */
const hasRun = (line: number, { runs }: Report): boolean =>
  runs.some(({ steps }) => {
    // HTML can have several blocks on one line, and then they all have to run.
    const results = steps.filter((step) => step.line === line);
    return results.length > 0 && results.every(({ output, excused }) => output !== undefined && excused === undefined);
  });

function describeProblems({ verdict, runs, reason }: Report): string {
  const count = runs.filter((run) => run.verdict === verdict).length;
  const scope = runs.length > 1 && count > 0 ? ` in ${count} of ${runs.length} variations` : "";
  return `${verdict === "failed" ? "Failed" : "No verdict"}${scope}. ${reason}`.trim();
}

/** @param today YYYY-MM-DD */
export function judgeRun({ digest, steps }: ValidTest, { json, error }: RunResult, today: string): Judgment {
  if (error !== undefined) return { verdict: "unknown", message: `No verdict. ${error}` };
  const { success, output: report } = v.safeParse(reportSchema, json);
  if (!success) return { verdict: "unknown", message: "No verdict. The rehearsal's result isn't valid." };
  const { verdict, runs } = report;
  if (verdict !== "passed") return { verdict, message: describeProblems(report) };
  const pass = {
    on: today,
    skipped: steps.flatMap(({ line, isManual }, index) => (isManual || !hasRun(line, report) ? index + 1 : [])),
    restored: runs.filter(({ outcome }) => outcome === "restored").length,
    with: [...new Set(runs.flatMap(({ versions }) => versions))].join(", ") || undefined,
    of: digest,
  };
  const variations = runs.length > 1 ? ` Restored service in ${pass.restored} of ${runs.length} variations.` : "";
  const ran = steps.length - pass.skipped.length;
  return { verdict, message: `Passed. ${ran} of ${pluralize(steps.length, "step")} run.${variations}`, pass };
}

/** Fails a pass whose page claims more than this run did. Anyone can type that line, and only a run can check it. */
export function checkClaim({ digest, pass: claimed }: ValidTest, judgment: Judgment): Judgment {
  const { pass } = judgment;
  if (claimed?.of !== digest || pass === undefined) return judgment;
  const hidesStep = pass.skipped.some((step) => !claimed.skipped.includes(step));
  if (!hidesStep && claimed.restored <= pass.restored && claimed.on <= pass.on) return judgment;
  return { verdict: "failed", message: "Failed. It works, but its passed line claims more than this run did.", pass };
}
