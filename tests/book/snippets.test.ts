import { bookDir } from "@fieldbook/book/dir";
import { extractCodeBlocks, listRunbooks, parseCodeMeta, readSnippetResult } from "@fieldbook/content";
import type { Block, Chapter, CodeBlock } from "@fieldbook/content";
import { listRehearsals } from "@fieldbook/content/rehearsals";
import { describe, expect, it } from "vitest";
import { listSnippetTests, chapters } from "../../tools/book/snippets.ts";

const tests = listSnippetTests();

/** Returns the IDs of the steps that a rehearsal runs, and of the settings blocks that it replaces. */
const listRehearsedBlocks = (chapter: Chapter): ReadonlySet<string> =>
  new Set(
    listRehearsals(bookDir, chapter).flatMap(({ settings, steps }) =>
      [...settings, ...steps].map(({ blockId }) => blockId),
    ),
  );

/** Lists the problems with a code block's attributes. */
function findAttributeProblems({ file, test, untested, illustration }: CodeBlock, chapter: string): string[] {
  const uses = [test, untested, illustration].filter((use) => use !== undefined);
  if (uses.length !== 1) return ['needs exactly one of test=…, untested="reason", or illustration'];
  if (test !== undefined && file === undefined) return ["has a test, so it also needs file=…"];
  if (test !== undefined && !tests.some((item) => item.chapter === chapter && item.name === test)) {
    return [`names the test ${test}, which doesn't exist`];
  }
  return untested === "" ? ["doesn't say why it's untested"] : [];
}

describe("snippets", () => {
  it("are each marked as tested, untested, or an illustration", () => {
    const problems = chapters.flatMap((chapter) => {
      const rehearsed = listRehearsedBlocks(chapter);
      return extractCodeBlocks({ blocks: chapter.blocks.filter(({ id }) => !rehearsed.has(id)) }).flatMap((block) =>
        findAttributeProblems(block, chapter.id).map(
          (problem) => `${block.path ?? chapter.path}:${block.line} ${problem}`,
        ),
      );
    });
    expect(problems).toEqual([]);
  });

  it("have stored results from their current text and test", () => {
    const stale = tests.filter((test) => readSnippetResult(test) === undefined);
    expect(stale.map(({ chapter, name }) => `${name}: run npm run try -- ${chapter} --write`)).toEqual([]);
  });
});

/** Whether a block is SQL for psql. It's marked `text`, so that a rehearsal skips it, and has its own test. */
function isRunbookQuery(block: Block): boolean {
  if (block.kind !== "code" || block.content.type !== "code" || block.content.lang !== "text") return false;
  return block.text.startsWith("SELECT ") && parseCodeMeta(block.content).test !== undefined;
}

/** Lists the IDs of each rehearsed runbook's read-only queries. */
const listRunbookQueries = (chapter: Chapter): readonly (readonly string[])[] =>
  listRehearsals(bookDir, chapter).map(({ basisId }) =>
    listRunbooks(chapter)
      .find((runbook) => runbook.basisId === basisId)!
      .blocks.filter(isRunbookQuery)
      .map(({ id }) => id),
  );

/** Lists the ways in which a chapter exceeds the limits on printed code and on its summary. */
function findLimitProblems(chapter: Chapter): string[] {
  const { blocks, path } = chapter;
  const printed = blocks.flatMap((block) => {
    if (block.kind !== "code" || block.content.type !== "code") return [];
    const { data, lang, value } = block.content;
    const isDrawing = data?.sequence !== undefined || (lang === "text" && parseCodeMeta(block.content).illustration);
    if (isDrawing === true || data?.recipe !== undefined) return [];
    const file = block.file ?? path;
    return [{ at: `${file}:${block.line}`, lines: value.split("\n"), group: data?.tabGroup ?? block.id }];
  });
  const problems = printed.flatMap(({ at, lines }) => [
    ...(lines.length > 20 ? [`${at} has over 20 lines: make it a recipe`] : []),
    ...(lines.some((line) => line.length > 80) ? [`${at} has over 80 columns`] : []),
  ]);
  const queries = listRunbookQueries(chapter);
  if (queries.some(({ length }) => length > 3)) problems.push(`${path} has a runbook with over three queries`);
  const inRunbooks = new Set([...listRehearsedBlocks(chapter), ...queries.flat()]);
  const snippets = new Set(printed.map(({ group }) => group).filter((group) => !inRunbooks.has(group)));
  if (snippets.size > 3) problems.push(`${path} prints over three snippets`);
  const [list, extra] = blocks.filter(
    ({ kind, section }) => section === "summary" && !["heading", "lens"].includes(kind),
  );
  if (list?.kind !== "list" || extra !== undefined || list.text.split("\n").length > 5) {
    problems.push(`${path} needs a "## Summary" that's a list of at most five lines`);
  }
  return problems;
}

it("chapters print at most three short snippets and have a short summary", () => {
  expect(chapters.flatMap(findLimitProblems)).toEqual([]);
});
