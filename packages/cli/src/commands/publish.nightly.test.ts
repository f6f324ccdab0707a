import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { runFieldbook, useTempDir } from "../fieldbook.fixture.ts";

const { dir } = useTempDir();

it("writes a book and doesn't overwrite an existing file", { timeout: 180_000 }, async () => {
  const file = join(dir, "book.epub");
  expect(await runFieldbook("publish", "epub", "-o", file)).toEqual({ code: 0, out: `Wrote ${file}.\n`, err: "" });
  expect(readFileSync(file).subarray(30, 58).toString()).toBe("mimetypeapplication/epub+zip");
  writeFileSync(file, "mine");
  const rejected = await runFieldbook("publish", "epub", "-o", file);
  expect(rejected.code).toBe(2);
  expect(rejected.err).toContain("already exists. Use --force");
  expect(readFileSync(file, "utf8")).toBe("mine");
  expect((await runFieldbook("publish", "epub", "-o", join(dir, "none", "book.epub"))).code).toBe(2);
  expect(existsSync(join(dir, "none"))).toBe(false);
  expect((await runFieldbook("publish", "rtf", "-o", file)).code).toBe(2);
});

it("doesn't replace other files with the site, even with --force", async () => {
  const file = join(dir, "notes.txt");
  writeFileSync(file, "mine");
  for (const output of [dir, file]) {
    const { code, err } = await runFieldbook("publish", "site", "-o", output, "--force");
    expect([code, err]).toEqual([2, expect.stringContaining("--force would delete it")]);
  }
  expect(readFileSync(file, "utf8")).toBe("mine");
});

it.each(["example.org/handbook", "/handbook/", "https://example.org/?a"])("rejects FIELDBOOK_URL=%s", async (url) => {
  vi.stubEnv("FIELDBOOK_URL", url);
  onTestFinished(() => void vi.unstubAllEnvs());
  expect((await runFieldbook("publish", "site", "-o", join(dir, "site"))).err).toContain("FIELDBOOK_URL: expected");
});

it("writes the short book, unless FIELDBOOK_URL is invalid", { timeout: 180_000 }, async () => {
  const file = join(dir, "short.epub");
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv("FIELDBOOK_URL", "example.org");
  expect((await runFieldbook("publish", "epub", "--core", "-o", file)).err).toContain("FIELDBOOK_URL: expected");
  vi.stubEnv("FIELDBOOK_URL", "https://example.org/");
  expect((await runFieldbook("publish", "epub", "--core", "-o", file)).code).toBe(0);
  const archive = readFileSync(file);
  expect(["opening.xhtml", "robust-caching.xhtml"].map((name) => archive.includes(name))).toEqual([true, false]);
});

it.each([
  [["html"], "--core works with pdf and epub"],
  [["epub", "--lens", "manager"], "Remove --core or --lens"],
])("rejects --core with %j", async (args, message) => {
  const { code, err } = await runFieldbook("publish", ...args, "--core", "-o", join(dir, "rejected"));
  expect([code, err]).toEqual([2, expect.stringContaining(message)]);
});
