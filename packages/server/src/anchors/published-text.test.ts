import { expect, it, onTestFinished, vi } from "vitest";
import { buildPublishedText } from "./published-text.fixture.ts";
import { indexGradually } from "./published-text.ts";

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
