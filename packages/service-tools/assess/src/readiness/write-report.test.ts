import { expect, it } from "vitest";
import type { ItemResult } from "./item-result.ts";
import { items } from "./operate.fixture.ts";
import { formatOscal } from "./write-oscal.ts";
import type { Report } from "./write-report.ts";
import { formatExplanation, formatMarkdownReport, formatTextReport } from "./write-report.ts";

const now = Date.UTC(2026, 11, 22);
const finding = (index: number, result: ItemResult["result"], message: string): ItemResult => ({
  item: items[index]!,
  result,
  message,
  place: { path: "records.jsonl", line: 4 },
  until: undefined,
  collected: now,
  generated: false,
});
const shop = {
  service: "shop",
  owner: "web",
  findings: [finding(0, "passed", "web owns it"), finding(1, "failed", "a | b <img> [x](y) `z`")],
};
const report: Report = {
  declaration: { title: "Ours", handbook: "https://handbook.example" },
  now,
  soonDays: 30,
  services: [shop],
  unlisted: [],
};

it("escapes user text in Markdown and links to the chapter", () => {
  const markdown = formatMarkdownReport(report);
  expect(markdown).toContain(String.raw`| A \| b &lt;img\> \[x\](y) \`z\` |`);
  expect(markdown).toContain("(https://handbook.example/operate/ducks/#for-manager)");
});

it("lists shared unknowns once if there are many services", () => {
  const unknown = [finding(0, "unknown", "no evidence"), finding(1, "unknown", "no evidence")];
  const services = [shop, { service: "pay", owner: undefined, findings: unknown }];
  expect(formatTextReport({ ...report, services })).toContain("? unknown    one-owner, backup-restored\n");
  expect(formatTextReport({ ...report, services: services.slice(1) })).toContain("no evidence; needs: The log");
});

it("puts missing owners first, then failures, and groups services with the same gaps", () => {
  const gaps = [finding(0, "unknown", "no file names an owner"), finding(1, "unknown", "no evidence")];
  const services = ["a", "b", "c"].map((service) => ({ service, owner: undefined, findings: gaps }));
  const text = formatTextReport({ ...report, services });
  expect(text).toContain("Unknown: 6 of 6 results still need");
  expect(text).toMatch(/Do these first\n {2}1\. .*: all services\n {2}2\. /);
  expect(text).toContain(
    "\na, b, c (each): 2 unknown\n\nUnknown for all services\n  ? unknown    one-owner, backup-restored\n",
  );
  const markdown = formatMarkdownReport({ ...report, services });
  expect(markdown).toContain("### a, b, c\n\nEach: 2 unknown\n\n### Unknown for all services\n");
  expect(markdown.match(/^\| unknown /gm)).toHaveLength(2);
  expect(formatTextReport({ ...report, services: [shop, ...services] })).toMatch(/ 2\. .*: all services\n/);
});

it("only suggests a record if a sign-off would count", () => {
  const byFile = { ...finding(2, "failed", "no alert rule names this service"), collected: undefined };
  const explain = (itemResult: ItemResult): string =>
    formatExplanation({ ...report, services: [{ service: "pay", owner: undefined, findings: [itemResult] }] });
  expect(explain(byFile)).not.toMatch(/record /);
  expect(explain(finding(2, "failed", "the page wasn't acknowledged"))).toMatch(
    / {4}record {4}\{.*\n\nCopy a "record"/,
  );
});

it("writes OSCAL with valid references, in which only passed items are satisfied", () => {
  interface Oscal {
    readonly "assessment-results": {
      readonly results: readonly {
        readonly "local-definitions": { readonly components: readonly { readonly uuid: string }[] };
        readonly observations: readonly { uuid: string; subjects: readonly { "subject-uuid": string }[] }[];
        readonly findings: readonly {
          readonly target: { readonly status: { readonly state: string } };
          readonly "related-observations": readonly { readonly "observation-uuid": string }[];
        }[];
      }[];
    };
  }
  const [result] = (JSON.parse(formatOscal(report)) as Oscal)["assessment-results"].results;
  const { observations, findings } = result!;
  expect(findings.map(({ target }) => target.status.state)).toEqual(["satisfied", "not-satisfied"]);
  const cited = findings.map((item) => item["related-observations"][0]!["observation-uuid"]);
  expect(cited).toEqual(observations.map(({ uuid }) => uuid));
  const subjects = observations.map(({ subjects: [subject] }) => subject!["subject-uuid"]);
  expect(new Set(subjects)).toEqual(new Set(result!["local-definitions"].components.map(({ uuid }) => uuid)));
});
