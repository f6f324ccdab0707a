import { parseIncidentFile } from "@fieldbook/content/incident-file";
import { expect, it } from "vitest";
import { formatRun, formatRunbookHelp, formatSummary } from "./format.ts";
import { gradeCheck } from "../grade/grade.ts";
import { blockedTable } from "../incidents/stock/blocked-table.ts";
import type { StepResult } from "../grade/runbook/follow-runbook.ts";
import type { RunbookRun } from "../grade/runbook/run-runbook.ts";
import { explainNoVerdict } from "./no-verdict.ts";
import { explainSkippedSteps } from "./skipped-steps.ts";

const buildRun = (...steps: readonly Partial<StepResult>[]): RunbookRun => ({
  complication: "waiting",
  seed: 0,
  reveal: "It was waiting.",
  outcome: "unfixed",
  verdict: "failed",
  checks: [gradeCheck(blockedTable, { name: "service", ok: false, saw: "down", consequence: "No orders." }, false)],
  steps: steps.map((step, index) => ({ title: "Unblock", line: index + 1, typed: [], ...step })),
  versions: [],
  seconds: 0,
  changes: [],
  timeline: { start: 0, bucketSeconds: 1, buckets: [], failedRequests: 0, commands: [] },
});

it("leads with the steps' errors, and suggests no step", () => {
  const run = buildRun({ output: "paused" }, { output: "who is pg1?", hasLastCommandFailed: true });
  expect(formatRun(run, false)).toBe(`✕ waiting (--seed 0): finished without fixing it
    Unblock (line 2)
      | who is pg1?
      Its last command failed.
    ✕ service: down
      No orders.
    The scenario: It was waiting.`);
});

it("finds an error that had no exit code in long output, and stays short", () => {
  const rows = "row\n".repeat(500);
  const report = formatRun(buildRun({ output: `${rows}ERROR: no table\n${rows}${"x".repeat(9000)}` }), false);
  expect(report).toContain("996 more lines with --verbose\n      | ERROR: no table");
  expect(report.length).toBeLessThan(1000);
});

it("shows the end of each step's output if there's no sign of an error", () => {
  expect(formatRun(buildRun({ output: "(0 rows)" }, { output: "done" }), false)).toMatch(/\(0 rows\).*done/su);
});

it("lists the ignored unit settings, even if the run passed", () => {
  const unitWarnings = ["web: web.service:3: the rehearsal ignores MemoryMax="];
  const run = { ...buildRun(), outcome: "restored", verdict: "passed", checks: [], unitWarnings } as const;
  expect(formatRun(run, false)).toContain(`exactly as written:\n      - ${unitWarnings[0]}`);
});

it("leaves out the errors of a run that passed", () => {
  const run = { ...buildRun({ output: "error" }), outcome: "restored", verdict: "passed", checks: [] } as const;
  expect(formatRun(run, false)).toBe("✓ waiting (--seed 0): restored service");
});

it("gives a runbook's author the names of the hosts, jobs, and settings", () => {
  expect(formatRunbookHelp(blockedTable, [])).toMatch(/db1.*migrate\.timer.*migrator.*PRIMARY.*pause_jobs/su);
});

it("shows the output of the step that stopped the run, even if only another step has an error", () => {
  const stop = { title: "Unblock", line: 2, reason: "it hung" };
  const run = { ...buildRun({ output: "error" }, { output: "3 waiting" }), stop };
  expect(formatRun(run, false)).toContain("| 3 waiting");
});

it("names each failed or untested step once, on one line, with its fix", () => {
  const second = { title: "", untested: "b wasn't found", fix: "Mark it." };
  const runs = [buildRun({}, second, {}), buildRun({ failed: "a exited with 1", fix: "Mark it." }, second)];
  expect(explainNoVerdict(runs)).toBe(
    `"Unblock" (line 1) failed, because a exited with 1. The step on line 2 is untested, because b wasn't found. Mark it.`,
  );
});

const readFile = (sections: string) =>
  parseIncidentFile(`## Alert\nDown.\n~~~sh fault\nx\n~~~\n${sections}`, "ours.md");

it("keeps the lists and links in a file's scenario", () => {
  const file = readFile("## Root cause\nSee [it](https://t.example/1).\n\n- One\n- Two");
  expect(formatRun(buildRun(), false, 80, file)).toContain(
    "    The scenario: See it (https://t.example/1).\n\n    - One\n    - Two",
  );
});

it("doesn't mention seeds or complications for an incident from a file", () => {
  expect(formatRun(buildRun(), false, 80, "ours.md")).toMatch(/^✕ ours\.md: finished without fixing it\n/u);
  expect(formatSummary([], [buildRun()], { isOnlyRun: true })).toMatch(
    /^Failed: the runbook finished without fixing it\.$/u,
  );
});

it("shows the changes of a run that passed", () => {
  const run = { ...buildRun(), outcome: "restored", verdict: "passed", checks: [], changes: ["x was added"] } as const;
  expect(formatRun(run, false)).toMatch(/review them:\n +- x was added$/u);
});

it("names the variable that a step was skipped for, and the ones that we set, instead of blaming the runbook", () => {
  const run = { ...buildRun({ needs: ["BLOCKER"] }), variablesFromOutput: ["PID", "INDEX"] };
  expect(formatRun(run, false)).toMatch(/^✕ waiting \(--seed 0\): couldn't run in full without BLOCKER\n/u);
  expect(formatSummary([], [run])).toMatch(/^Failed: .* couldn't run in full without BLOCKER in 1\./u);
  expect(formatSummary([], [run, buildRun()])).toMatch(/^Failed: .*BLOCKER in 1, finished without fixing it in 1\./u);
  expect(formatSummary([], [{ ...run, outcome: "damaged" }])).toMatch(/^Failed: .* did damage in 1\./u);
  expect(explainSkippedSteps(blockedTable, [run])).toMatch(/need BLOCKER,.* PGHOST before.* PID and INDEX once/u);
  expect(explainSkippedSteps(blockedTable, [buildRun({})])).toBeUndefined();
});

it("gives the runbook's advice when a stop fails the run", () => {
  const stop = { title: "Unblock", line: 1, reason: "it printed no", advice: "Call the DBA." };
  expect(formatRun({ ...buildRun(), outcome: "stopped", stop }, false)).toContain("The runbook says: Call the DBA.");
});

it("says that data is missing if that's all that the runbook left unfixed", () => {
  const run = buildRun();
  const checks = run.checks.map((check) => ({ ...check, isUnrepaired: true as const }));
  expect(formatSummary([], [{ ...run, checks }], { isOnlyRun: true })).toBe("Failed: the runbook left data missing.");
});
