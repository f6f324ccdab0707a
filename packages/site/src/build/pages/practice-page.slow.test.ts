import { puzzles } from "@fieldbook/book/puzzles";
import { expect, it } from "vitest";
import { book } from "../data/site-book.fixture.ts";
import { buildPracticePage } from "./practice-page.ts";

it("has one card for every puzzle, drill, exercise, and lab", () => {
  const { html } = buildPracticePage(book);
  const urls = [
    ...Object.keys(puzzles).map((id) => `/c/puzzle-${id}/`),
    ...book.course.steps.filter(({ kind }) => kind !== "chapter").map(({ url }) => url),
  ];
  for (const url of urls) expect(html.split(`class="pick" href="${url}"`), url).toHaveLength(2);
  expect(html).not.toMatch(/NaN|Infinity/);
});

it("keeps every section that's linked to when an edition hides its chapters", () => {
  const { html } = buildPracticePage({ ...book, parts: [] });
  expect(html).toContain('<h2 id="drills">Drills</h2><p>There are no drills here yet.');
  expect(html).not.toMatch(/data-(?:puzzle|incident|drill|exercise)/);
});
