import { expect, it } from "vitest";
import { parseSources } from "../assemble/sources.ts";
import { countDaysBetween } from "../date.ts";
import { assemble, editBase, pin, useEdition, writeEdition } from "../editions/edition.fixture.ts";
import { renderSourceList } from "../render/render-sources.ts";
import { parseFixture } from "../small-book.fixture.ts";
import { criteria } from "./criteria.ts";
import { scheduleCheck } from "./source-schedule.ts";

useEdition();

const toYaml = (fields: string, key = "a"): string =>
  `${key}: { type: book, author: [{ literal: A }], title: T, publisher: P, issued: { date-parts: [[1978]] },
    URL: "https://example.org/", topic: time, level: research, ${fields} }\n`;
const parse = (fields: string) => parseSources(toYaml(fields), "sources.yaml").get("a")!;

it("only stops checking a source that was checked and is declared fixed", () => {
  expect(scheduleCheck(parse("checked: 2026-12-22, canChange: false"), undefined)).toBeUndefined();
  expect(scheduleCheck(parse("checked: 2026-12-22"), undefined)).toEqual({ since: "2026-12-22", due: "2028-01-26" });
  expect(scheduleCheck(parse("canChange: false"), "2026-01-05")?.since).toBe("2026-01-05");
  expect(scheduleCheck(parse(""), undefined)?.since).toBe("1978-01-01");
});

it.each([
  ["checked: 2026-12-22, canChange: true", 180, 400],
  ["added: 2026-12-22, canChange: false", 30, 180],
])("spreads out a batch with %s", (fields, min, max) => {
  const source = parse(fields);
  const days = Array.from({ length: 2000 }, (_, index) =>
    countDaysBetween("2026-12-22", scheduleCheck({ ...source, key: `s-${index}` }, "2020-01-01")!.due),
  );
  expect([Math.min(...days), Math.max(...days), new Set(days).size]).toEqual([min, max, max - min + 1]);
});

it.each([
  ["checked: 2026-12-22, canChange: true", "2028-01-26", 0],
  ["checked: 2026-12-22, canChange: true", "2028-01-27", 1],
  ["checked: 2026-12-22", "2028-01-27", 1],
  ["checked: 2026-12-22, canChange: false", "2099-01-01", 0],
  ["canChange: false", "2026-12-22", 1],
])("a ring's requirement for %s on %s finds %i problems", (fields, today, count) => {
  const none = new Map<string, never>();
  const context = {
    today,
    proofs: none,
    claims: none,
    refuted: none,
    disputed: new Set<string>(),
    placeOfSource: () => ({ path: "", line: 1 }),
  };
  expect(criteria["sources-checked"].find({ ...parseFixture(), sources: [parse(fields)] }, context)).toHaveLength(
    count,
  );
});

it.each([
  ["", "</a>. P"],
  ["read: part", "</a> (partially read). P"],
  ["read: part, readNote: <b> only", "</a> (&#x3C;b> only). P"],
  ["checked: 2026-12-22, canChange: true", "it may have changed since"],
])("shows readers {%s}", (fields, html) => {
  expect(renderSourceList([parse(fields)], () => "")).toContain(html);
});

it.each(["read: most", "canChange: no", "added: 2026-02-30"])("rejects %s with its location", (fields) => {
  expect(() => parse(fields)).toThrow(/sources\.yaml:2: .*expected/);
});

it.each([
  [" (opening only)", "readNote: opening only"],
  [", partially read", "read: part"],
])("keeps a pin from when a title ended in '%s', until the source changes", (suffix, field) => {
  const title = "The Calculus of Service Availability";
  editBase("sources.yaml", title, title + suffix);
  writeEdition("sources: [{ replace: treynor-2017, why: Ours. }]", { "sources.yaml": toYaml("", "treynor-2017") });
  pin();
  editBase("sources.yaml", title + suffix, `${title}\n  ${field}`);
  expect(assemble().overrides).toMatchObject([{ state: "fits" }]);
  editBase("sources.yaml", title, "Another");
  expect(assemble().overrides).toMatchObject([{ state: "base changed" }]);
});
