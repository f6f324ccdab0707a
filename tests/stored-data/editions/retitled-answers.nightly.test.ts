/** Checks that a new title changes nothing for an edition or a thread from 0.8.0. */
import { bookDir } from "@fieldbook/book/dir";
import { anchorChapter, indexRevision, listAnswerPages, resolveAnchors, selectorsFor } from "@fieldbook/content";
import { inlineAnswers } from "@fieldbook/content/answer-file";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { pinPage } from "../../../packages/content/src/editions/pins.ts";
import { hashContent } from "../../../packages/content/src/parse/canonical-text.ts";
import { book as stock } from "../../../packages/site/src/build/data/site-book.fixture.ts";
import { buildAnswersPage } from "../../../packages/site/src/build/pages/answers-page.ts";
import { shareResults } from "../../../packages/site/src/build/result-store/stored-results.fixture.ts";
import { build, readChapters } from "./released-edition.ts";

shareResults();

const chapters = readChapters("0.8.0");
const joinTexts = (blocks: readonly { readonly text: string }[]): string => blocks.map(({ text }) => text).join("\n\n");

const retitled = listAnswerPages(stock).flatMap((page) => {
  const blocks = chapters.find(({ id }) => id === page.chapter.id)?.blocks ?? [];
  const start = blocks.findIndex(({ id }) => id === page.heading.id);
  const title = blocks[start];
  if (title === undefined || title.text === page.heading.text) return [];
  const rest = blocks.slice(start + 1);
  const body = rest.slice(
    0,
    rest.findIndex(({ kind }) => kind === "heading"),
  );
  const whole = { kind: "answer", text: joinTexts([title, ...body]) };
  // Only the title is new, unless the text was edited too.
  const state = joinTexts(body) === joinTexts(page.body) ? "fits" : "base changed";
  return { page, target: `${page.chapter.id}#${title.id}`, title, whole, state, isQuestion: title.text.endsWith("?") };
});

type Edition = Awaited<ReturnType<typeof build>>;

const listStates = ({ book }: Edition) => new Map(book.edition!.overrides.map(({ id, state }) => [id, state]));

it("records each released title, and keeps or omits its question mark", () => {
  expect(new Set(retitled.filter(({ state }) => state === "fits").map(({ isQuestion }) => isQuestion)).size).toBe(2);
  for (const { page, title, isQuestion } of retitled)
    expect([page.heading.answer?.formerTitle, page.heading.text.endsWith("?")]).toEqual([title.text, isQuestion]);
});

it("keeps the threads on each title", () => {
  const current = indexRevision(stock.parts.flatMap((part) => part.chapters).map(anchorChapter));
  for (const { page, title } of retitled) {
    const blocks = [{ ...title, kind: "heading", section: undefined } as const];
    const anchor = selectorsFor({ id: page.chapter.id, blocks }, { kind: "block", block: title.id });
    expect(resolveAnchors([anchor], current)[0]!.place).toMatchObject({ chapter: page.chapter.id, block: title.id });
  }
});

describe("an edition written for 0.8.0", { timeout: 300_000 }, () => {
  it.each([true, false])(
    "replaces a question's whole answer, but only a runbook's title (pinned: %s)",
    async (isPinned) => {
      const edition = await build(
        "blocks",
        retitled.map(({ target, title, whole, isQuestion }) => ({
          action: "replace",
          target,
          base: isPinned ? (isQuestion ? whole : title) : undefined,
          // A heading with the same slug keeps the chapter's links working.
          text: isQuestion ? "Ours." : `### ${title.id.toUpperCase()}\n\nOurs.`,
        })),
      );
      const states = listStates(edition);
      for (const { page, target, state, isQuestion } of retitled) {
        expect.soft(states.get(target), target).toBe(isPinned ? (isQuestion ? state : "fits") : "not tracked");
        const expected = joinTexts([{ text: "Ours." }, ...(isQuestion ? [] : page.body)]);
        expect.soft(joinTexts(edition.pages.get(page.url)!.body), target).toBe(expected);
      }
    },
  );

  it("has nothing to review in its notes below the titles, which unfold a rare emergency", async () => {
    const edition = await build(
      "blocks",
      retitled.map(({ target, title }) => ({ action: "after", target, base: title, text: "Ours." })),
    );
    expect(listStates(edition)).toEqual(new Map(retitled.map(({ target }) => [target, "fits"])));
    const folded = /<details.*?<\/details>/gs;
    const url = "/answers/when-several-cells-fail/";
    expect(buildAnswersPage(stock).html.replaceAll(folded, "")).not.toContain(url);
    expect(buildAnswersPage(edition.book).html.replaceAll(folded, "")).toContain(url);
  });

  it.each([
    ["the released text", "", undefined],
    ["other text", " Earlier advice.", "base changed"],
  ])("only reviews its own answers for changed advice, when they're based on %s", async (_, extra, expected) => {
    const files = retitled.map(({ title, whole }) => {
      const pin = hashContent("answer", whole.text + extra);
      return [`answers/${title.id}.md`, `---\nbasedOn: "${pin}"\n---\n\nOurs.\n`] as const;
    });
    const edition = await build("blocks", [], files);
    expect(listStates(edition)).toEqual(new Map(retitled.map(({ target, state }) => [target, expected ?? state])));
    expect(edition.findUrls("Ours.")).toEqual(retitled.map(({ page }) => page.url));
  });

  it("has nothing to review in its override of a chapter where only titles changed", async () => {
    const id = "robust/connections";
    const read = (file: string): string => readFileSync(join(bookDir, file), "utf8");
    const readWithFormerTitle = (file: string): string => read(file).replace(/^title: .*\nformerTitle:/m, "title:");
    const text = inlineAnswers(id, read(`${id}.md`), readWithFormerTitle);
    expect(text).not.toBe(inlineAnswers(id, read(`${id}.md`), read));
    const edition = await build("pages", [
      { action: "hide", target: id, base: { kind: "page", text: pinPage(text).text } },
    ]);
    expect(listStates(edition)).toEqual(new Map([[id, "fits"]]));
  });
});
