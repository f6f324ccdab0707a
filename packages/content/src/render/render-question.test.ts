import { expect, test } from "vitest";
import { parseChapter } from "../parse/parse-chapter.ts";
import { editChapter, fixtureOptions, parseFixture } from "../small-book.fixture.ts";
import { renderChapterMarkdown } from "./chapter-markdown.ts";
import { renderChapter } from "./render-chapter.ts";

const question = ':::question{claim="twenty"}\nAnd with ten?\n\nIt is :result[99%]{of=up with="parts=10"}.\n:::';
const write = (text: string): string => editChapter("## Limits", `## Try it yourself\n\n${text}\n\n## Limits`);
const chapter = parseFixture(write(question));
const options = { glossary: fixtureOptions.glossary, renderClaim: () => "" };

test("collapses the answer, and links to the figure and to the result's run", () => {
  const { html } = renderChapter(chapter, options);
  expect(html).toMatch(/And with ten\?.*href="#twenty">Try it.*<details>.*It is/s);
  expect(html).toContain('href="?claim=twenty&#x26;side=claim&#x26;parts=10#claim-twenty-says">99%</a>');
});

test("prints the answer as plain text on paper and in Markdown", () => {
  expect(renderChapter(chapter, { ...options, medium: "paper" }).html).toContain("It is 99%.</p>\n</blockquote>");
  const markdown = renderChapterMarkdown(chapter, () => ({ says: "", control: "", leavesOut: "" }));
  expect(markdown).toContain("And with ten?\n\n> **Answer**\n>\n> It is 99%.");
});

test("doesn't link to a run whose claim an edition hides or changes", () => {
  const hidden = renderChapter({ ...chapter, claims: [] }, options).html;
  expect(hidden).toContain("It is 99%.");
  expect(hidden).not.toContain("Try it on");
  const rerun = parseChapter(write(question), { ...fixtureOptions, rerunClaims: new Set(["twenty"]) });
  expect(renderChapter(rerun, options).html).toMatch(/this edition’s numbers.*It is 99%\./s);
});

test.each([
  ["\n\nIt", " It", "needs an answer"],
  ['{claim="twenty"}', "", "needs a claim"],
  ["twenty", "twenyt", "Unknown claim"],
  ["parts=10", "parts", 'Invalid parameter "parts"'],
  ["of=up", "of=up side=other", 'no side "other"'],
])("rejects a question with %j changed to %j", (from, to, problem) => {
  expect(() => parseFixture(write(question.replace(from, to)))).toThrow(problem);
});
