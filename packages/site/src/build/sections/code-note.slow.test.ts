import { listRunbooks, renderChapter } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import { expect, it } from "vitest";
import { book } from "../data/site-book.fixture.ts";
import { createRunbookNoteRenderer } from "./code-note.ts";

it("stops calling a runbook tested when its steps change", () => {
  const { parts, glossary } = book;
  const chapter = parts.flatMap(({ chapters }) => chapters).find(({ id }) => id === "physics/transactions-and-sagas")!;
  const runbook = listRunbooks(chapter).find(({ test }) => test !== undefined)!;
  const render = (blocks: Chapter["blocks"]): string =>
    renderChapter(
      { ...chapter, blocks },
      { glossary, renderClaim: () => "", renderRunbookNote: createRunbookNoteRenderer("page") },
    ).html;
  expect(render(chapter.blocks)).toContain("Tested with PostgreSQL");
  const edited = render(chapter.blocks.filter(({ kind, section }) => kind !== "list" || section !== runbook.id));
  expect(edited).not.toContain("Tested with");
  expect(edited).toContain("Not tested: no result for this version of the steps");
});
