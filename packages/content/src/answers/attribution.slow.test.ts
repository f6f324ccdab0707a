import { join } from "node:path";
import { beforeEach, expect, it } from "vitest";
import { assemble, editBase, paths, pin, useEdition, write, writeEdition } from "../editions/edition.fixture.ts";
import { listAnswerPages } from "./answer-pages.ts";
import { describeAttribution } from "./attribution.ts";

useEdition();

const stock = "General advice from Fieldbook, drafted by an AI model.";
const untouched = `${stock} Acme hasn’t reviewed or changed it.`;
const changed = `${stock} Acme has changed it, but hasn’t recorded a review.`;
const review = `- { date: 2026-12-01, practice: operate/series, from: assess, to: assess, who: Ada, why: Read., review: All of it. }\n`;

beforeEach(() => {
  const includes = '## In production\n\n::answer{id="how-many"}\n\n::answer{id="how-big"}\n\n## Limits';
  editBase("operate/series.md", "## Limits", includes);
  write(
    "answers/how-many.md",
    "---\ntitle: How many?\ntopic: databases\n---\n\nUse three.\n\nNever two.\n",
    paths.book,
  );
  write("answers/how-big.md", "---\ntitle: How big?\ntopic: databases\n---\n\nStart small.\n", paths.book);
  writeEdition("");
});

const listLines = (dir?: string) => listAnswerPages(assemble(dir)).map((page) => describeAttribution(page, "Acme"));

/** Writes an edition with one pinned entry for the first answer's last paragraph. */
function changeParagraph(action: string, text = ""): void {
  const { id } = listAnswerPages(assemble())[0]!.body[1]!;
  writeEdition(`blocks:\n  - { ${action}: "operate/series#${id}", why: Ours., ${text} }\n`);
  pin();
}

it("names the author, and only mentions a company in an edition", () => {
  expect(describeAttribution(listAnswerPages(assemble())[0]!, undefined)).toBe(stock);
  expect(listLines()).toEqual([untouched, untouched]);
});

it.each([
  ["replace", "text: Never four."],
  ["after", "text: Ask us first."],
  ["hide", ""],
])("reports a %s entry, on that answer alone", (action, text) => {
  changeParagraph(action, text);
  expect(listLines()).toEqual([changed, untouched]);
});

it("remembers a block that a base edition hid", () => {
  changeParagraph("hide");
  const child = join(paths.tmp, "child");
  write("edition.yaml", "title: Child\nowner: Acme\nbase: ours\n", child);
  write("answers/how-big.md", "Start big.\n", child);
  expect(listLines(child)).toEqual([changed, undefined]);
});

it("has no line for a full replacement, or for a company's own answer", () => {
  const added =
    "after: operate/series#in-production\n    why: Ours.\n    text: |\n      ### Who approves?\n\n      Ada does.";
  writeEdition(`blocks:\n  - ${added}\n`, { "answers/how-many.md": "Use five.\n" });
  pin();
  expect(listLines()).toEqual([undefined, undefined, untouched]);
});

/** Replaces the chapter with a copy that includes both answers. */
function copyChapter(dir: string, base: string, afterFirst = "", frontMatter = ""): void {
  const plan = `base: ${base}\npages:\n  - { replace: operate/series, why: Ours. }\n`;
  write("edition.yaml", `title: Copy\nowner: Acme\n${plan}`, dir);
  const answers = `::answer{id="how-many"}\n\n${afterFirst}\n\n::answer{id="how-big"}`;
  write("pages/operate/series.md", `---\ntitle: Ours\n${frontMatter}---\n\n## In production\n\n${answers}\n`, dir);
}

it.each([
  ["", [untouched, untouched]],
  ["Ask us first.", [changed, untouched]],
  ["### Who approves?\n\nAda does.", [untouched, undefined, untouched]],
])("has the line on the answers that a company's copy of a chapter includes, with %j between them", (text, lines) => {
  copyChapter(paths.dir, "fieldbook", text);
  expect(listLines()).toEqual(lines);
});

it("forgets a base edition's change once the chapter is replaced", () => {
  changeParagraph("hide");
  const child = join(paths.tmp, "child");
  copyChapter(child, "ours");
  expect(listLines(child)).toEqual([untouched, untouched]);
});

it("reports a review in the front matter of a company's copy of the chapter", () => {
  copyChapter(paths.dir, "fieldbook", "", "owner: Ada\nreviewed: 2026-12-01\n");
  expect(listLines()[0]).toContain("on 2026-12-01");
});

it("reports the company's review, but not one in the handbook's ledger", () => {
  write("ledger.yaml", review, paths.book);
  expect(listLines()).toEqual([untouched, untouched]);
  changeParagraph("replace", "text: Never four.");
  write("ledger.yaml", review);
  expect(listLines()).toEqual([
    `${stock} Acme has changed it, and last reviewed its chapter on 2026-12-01.`,
    `${stock} Acme hasn’t changed it, and last reviewed its chapter on 2026-12-01.`,
  ]);
});
