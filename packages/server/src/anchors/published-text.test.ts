import { expect, it } from "vitest";
import { buildPublishedText } from "./published-text.fixture.ts";
import { indexGradually } from "./published-text.ts";

it("builds the same index gradually, and lets other work run in between", async () => {
  const { chapters, index } = buildPublishedText({ "a/b": "One. Two.", "a/c": "Two. Three." });
  const indexing = indexGradually(chapters);
  const request = new Promise((resolve) => setImmediate(resolve, "request"));
  expect(await Promise.race([indexing, request])).toBe("request");
  expect(await indexing).toEqual(index);
});
