import { listAnswerPages, parseCodeMeta } from "@fieldbook/content";
import type { AnswerPage, Block, Book, Chapter } from "@fieldbook/content";
import { answerText as text } from "../../shared/i18n/answer-text.ts";
import { collectTestResults } from "./code-note.ts";
import { getRehearsals } from "../data/rehearsals.ts";

function getTestName(block: Block): string | undefined {
  if (block.kind === "paragraph") return block.content.data?.runbook?.test;
  return block.kind === "code" && block.content.type === "code" ? parseCodeMeta(block.content).test : undefined;
}

/** Whether a block shows that an edition replaced the whole answer, or changed one of its steps. */
const showsOwnSteps = (block: Block): boolean =>
  block.override?.file !== undefined || (block.kind === "paragraph" && block.content.data?.editScope === "steps");

/** Counts only the results for this version of the text. A test rarely covers a whole answer, hence "Parts tested". */
export function summarizeTests({ chapter, body }: AnswerPage): string {
  const rehearsal = getRehearsals(chapter).find(({ basisId }) => body.some(({ id }) => id === basisId))?.result;
  if (rehearsal !== undefined) return text.rehearsed(rehearsal.with.join(", "));
  // A script of ours that the edition kept has its own note. At the top, it would seem to vouch for their steps.
  if (body.some(showsOwnSteps)) return text.untested;
  const results = collectTestResults(chapter);
  const tools = new Set(body.flatMap((block) => results.get(getTestName(block) ?? "")?.with ?? []));
  return tools.size === 0 ? text.untested : text.partlyTested([...tools].join(", "));
}

/** Returns the line of Markdown below the heading of an answer that an edition changed, or else an empty string. */
export function formatTestStatus(blockId: string, chapter: Chapter, book: Book): string {
  const page = listAnswerPages(book).find((item) => item.chapter === chapter && item.heading.id === blockId);
  if (page === undefined) return "";
  const isEdited = page.body.some(
    (block) =>
      block.override !== undefined || (block.kind === "paragraph" && block.content.data?.editScope !== undefined),
  );
  return isEdited || chapter.isEditionPage === true ? `**Test status:** ${summarizeTests(page)}.` : "";
}
