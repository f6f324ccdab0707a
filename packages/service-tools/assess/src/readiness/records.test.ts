import { expect, it } from "vitest";
import { parseTimestamp, formatDate } from "../input/timestamp.ts";
import { readRecords } from "./records.ts";

const today = Date.UTC(2026, 11, 22, 12);
const known = { services: ["shop", "payments"], items: ["backup-restored"], today };
const read = (text: string, path = "records.jsonl") =>
  readRecords(text, path, known).map((record) => ({ ...record, location: undefined }));

const clean =
  '{"service":"shop","item":"backup-restored","result":"passed","at":"2026-12-03","by":"Storage","note":"14 minutes, 3 tables"}\n';

it.each([
  ["a different order, blank lines, and CRLF line endings", `\r\n${clean.replace("\n", "\r\n")}\r\n`],
  ["uppercase and spaces", clean.replace("shop", " Shop ").replace("passed", "Passed")],
  ["a different date format", clean.replace("2026-12-03", "3.12.2026")],
])("reads the same records from %s", (_, text) => {
  expect(read(text)).toEqual(read(clean));
});

it.each([",", ";", "\t"])("reads the same records from a table separated by %j", (separator) => {
  const rows = [
    ["Service", "Item", "Result", "At", "By", "Note"],
    ["shop", "backup-restored", "passed", "3 Dec 2026", "Storage", '"14 minutes, 3 tables"'],
    ["", "", "", "", "", ""],
  ];
  expect(read(rows.map((row) => row.join(separator)).join("\n"), "records.csv")).toEqual(read(clean));
});

it("accepts an empty file", () => {
  expect(read("")).toEqual([]);
  expect(read("\n", "records.csv")).toEqual([]);
});

it.each([
  ["2026-12-03T23:30:00-05:00", "2026-12-04"],
  ["2026/12/03 08:00", "2026-12-03"],
  ["2026-12-03T00:30+0100", "2026-12-02"],
  ["Dec 3, 2026", "2026-12-03"],
])("reads %s as a UTC time", (text, day) => {
  expect(formatDate(parseTimestamp(text)!)).toBe(day);
});

it.each(["03/12/2026", "2026-02-30", "yesterday", "2026-12-03T25:00", "3 Foo 2026"])("rejects %s as a date", (text) => {
  expect(parseTimestamp(text)).toBeUndefined();
});

it.each([
  [
    clean.replace("2026-12-03", "03/12/2026"),
    /records\.jsonl:2: .*an invalid or ambiguous date; write it as 2026-12-03/,
  ],
  [clean.replace("2026-12-03", "2027-12-03"), /:2: The record is dated in the future/],
  [clean.replace("shop", "shpo"), /:2: fieldbook\.yaml has no service "shpo"\. Did you mean "shop"\?/],
  [clean.replace('"by":"Storage",', ""), /:2: The record has no "by"/],
  [clean.replace("note", "notes"), /:2: This kind of record has no key "notes"/],
  ["service: shop", /:2: This line isn't valid JSON\. Use one record per line: \{/],
  [
    '{"service":"shop","item":"backup-restored","waived":"new store","at":"2026-12-03","until":"2026-11-03","by":"Storage"}',
    /:2: The waiver ends before it starts/,
  ],
])("reports the line and the fix: %s", (line, message) => {
  expect(() => read(clean + line)).toThrow(message);
});

it.each([
  ["restores.csv", "Day;Service;Result;Minutes;Tables;Host\n3.12.2026;shop;OK;14;3;db-2\n"],
  ["restores.jsonl", '{"day":"2026-12-03","service":"shop","result":"success","minutes":14,"tables":3,"bytes":900}\n'],
])("accepts a restore logged in %s as evidence without a sign-off", (path, text) => {
  expect(read(text, path)).toMatchObject([
    { item: "backup-was-restored", result: "passed", by: "restore log", note: "14 minutes, 3 tables" },
  ]);
  expect(read(text.replace(/OK|success/, "failed"), path)).toMatchObject([{ result: "failed" }]);
  // Restoring zero tables doesn't count.
  expect(
    read(
      text.replace(/3;db|3,"b/, (end) => end.replace("3", "0")),
      path,
    ),
  ).toMatchObject([{ result: "failed" }]);
});

it("reports a restore log line that has no valid result", () => {
  expect(() => read("day,service,result\n2026-12-03,shop,maybe\n", "restores.csv")).toThrow(
    /restores\.csv:2: "result" is invalid: expected passed or failed/,
  );
});
