import { expect, it } from "vitest";
import { renderChapter } from "../render/render-chapter.ts";
import { fixtureOptions, parseFixture, readFixture } from "../small-book.fixture.ts";
import { collectSnippetFiles } from "./snippets.ts";

function describeChapter(mark: string) {
  const block = `\`\`\`sh file=look.sh test=look.trial.ts ${mark}\nls\n\`\`\`\n\n`;
  const chapter = parseFixture(readFixture("operate/series.md").replace(/^(?=## )/mu, block));
  return {
    blocks: chapter.blocks.map(({ id, hash }) => [id, hash]),
    html: renderChapter(chapter, { ...fixtureOptions, renderClaim: () => "", renderCalculator: () => "" }).html,
    snippets: collectSnippetFiles(chapter).get("look.trial.ts"),
  };
}

it.each(["may-fail", "manual"])("keeps a block's ID, hash, HTML, and snippet when it's marked %s", (mark) => {
  expect(describeChapter(mark)).toEqual({ ...describeChapter(""), snippets: { "look.sh": "ls\n" } });
});
