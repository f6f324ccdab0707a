import { formatJunitXml } from "@fieldbook/kernel/printable";
import { describeQuickRun } from "./left-out.ts";
import { describeBroadKeys, formatFinding, listSkips } from "./report.ts";
import type { Report } from "./report.ts";

type TestCase = readonly [name: string, element?: "failure" | "error" | "skipped", text?: string];

const elements = { failed: "failure", review: "error", accepted: "skipped" } as const;

/** Formats one test case for each finding, missing verdict, and skipped case, and for each request that passed. */
export function formatJunit(report: Report): string {
  const { coverage, unknown } = report;
  const findings = report.findings.flatMap((finding) => [finding, ...finding.related]);
  const routes = new Set(findings.map(({ route }) => route));
  const cases: TestCase[] = [
    ...findings.map((finding): TestCase => [finding.key, elements[finding.status], formatFinding(finding, true)]),
    ...coverage.flatMap(({ route, unknown: reasons }): TestCase[] => {
      if (reasons.length > 0) return [[route, "error", `No verdict: ${reasons.join("\n")}`]];
      return routes.has(route) ? [] : [[route]];
    }),
    ...listSkips(report).map((note): TestCase => [note.split(": ", 1)[0]!, "skipped", note]),
    ...describeQuickRun(report).map((note): TestCase => ["--quick", "skipped", note]),
    ...describeBroadKeys(report).map((text): TestCase => ["accepted keys", "error", text]),
    ...unknown.map((reason): TestCase => ["setup", "error", `No verdict: ${reason}`]),
  ];
  const count = (wanted: string): number => cases.filter(([, element]) => element === wanted).length;
  const totals = { tests: cases.length, failures: count("failure"), errors: count("error"), skipped: count("skipped") };
  return formatJunitXml({
    attributes: { name: "fieldbook probe", ...totals },
    cases: cases.map(([name, element, text = ""]) => ({
      classname: "probe",
      name,
      result: element && { element, attributes: { message: text.split("\n")[0]! }, text },
    })),
  });
}
