import { expect, it } from "vitest";
import { buildReport, formatText } from "../report/report.ts";
import { addUnreadDeclarations, listOffers } from "../report/settle.ts";
import type { Finding } from "../types.ts";
import { formatBestEffort } from "./declarations.ts";
import { parseRequests } from "./requests-file.ts";

const parse = (text: string) => parseRequests(text, "a.http");
const report = (text: string) =>
  buildReport(addUnreadDeclarations({ findings: [], coverage: [], notes: [], unknown: [] }, parse(text)), [], []);

it.each(["\n", "\r\n"])("applies declarations to the next request only, with %j", (newline) => {
  const lines = [
    "# @unique $.a",
    "// @unique $.b[0], $.c  # Why.",
    "#@once",
    "# @best-effort a.example smtp",
    "# @strict",
  ];
  const [first, second] = parse([...lines, "POST /a", "###", "POST /b"].join(newline));
  const declared = {
    unique: ["$.a", "$.b[0]", "$.c"],
    isOnce: true,
    bestEffort: ["a.example", "smtp"],
    isStrict: true,
  };
  expect(first).toMatchObject({ ...declared, location: "a.http:6" });
  for (const key of [...Object.keys(declared), "unread"]) expect(second).not.toHaveProperty(key);
  expect(first!.labels).toEqual(parse("POST /a")[0]!.labels);
});

it.each([
  ...["@uniqe $.a", "@Unique $.a", "@unique", "@unique a", "unique $.a", "@unique $.a[*]", "@unique $[?(@.a)]"].map(
    (comment) => `# ${comment}\nPOST /a`,
  ),
  ...["@onec", "@ once", "@once a day", "@best_effort a", "@best effort a", "@best-effort for now", "@idempotant"].map(
    (comment) => `# ${comment}\nPOST /a`,
  ),
  "### @once\nPOST /a",
  "POST /a\n# @once",
  "POST /a\n\n{}\n# @once\n###\nPOST /b",
  "curl localhost/a\n# @once",
  "# @setup\n# @once\nPOST /a\n###\nPOST /b",
])("still runs %j, but has no verdict", (text) => {
  expect(parse(text).filter((step) => step.isOnce ?? step.unique ?? step.bestEffort)).toEqual([]);
  expect(formatText(report(text), false)).toMatch(/a\.http:\d: ".*" has no effect.*\n\? No verdict/);
});

it.each(["@note", "@name once", "@no-redirect", "@idempotent on purpose", "once", "unique emails"])(
  "leaves # %s alone",
  (comment) => {
    expect(report(`# ${comment}\nPOST /a`).verdict).toBe("passed");
  },
);

it.each([
  ["", "review"],
  ["# @strict", "failed"],
])("reports a finding for review under %j as %s", (line, status) => {
  const alarm = { check: "lost", summary: "loses a note", needsReview: true } as const;
  const finding: Finding = {
    ...alarm,
    ...listOffers(parse(`${line}\nPOST /a`)[0]!, { ...alarm, detail: "(notes)" }),
    key: "lost POST /a (notes)",
    route: "POST /a",
    formerKeys: [],
    states: [],
    diagram: "",
    causes: [{ case: "1.1", when: "the process is killed" }],
  };
  const { findings } = buildReport({ findings: [finding], coverage: [], notes: [], unknown: [] }, [], []);
  expect(findings).toMatchObject([{ status }]);
});

it("reads the best-effort line that a finding offers", () => {
  const names = ["mailer", "analytics", "redis:cache", "a.example"];
  expect(parse(`${formatBestEffort(names)}\nPOST /a`)[0]!.bestEffort).toEqual(names);
});
