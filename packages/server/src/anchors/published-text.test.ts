import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { buildPublishedText } from "./published-text.fixture.ts";
import { indexGradually, readChapter, readPublishedText } from "./published-text.ts";

it("builds the same index gradually, and lets other work run in between", async () => {
  const { chapters, loadIndex } = buildPublishedText({ "a/b": "One. Two.", "a/c": "Two. Three." });
  // Every step seems slow.
  let now = 0;
  const clock = vi.spyOn(performance, "now").mockImplementation(() => (now += 100));
  onTestFinished(() => clock.mockRestore());
  const indexing = indexGradually(chapters);
  const request = new Promise((resolve) => setImmediate(resolve, "request"));
  expect(await Promise.race([indexing, request])).toBe("request");
  expect(await indexing).toEqual(await loadIndex());
});

it("keeps a merged answer's former IDs when it reads stored chapters", () => {
  const { chapters } = buildPublishedText({ "a/b": "## Cache {a/b#cache a/c#queue}" });
  expect(readChapter(JSON.stringify(chapters[0])).blocks[0]!.answers).toEqual(["a/b#cache", "a/c#queue"]);
});

it("indexes an edition's own version of a merged answer ahead of the answer that absorbed it", async () => {
  const text = buildPublishedText({ "a/b": "## Queue {a/b#queue}", "a/c": "## Cache {a/c#cache a/b#queue}" });
  expect((await text.loadIndex()).answers.get("a/b#queue")).toEqual({ chapter: 0, block: 0 });
});

it("joins a site's parts, and only reads the ones that have changed", () => {
  const site = mkdtempSync(join(tmpdir(), "fieldbook-text-"));
  onTestFinished(() => rmSync(site, { recursive: true }));
  mkdirSync(join(site, "published"));
  const write = (file: string, value: object) => writeFileSync(join(site, "published", file), JSON.stringify(value));
  const writePart = (id: string, text: string) => {
    const sources = { edition: "ours", blocks: { [`${id}#x`]: { file: id, line: 1 } }, hashes: { [id]: text } };
    write(`${id}.json`, { chapters: buildPublishedText({ [id]: text }).chapters, titles: { [id]: text }, sources });
    return { file: `${id}.json`, hash: text };
  };
  const writeIndex = (...parts: object[]) => write("text.json", { revision: "0123456789ab", claims: {}, parts });
  const unchanged = writePart("a", "One.");
  writeIndex(unchanged, writePart("b", "Two."));
  const first = readPublishedText(site);
  rmSync(join(site, "published", "a.json"));
  writeIndex(unchanged, writePart("b", "Three."));
  const { chapters, titles, sources, pages } = readPublishedText(site, first)!;
  expect(chapters.map(({ blocks }) => blocks[0]!.text)).toEqual([...titles.values()]);
  expect([sources?.hashes, pages]).toEqual([{ a: "One.", b: "Three." }, undefined]);
});
