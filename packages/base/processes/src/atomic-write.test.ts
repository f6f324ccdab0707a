import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { fillFileAtomically, writeFileAtomically } from "./atomic-write.ts";

function createDir() {
  const dir = fs.mkdtempSync(join(tmpdir(), "atomic-write-"));
  onTestFinished(() => fs.rmSync(dir, { recursive: true }));
  const [file, bystander] = [join(dir, "file"), join(dir, "file.tmp")];
  fs.writeFileSync(bystander, "bystander");
  const readAll = () =>
    Object.fromEntries(fs.readdirSync(dir).map((name) => [name, fs.readFileSync(join(dir, name), "utf8")]));
  return { dir, file, bystander, readAll };
}

it.each([
  ["a symlink", fs.symlinkSync],
  ["a hard link", fs.linkSync],
])("replaces %s, and leaves its target alone", (_, link) => {
  const { file, bystander, readAll } = createDir();
  link(bystander, file);
  writeFileAtomically(file, "new");
  expect(readAll()).toEqual({ file: "new", "file.tmp": "bystander" });
});

it("doesn't inherit a mode from the old file, or write through a leftover temporary file", () => {
  const { dir, file, bystander, readAll } = createDir();
  const tempPath = join(dir, "partial");
  fs.writeFileSync(file, "old", { mode: 0o644 });
  fs.symlinkSync(bystander, tempPath);
  writeFileAtomically(file, "secret", { mode: 0o600, tempPath });
  expect(fs.statSync(file).mode & 0o777).toBe(0o600);
  expect(readAll()).toEqual({ file: "secret", "file.tmp": "bystander" });
});

it("removes its temporary file if the rename fails", () => {
  const { dir, file } = createDir();
  fs.mkdirSync(file);
  expect(() => writeFileAtomically(file, "new")).toThrow("EISDIR");
  expect(fs.readdirSync(dir).toSorted()).toEqual(["file", "file.tmp"]);
});

it("keeps the old content until the new content is complete, and if writing it fails", async () => {
  const { file, readAll } = createDir();
  fs.writeFileSync(file, "old");
  const failing = fillFileAtomically(file, async (tempPath) => {
    await fs.promises.writeFile(tempPath, "half");
    throw new Error("The disk is full.");
  });
  await expect(failing).rejects.toThrow("The disk is full.");
  expect(readAll()).toEqual({ file: "old", "file.tmp": "bystander" });
  await fillFileAtomically(file, (tempPath) => fs.promises.writeFile(tempPath, "new"));
  expect(readAll()).toEqual({ file: "new", "file.tmp": "bystander" });
});
