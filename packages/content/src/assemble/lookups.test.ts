import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { readLookups } from "./lookups.ts";

it("reports the line of the row that names an unknown chapter", () => {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-lookups-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  writeFileSync(join(dir, "synonyms.yaml"), "- typed: [lag]\n  chapter: a/first\n- typed: [skew]\n  chapter: a/gone\n");
  expect(() => readLookups(dir, new Set(["a/first"]))).toThrow('synonyms.yaml:3: Unknown chapter "a/gone"');
});
