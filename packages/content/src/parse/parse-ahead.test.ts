import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { fixtureDir, readFixture } from "../small-book.fixture.ts";
import { splitFrontMatter } from "./front-matter.ts";
import { readMarkdown } from "./markdown.ts";
import { parseAhead } from "./parse-ahead.ts";

it("returns the main thread's tree for a chapter between broken ones, and none after an edit", async () => {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-content-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  cpSync(fixtureDir, dir, { recursive: true });
  for (const name of ["a.md", "z.md"]) writeFileSync(join(dir, "operate", name), "No front matter.");
  const { body } = splitFrontMatter(readFixture("operate/series.md"), "series.md");

  const parser = parseAhead(dir);
  // A build doesn't yield to the event loop while it reads the book, so neither does this.
  const sleeper = new Int32Array(new SharedArrayBuffer(4));
  for (let attempt = 0; attempt < 3_000 && parser.find(`book\n${body}`) === undefined; attempt += 1)
    Atomics.wait(sleeper, 0, 0, 20);
  expect(parser.find(`book\n${body}`)).toBe(JSON.stringify(readMarkdown(body)));
  expect(parser.find(`book\n${body}More.`)).toBeUndefined();
  expect(await parser.exited).toBe(0);
});
