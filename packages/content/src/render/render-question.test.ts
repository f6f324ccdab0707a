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
  const markdown = renderChapterMarkdown(chapter, () => ({ description: "", control: "", leavesOut: "" }));
  expect(markdown).toContain("And with ten?\n\n> **Answer**\n>\n> It is 99%.");
});

test("doesn't link to a run whose claim an edition hides or changes", () => {
  const hidden = renderChapter({ ...chapter, claims: [] }, options).html;
  expect(hidden).toContain("It is 99%.");
  expect(hidden).not.toContain("Try it on");
  const rerun = parseChapter(write(question), { ...fixtureOptions, rerunClaims: new Set(["twenty"]) });
  expect(renderChapter(rerun, options).html).toMatch(/this edition’s numbers.*It is 99%\./s);
});

test("asks a page to hide the next section, but leaves its text in every format", () => {
  const hiding = parseFixture(write(question.replace('"twenty"', '"twenty" hides="next-section"')));
  const { html } = renderChapter(hiding, options);
  expect(html).toContain("data-hides-next-section");
  expect(html.replace(' data-hides-next-section=""', "")).toBe(renderChapter(chapter, options).html);
  const paper = { ...options, medium: "paper" } as const;
  expect(renderChapter(hiding, paper).html).toBe(renderChapter(chapter, paper).html);
  expect(() => parseFixture(write(question.replace('"twenty"', '"twenty" hides="limits"')))).toThrow(/hide "limits"/);
});

const choices = question.replace("\n\nIt", "\n\n- [ ] Worse\n- [x] Better\n\nIt");
const bar = question.replace('"twenty"', '"twenty" accept="97..99" max=100 unit="%"');
const render = (text: string): string => renderChapter(parseFixture(write(text)), options).html;
const readGrading = (text: string) =>
  parseFixture(write(text)).blocks.flatMap((block) =>
    block.kind === "quote" && block.content.type === "question" ? block.content : [],
  )[0]!.grading;

test("grades only what a question declares", () => {
  expect(render(question)).not.toContain("data-grading");
  expect(readGrading(choices)?.accept).toEqual([1, 1]);
  expect(readGrading(bar)).toMatchObject({ accept: [97, 99], bar: { max: 100, unit: "%" } });
});

test("names the right choice only in the answer, on a page, on paper, and in Markdown", () => {
  const parsed = parseFixture(write(choices));
  expect(render(choices)).toMatch(/<li>Worse<\/li>\s<li>Better<\/li>.*<details>.*B is right/s);
  expect(renderChapter(parsed, { ...options, medium: "paper" }).html).toMatch(/Better.*<blockquote>.*B is right/s);
  const markdown = renderChapterMarkdown(parsed, () => ({ description: "", control: "", leavesOut: "" }));
  expect(markdown).toMatch(/[-*] Worse\n[-*] Better\n\n> \*\*Answer\*\*\n>\n> Better\n/);
});

const named = choices.replace("{claim", '{id="ten-parts" claim');

test("saves answers under a question's ID, however it's worded", () => {
  expect(readGrading(named.replace("And with", "What about").replace("Worse", "Lower"))).toEqual({
    id: "ten-parts",
    accept: [1, 1],
  });
});

test("keeps the key that 0.6.0 gave a question without an ID", () => {
  expect(readGrading(choices)!.id).toBe("af5577c4b45b");
});

test("without an ID, changes the key when the question changes, but not when its explanation does", () => {
  const versions = [
    choices,
    choices.replace("ten?", "nine?"),
    choices.replace("Worse", "The same"),
    choices.replace("[ ] Worse\n- [x]", "[x] Worse\n- [ ]"),
    bar,
    bar.replace("97", "96"),
  ];
  expect(new Set(versions.map((text) => readGrading(text)!.id)).size).toBe(versions.length);
  expect(readGrading(choices.replace("It is", "We measure"))).toEqual(readGrading(choices));
});

test.each([
  [choices.replace("[x]", "[ ]"), "one right choice"],
  [choices.replace("[ ]", "[x]"), "one right choice"],
  [choices.replace("[ ] ", ""), "one right choice"],
  [choices.replace("- [ ] Worse\n", ""), "one right choice"],
  [choices.replace('"twenty"', '"twenty" max=5'), "both choices and a bar"],
  [named.replace("ten-parts", "Ten parts"), "Invalid question ID"],
  [`${named}\n\n${named}`, 'Another question has the ID "ten-parts"'],
  [bar.replace(" max=100", ""), "accepted range"],
  ...["99..97", "97..101", "0..100", "99"].map((range) => [bar.replace("97..99", range), "accepted range"]),
])("rejects a question that can't be graded (%#)", (text, problem) => {
  expect(() => parseFixture(write(text))).toThrow(problem);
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
