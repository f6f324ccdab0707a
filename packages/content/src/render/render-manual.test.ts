import { expect, it } from "vitest";
import { renderManual } from "./render-manual.ts";

it("keeps a removed heading's anchor, and drops other comments", () => {
  const markdown = "<!-- A note -->\n\n<!-- Renamed: first-steps install -->\n\n## Install\n";
  const { html, headings } = renderManual(markdown, (url) => url);
  expect(html.trim()).toBe('<span id="first-steps"></span>\n<h2 id="install">Install</h2>');
  expect(headings.map(({ slug }) => slug)).toEqual(["install"]);
});

it("puts a table in the frame that styles it and scrolls it by keyboard", () => {
  const { html } = renderManual("| | B |\n| - | - |\n| 1 | 2 |", (url) => url);
  expect(html).toMatch(/^<div class="table-frame" tabindex="0"[^>]*><table>.*<td><\/td>.*<\/table><\/div>$/s);
});
