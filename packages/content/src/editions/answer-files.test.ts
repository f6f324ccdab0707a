import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, it } from "vitest";
import { assembleBook } from "../assemble/assemble-book.ts";
import { listAnswers } from "../parse/answers.ts";
import {
  assemble,
  catchErrorMessage,
  claims,
  editBase,
  findChapter,
  listBlockTexts,
  paths,
  pin,
  useEdition,
  write,
  writeEdition,
} from "./edition.fixture.ts";

useEdition();

const [id, chapterFile, answerFile] = ["operate/series", "operate/series.md", "answers/how-many.md"];
const include = '::answer{id="how-many"}';
const section = "### How many?\n\nUse [three](#multiply).\n\n**Warning:** Never [two](../physics/reads.md).";
const answer = `---
title: How many?
topic: databases
errors: ["too many parts"]
---

Use [three](../operate/series.md#multiply).

**Warning:** Never [two](../physics/reads.md).
`;

beforeEach(() => {
  editBase(chapterFile, "## Limits", `## In production\n\n${section}\n\n## Limits`);
  writeEdition("");
});

function moveAnswer(text = answer): void {
  editBase(chapterFile, section, include);
  write(answerFile, text, paths.book);
}

const retitleAnswer = (): void =>
  editBase(answerFile, "title: How many?", "title: How many parts?\nformerTitle: How many?");
const readChapter = () => findChapter(assemble(), id)!;
const readSource = (): string => readFileSync(join(paths.book, chapterFile), "utf8");
const listStates = (): readonly string[] => assemble().overrides.map(({ state }) => state);
const replaceChapter = `pages:\n  - { replace: ${id}, why: Ours. }\n`;

it.each([
  ["as it is", answer],
  ["on Windows", `\uFEFF${answer.replaceAll("\n", "\r\n")}`],
])("keeps every block's ID and hash when an answer moves to a file that's saved %s", (_, text) => {
  const listKeys = () => readChapter().blocks.map((block) => [block.id, block.hash, block.section]);
  const before = listKeys();
  moveAnswer(text);
  expect(listKeys()).toEqual(before);
});

it("takes an answer's ID from its file name, so that its title can change", () => {
  moveAnswer(answer.replace("How many?", "How many parts?"));
  expect(listAnswers(readChapter())).toMatchObject([
    {
      heading: { id: "how-many", text: "How many parts?", answer: { topic: "databases", errors: ["too many parts"] } },
      warning: { text: "Warning: Never two.", file: `book/${answerFile}`, line: 9 },
    },
  ]);
});

it.each([
  ["replaces it", `blocks:\n  - { replace: "${id}#how-many", why: Ours., text: Use five. }\n`],
  ["hides it", `blocks:\n  - { hide: "${id}#how-many", why: Ours. }\n`],
  ["hides its chapter", `pages:\n  - { hide: ${id}, why: Ours. }\n`],
  ["replaces its chapter", replaceChapter],
])("doesn't bring a moved answer back to an edition that %s, and reports later edits", (_, plan) => {
  writeEdition(
    plan,
    plan === replaceChapter ? { [`pages/${chapterFile}`]: readSource().replace("three", "five") } : {},
  );
  pin();
  const before = listBlockTexts(id);
  expect(before).not.toContain("Use three.");
  moveAnswer();
  expect(listBlockTexts(id)).toEqual(before);
  expect(listStates()).toEqual(["fits"]);
  editBase(answerFile, "three", "four");
  expect(listStates()).toEqual(["base changed"]);
});

it("keeps a note below its passage, and still finds the warning", () => {
  const lead = readChapter().blocks.find(({ text }) => text === "Use three.")!;
  writeEdition(`blocks:\n  - { after: "${id}#${lead.id}", why: Ours., text: Ask first. }\n`);
  pin();
  moveAnswer();
  const { body, warning } = listAnswers(readChapter())[0]!;
  expect(body.map(({ text }) => text)).toEqual(["Use three.", "Ask first.", "Warning: Never two."]);
  expect(warning).toBe(body[2]);
});

it("includes the handbook's answer in a copied chapter, and not a company page with the same name", () => {
  moveAnswer();
  writeEdition(replaceChapter, { [`pages/${chapterFile}`]: readSource(), [`pages/${answerFile}`]: "Unrelated.\n" });
  pin();
  expect(listBlockTexts(id)).toContain("Use three.");
  expect(assemble().warnings).toEqual([]);
});

it.each([
  [answerFile, "reads.md", "gone.md", `${answerFile}:9: Unknown chapter "physics/gone"`],
  [answerFile, "Never", ':number[1]{claim="new-then-old"}', `${answerFile}:9: The number "1" is quoted`],
  [answerFile, "topic:", "topics:", `${answerFile}:3: `],
  [answerFile, "**Warning:**", "##", `${answerFile}:9: An answer can only have one section`],
  [answerFile, "**Warning:**", `${include}\n`, `${answerFile}:9: An answer can only have one section`],
  [chapterFile, "how-many", "../physics/reads", 'Unknown answer "../physics/reads"'],
  [chapterFile, include, "", `${answerFile}:1: No chapter includes this answer`],
  [chapterFile, include, `### How many?\n\n${include}`, 'already has a section with the ID "how-many"'],
  ["physics/reads.md", "## Limits", `${include}\n\n## Limits`, "This answer is included 2 times"],
])("locates the problem when %s has %j changed to %j", (file, passage, replacement, message) => {
  moveAnswer();
  editBase(file, passage, replacement);
  expect(catchErrorMessage(() => assembleBook(paths.book, claims))).toContain(message);
});

it.each([
  ["replaces it", `blocks:\n  - { replace: "${id}#how-many", why: Ours., text: Use five. }\n`],
  ["hides its chapter", `pages:\n  - { hide: ${id}, why: Ours. }\n`],
])("reports new advice, but not a new title, to an edition that pinned an answer and %s", (_, plan) => {
  moveAnswer();
  writeEdition(plan);
  pin();
  retitleAnswer();
  expect(listStates()).toEqual(["fits"]);
  editBase(answerFile, "three", "four");
  expect(listStates()).toEqual(["base changed"]);
});

it("keeps a retitled answer's text if an edition only pinned its heading, and has no copy of the pinned text", () => {
  moveAnswer();
  const { hash } = listAnswers(readChapter())[0]!.heading;
  writeEdition(`blocks:\n  - { replace: "${id}#how-many", pin: "${hash}", why: Ours., text: "### How many" }\n`);
  retitleAnswer();
  expect(listBlockTexts(id)).toContain("Use three.");
  expect(listStates()).toEqual(["fits"]);
});
