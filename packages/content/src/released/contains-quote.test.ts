import { expect, it } from "vitest";
import { containsQuote } from "./contains-quote.ts";

const markdown = [
  "---\ntitle: In the header\n---",
  "## A heading",
  "Run **`drain`** in\nthe café.",
  "- One item.\n- Another.",
  "| Left cell | Right cell |\n| - | - |",
  "```sh\nzctl flush\n```\n",
].join("\n\n");

it.each([
  ["A heading", true],
  ["Run drain in the café.", true],
  [" drain  in\nthe cafe\u0301", true],
  ["Another.", true],
  ["Right cell", true],
  ["", true],
  ["In the header", false],
  ["**`drain`**", false],
  ["One item. Another.", false],
  ["Left cell Right cell", false],
  ["zctl flush", false],
])("for %j, returns %s as 0.8.0 did", (quote, expected) => {
  expect(containsQuote(markdown, quote)).toBe(expected);
  expect(containsQuote(markdown.replaceAll("\n", "\r\n"), quote)).toBe(expected);
});
