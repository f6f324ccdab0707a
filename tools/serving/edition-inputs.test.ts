import { createHash } from "node:crypto";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { hashEdition, listEditionDirs } from "./edition-inputs.mjs";

it("hashes an edition and its bases, and nothing else", () => {
  const parent = mkdtempSync(join(tmpdir(), "fieldbook-inputs-"));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  const write = (file: string, text: string): void => {
    mkdirSync(dirname(join(parent, file)), { recursive: true });
    writeFileSync(join(parent, file), text);
  };
  const digest = (): string => {
    const hash = createHash("sha256");
    for (const dir of listEditionDirs(join(parent, "team"))) hashEdition(hash, dir);
    return hash.digest("hex");
  };
  write("team/edition.yaml", 'title: Team\nbase: "company" # the sibling\n');
  write("company/edition.yaml", "base: fieldbook\n");
  write("team/disk.img", "");
  truncateSync(join(parent, "team/disk.img"), 3e9);
  const before = digest();
  for (const file of ["notes.txt", "other/edition.yaml", "team/.git/HEAD", "team/.DS_Store"]) write(file, "x");
  symlinkSync(parent, join(parent, "team/up"));
  expect(digest()).toBe(before);
  write("company/pages/.gitbook/assets/a.png", "x");
  expect(digest()).not.toBe(before);
});
