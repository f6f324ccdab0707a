import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { formatStartHint } from "./start-hint.ts";

const dir = mkdtempSync(join(tmpdir(), "fieldbook-start-hint-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

test.each([
  ["#!/usr/bin/env python3\r\nimport json\r\n", "carriage return"],
  ["import json\n", "no shebang line"],
  ["#!/usr/bin/env python3\nprint('\\r')\r\n", undefined],
  ["\u{7F}ELF\u{2}\u{1}\0\0", undefined],
])("checks the first line of %j", (text, hint) => {
  const path = join(dir, "node");
  writeFileSync(path, text);
  expect(formatStartHint({ file: path, args: [] })).toEqual(hint === undefined ? "" : expect.stringContaining(hint));
});

test("points out a relative path in the arguments", () => {
  const hint = formatStartHint({ file: process.execPath, args: ["--check", "package.json"] });
  expect(hint).toContain('Use an absolute path: "$PWD/package.json"');
});
