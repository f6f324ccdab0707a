import { expect, it } from "vitest";
import type { Check, Finding } from "../types.ts";
import { formatJunit } from "./junit.ts";
import { buildReport, formatText, parseAccepted } from "./report.ts";

const find = (key: string, rest: Partial<Finding> = {}): Finding => ({
  key,
  check: key.split(" ")[0] as Check,
  route: "GET /a",
  summary: "",
  states: [],
  diagram: "",
  causes: [{ case: "1.1", when: "<x>" }],
  needsReview: false,
  formerKeys: [],
  ...rest,
});

/** @param reasons For each request, the reasons that it has no verdict. */
function build(findings: Finding[], accepted = "", reasons: string[][] = [[]]) {
  const coverage = reasons.map((unknown) => ({ route: "GET /a", tables: [], rivals: [], tried: 1, total: 2, unknown }));
  return buildReport({ findings, coverage, unknown: [], notes: [] }, parseAccepted(accepted, "a.txt"), []);
}

it("fails only on new findings, and never passes with a case left out", () => {
  const hang = [find("hang GET /a")];
  const reports = [
    build(hang, "hang GET /b"),
    build(hang, "hang GET /a # Known."),
    build(hang, "hang GET /a", [["budget"]]),
  ];
  expect(reports.map(({ verdict }) => verdict)).toEqual(["failed", "passed", "unknown"]);
  expect(formatJunit(reports[0]!)).toMatch(/failures="1".*&lt;x&gt;/s);
  expect(formatJunit(reports[2]!)).toContain('failures="0" errors="1" skipped="1"');
  expect(() => parseAccepted("\nGET /a", "a.txt")).toThrow("a.txt:2");
});

it("labels an accepted finding when its case is rerun", () => {
  expect(formatText(build([find("hang GET /a")], "hang GET /a"), true)).toMatch(/^HANG .* \(accepted\)$/m);
});

it("has no verdict if only one of the requests lacks one", () => {
  const report = build([], "", [[], ["budget"]]);
  expect(report.verdict).toBe("unknown");
  // GitLab would drop a second case with the same name, and its error with it.
  expect(formatJunit(report)).toMatch(/name="GET \/a"><\/testcase>.*name="GET \/a \(2\)"><error/s);
});

it("has no verdict if there's something to review", () => {
  const report = build([find("partial GET /a (b)", { needsReview: true })]);
  expect(report.verdict).toBe("unknown");
  expect(formatJunit(report)).toContain('errors="1"');
  expect(formatText(report, false)).toContain("? No verdict: 0 new findings, 1 for review.");
  expect(formatText(build([]), false)).toContain("✓ Passed: 0 new findings.");
});

it("doesn't end on a bare pass if a case was skipped", () => {
  const report = { ...build([]), notes: ["Skipped for GET /a: the service didn't restart."] };
  expect(formatText(report, false)).toContain("! Passed, but some cases were skipped: 0 new findings.");
  expect(formatJunit(report)).toMatch(/skipped="1".*name="Skipped for GET \/a"><skipped.*restart/s);
});

it("accepts a finding by the key that an earlier release gave it", () => {
  const report = build(
    [find("lost GET /a (b, c)", { formerKeys: ["lost GET /a (b)"] })],
    "lost GET /a (b)\nlost GET /a (d)",
  );
  expect(report).toMatchObject({ verdict: "passed", unusedKeys: ["lost GET /a (d)"] });
});

it("accepts every part of a race by the widest key that 0.5.0 gave it, and by no narrower one", () => {
  const old = (tables: string): string => `race GET /a with itself (${tables})`;
  const findings = ["b", "b, c", "responses", "d"].map((tables) =>
    find(`race GET /a @a with itself (${tables})`, { formerKeys: [old(tables)] }),
  );
  const listFailed = (accepted: string) =>
    build(findings, accepted).findings.flatMap(({ status, formerKeys }) => (status === "failed" ? formerKeys : []));
  expect(listFailed(old("b"))).toEqual([old("b, c"), old("d")]);
  expect(listFailed(old("b, c"))).toEqual([old("d")]);
});

it("doesn't hide a failing race behind one for review", () => {
  const findings = [
    find("race GET /a with itself (responses)"),
    find("race GET /a with itself (b)", { needsReview: true }),
  ];
  expect(build(findings).verdict).toBe("failed");
});

it("doesn't call a key unused if its case may not have run", () => {
  expect(build([find("hang GET /a")], "hang GET /b", [["budget"]]).unusedKeys).toEqual([]);
});

it("prints each distinct end state once, however many cases come first", () => {
  const causes = ["failed", "failed", "failed", "failed", "processing", "processing"].map((status, index) => ({
    case: `1.${index}`,
    when: `fault ${index}`,
    states: [{ label: `With the fault (${500 + index})`, changes: [`+ jobs status=${status}`] }],
  }));
  const report = build([find("partial GET /a (jobs)", { causes, states: causes[0]!.states })]);
  expect(formatText(report, false).match(/status=\w+/g)).toEqual(["status=failed", "status=processing"]);
  expect(report.findings[0]!.causes.filter(({ states }) => states)).toEqual([causes[4]]);
});

it("names the case behind each end state of a related finding", () => {
  const states = [{ label: "With the fault (500)", changes: ["+ jobs status=processing"] }];
  const causes = [
    { case: "2.1", when: "it fails" },
    { case: "2.2", when: "it crashes", states },
  ];
  const report = build([find("partial GET /a (jobs)")]);
  const related = build([find("partial GET /b (jobs)", { causes })]).findings;
  expect(formatText({ ...report, findings: [{ ...report.findings[0]!, related }] }, false)).toMatch(
    /From the same call.*\n +Also when it crashes \(--case 2\.2\)\n.*\n.*status=processing/,
  );
});
