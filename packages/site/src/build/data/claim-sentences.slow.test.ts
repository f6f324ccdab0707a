import { expect, it } from "vitest";
import { buildClaimData } from "../../features/claim/claim-data.ts";
import { fillTitle, joinPieces } from "../../features/claim/claim-text.ts";
import { buildRows } from "../../features/claim/comparison.ts";
import { book } from "./site-book.fixture.ts";

const sentences = book.parts
  .flatMap(({ chapters }) => chapters.flatMap(({ blocks }) => blocks))
  .flatMap((block) => (block.kind === "claim" ? [block] : []))
  .map(({ claim, view }) => buildClaimData(book.claims.get(claim)!, book.evidence.get(claim), view))
  .filter(({ view }) => view.form === "sentence")
  .map((data) => joinPieces(fillTitle(data, buildRows(data, "claim", data.sides.claim, data.results!))));

it.each([
  ["an unfilled placeholder", /[{}]/],
  ["a zero that needs {NAME or none}", /\s0(?:%?\s(?:of|are|were|do|work)\b|[.,](?!\d))/],
  ["a large time that needs {NAME:duration}", /\d{3}\s(?:s|seconds|min|minutes|h|hours)\b/],
  ["a small time that needs {NAME:duration}", /\s(?:0\.\d+|1)\s(?:minutes|hours|days)\b/],
])("has no claim sentence with %s", (_, pattern) => {
  expect(sentences).not.toEqual([]);
  expect(sentences.filter((sentence) => pattern.test(sentence))).toEqual([]);
});
