import { bookDir } from "@fieldbook/book/dir";
import { listStockRehearsals } from "@fieldbook/content/rehearsals";
import { listStockIncidentFiles, loadStockIncident } from "@fieldbook/content/stock-incidents";
import { expect, it } from "vitest";
import { chapters } from "../../tools/book/snippets.ts";

it.each(listStockIncidentFiles(bookDir))("%s has a difficulty, and a lesson that's a chapter's section", (name) => {
  const { difficulty, lesson = "" } = loadStockIncident(bookDir, name);
  const chapter = chapters.find(({ id }) => lesson.startsWith(`${id}#`));
  const sections = chapter?.blocks.flatMap(({ kind, id }) => (kind === "heading" ? `${chapter.id}#${id}` : []));
  expect(sections ?? []).toContain(lesson);
  expect(difficulty).toBeDefined();
  // The built-in incident would take its place.
  expect(listStockRehearsals(bookDir)).not.toContain(name);
});
