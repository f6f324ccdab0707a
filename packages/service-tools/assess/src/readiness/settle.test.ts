import fc from "fast-check";
import { expect, it } from "vitest";
import { checkServices } from "./check-services.ts";
import { readDeclaration } from "./declaration.ts";
import { readFacts } from "./facts.ts";
import type { Item } from "./item.ts";
import { handbook, items as chapterItems } from "./operate.fixture.ts";
import { readRecords } from "./records.ts";
import { healthy } from "./rendering/programs.fixture.ts";
import { decideReadiness, findSettlement } from "./settle.ts";
import { formatOscal } from "./write-oscal.ts";
import { formatExplanation, formatJsonReport, formatMarkdownReport, formatTextReport } from "./write-report.ts";

const now = Date.UTC(2026, 11, 22);
const items: readonly Item[] = [
  ...chapterItems,
  { id: "replicas", description: "Two.", evidence: "A file.", shownBy: "copies" },
];

function check(files: readonly string[], records: readonly string[], changes: readonly string[] = []) {
  const text = `title: Ours\nservices:\n  web:\nitems:${changes.length === 0 ? " []" : ""}\n${changes.join("\n")}`;
  const declaration = readDeclaration(text, "fieldbook.yaml", items, handbook);
  const read = files.map((file, index) => readFacts(file, `${index}.yaml`));
  const evidence = {
    facts: read.flatMap(({ facts }) => facts),
    coveredKinds: new Set(read.flatMap(({ coveredKinds }) => [...coveredKinds])),
    records: readRecords(records.join("\n"), "r.jsonl", {
      services: ["web"],
      items: items.map(({ id }) => id),
      today: now,
    }),
  };
  const services = checkServices(declaration, evidence, now);
  return { declaration, services, now, soonDays: 30, unlisted: [], verdict: decideReadiness(services) };
}

const signOff = (item: string, result = "passed"): string =>
  JSON.stringify({ service: "web", item, result, at: "2026-12-01", by: "Web" });
const alert = (expr: string): string =>
  `groups: [{ rules: [{ alert: A, expr: '${expr}', labels: { service: web } }] }]`;
const owner = (name: string): string =>
  `{ apiVersion: backstage.io/v1alpha1, kind: Component, metadata: { name: web }, spec: { owner: ${name} } }`;
const expiry = (expires: string): string => JSON.stringify({ service: "web", what: "domain", expires });

/** For each kind of file, a version that passes, one that fails, and any that leave an item unknown. */
const someFiles = fc.tuple(
  fc.constantFrom(
    healthy,
    healthy.replace("replicas: 2", "replicas: 1"),
    healthy.replace("replicas: 2", "replicas: $N"),
  ),
  fc.constantFrom(...["up == 0", "count(up) == 0", "rate(errors[5m]) / rate(requests[5m]) > 5"].map(alert)),
  fc.constantFrom(owner("a"), `${owner("a")}\n---\n${owner("b")}`),
);

it("settles each unknown item with any of its lines", () => {
  fc.assert(
    fc.property(
      someFiles.chain((all) => fc.subarray(all)),
      fc.constantFrom("record", "waiver", "drop"),
      (files, kind) => {
        const before = check(files, []);
        const lines = before.services[0]!.findings.flatMap((finding) => findSettlement(finding, "web", now) ?? []).map(
          (settlement) => settlement[kind] ?? settlement.waiver,
        );
        const after = kind === "drop" ? check(files, [], lines) : check(files, lines);
        expect(after.verdict).toBe(before.verdict === "failed" ? "failed" : "passed");
      },
    ),
    { seed: 1, numRuns: 80 },
  );
});

it("never turns a failure into a pass when files or records are deleted", () => {
  const someRecords = fc.tuple(
    fc.constantFrom(signOff("backup-restored"), signOff("backup-restored", "failed")),
    fc.constantFrom(expiry("2027-06-01"), expiry("2026-06-01")),
  );
  const signOffs = ["one-owner", "alerts-raised", "ends-watched", "replicas"].map((item) => signOff(item));
  fc.assert(
    fc.property(someFiles, someRecords, (files, records) => {
      fc.pre(check(files, [...records, ...signOffs]).verdict === "failed");
      for (const deleted of [...files, ...records]) {
        const keep = (text: string): boolean => text !== deleted;
        expect(check(files.filter(keep), [...records.filter(keep), ...signOffs]).verdict).not.toBe("passed");
      }
      expect(check([], signOffs).services[0]!.findings.map(({ result }) => result)).not.toContain("passed");
    }),
    { seed: 1, numRuns: 40 },
  );
});

it.each([
  [formatTextReport, "\nUnknown: 5 of 5"],
  [formatExplanation, "\nUnknown: 5 of 5"],
  [formatMarkdownReport, "\nUnknown: 5 of 5"],
  [formatJsonReport, '"verdict": "unknown"'],
  [formatOscal, '"value": "unknown"'],
])("prints the verdict and the lines that settle it: %o", (format, verdict) => {
  const text = format(check([], [])).replaceAll('\\"', '"');
  expect(text).toContain(verdict);
  expect(text).toContain('{"service":"web","item":"backup-restored","result":"passed","at":"2026-12-22"');
  expect(text).toContain('{"service":"web","item":"alerts-raised","waived":"your reason","until":"2027-03-22"');
  expect(text).toContain("- { drop: one-owner, why: your reason }");
});

it("says where a drop: line goes if it's pasted at the end of a draft", () => {
  const text = "title: Ours\nservices:\n  web:\nfiles:\n  - web.yaml\n  - { drop: one-owner, why: your reason }";
  expect(() => readDeclaration(text, "fieldbook.yaml", items, handbook)).toThrow(/:6: .*a line that says "items:"/);
});

it.each([
  ["expired", "failed"],
  ["failed", "failed"],
  ["unknown", "unknown"],
  ["waived", "passed"],
] as const)("gives a service with one %s item the verdict %s", (result, verdict) => {
  const [finding] = check([], []).services[0]!.findings;
  const findings = [result, "passed" as const].map((each) => ({ ...finding!, result: each }));
  expect(decideReadiness([{ findings }])).toBe(verdict);
});
