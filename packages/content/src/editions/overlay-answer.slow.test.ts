import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, it } from "vitest";
import { stringify } from "yaml";
import { listAnswers } from "../parse/answers.ts";
import { renderChapterMarkdown } from "../render/chapter-markdown.ts";
import { renderExcerpt } from "../render/render-excerpt.ts";
import { listSearchEntries } from "../search/index.ts";
import {
  assemble,
  catchErrorMessage,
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

const page = "operate/series";
const edit = (from: string, to: string): void => editBase(`${page}.md`, from, to);
const answer = ["Which queue?", "Use a table.", "Exceptions", "Kafka replays."];
const bystander = ["Which cache?", "None. See queues and more.", "Setup", "Install it."];

beforeEach(() => {
  edit("\n---\n", "\nemergencies: [which-queue]\nformerly: { queues: which-queue }\n---\n");
  const sections = [
    "## In production",
    "### Which queue?\n\nUse a table.\n\n#### Exceptions\n\nKafka replays.",
    "### Which cache?\n\nNone. See [queues](#queues) and [more](#exceptions).",
    "### Setup\n\nInstall it.",
    "## Limits\n\n### Not an answer?",
  ];
  edit("## Limits", sections.join("\n\n"));
});

function override(action: string, id: string, text?: string): void {
  writeEdition(stringify({ blocks: [{ [action]: `${page}#${id}`, why: "Ours.", text }] }));
  pin();
}

function listProduction(id = page): readonly string[] {
  const texts = listBlockTexts(id);
  return texts.slice(texts.indexOf("In production") + 1, texts.indexOf("Limits"));
}

const getChapter = () => findChapter(assemble(), page)!;
const getState = () => assemble().overrides[0]!.state;

it.each([
  ["### Which queue?\n\nUse SQS.", "Which queue?"],
  ["Use SQS.", "Which queue?"],
  ["### Which broker?\n\nUse SQS.", "Which broker?"],
])("replaces a whole answer with %j, which takes over its anchors and urgency", (text, question) => {
  override("replace", "which-queue", text);
  expect(listProduction()).toEqual([question, "Use SQS.", ...bystander]);
  const chapter = getChapter();
  const answers = listAnswers(chapter);
  expect(answers.map(({ isEmergency }) => isEmergency)).toEqual([true, false]);
  expect(chapter.formerIds.get("queues")).toBe(answers[0]!.heading.id);
  const html = renderExcerpt(
    answers.flatMap(({ body }) => body),
    chapter,
    { glossary: new Map(), renderClaim: () => "" },
  );
  expect(html).toContain('<p>Use SQS.</p>\n<p>None. See <a href="/operate/series/#queues">');
  expect(assemble().warnings).toEqual([]);
});

it("hides a whole answer", () => {
  override("hide", "which-queue");
  expect(listProduction()).toEqual(bystander);
  expect(assemble().warnings).toEqual([]);
});

it.each([
  ["replace", "which-queue", "### Which queue?\n\nUse SQS.\n\nOr ask.", "Use SQS."],
  ["replace", "which-queue", "1. Stop.\n\n2. Ask.\n\nThen wait.", "Stop. Ask."],
  ["replace", "queues", "### Which broker?", "Use a table."],
  ["after", "which-queue", "Tell us first.", "Tell us first. Use a table."],
  ["after", "in-production", "### Who pays?\n\nWe do.\n\nAlways.", "We do."],
])("shows the same default in search and in lists: %s %s with %j", (action, id, text, expected) => {
  override(action, id, text);
  const chapter = getChapter();
  const markdown = renderChapterMarkdown(chapter, () => ({ description: "", control: "", leavesOut: "" }));
  const leads = listSearchEntries(new Map([[page, markdown]])).flatMap(({ lead }) => lead ?? []);
  expect(leads[0]).toBe(expected);
  expect(listAnswers(chapter).map(({ lead }) => lead.flatMap((block) => block.text.split("\n")).join(" "))).toEqual(
    leads,
  );
});

it("reports a change anywhere in the answer, and nowhere else", () => {
  override("replace", "which-queue", "Use SQS.");
  edit("None.", "Redis.");
  expect(getState()).toBe("fits");
  edit("Kafka replays.", "Kafka is slow.");
  expect(assemble().overrides).toMatchObject([{ state: "base changed", baseThen: answer.join("\n\n") }]);
  pin();
  expect(getState()).toBe("fits");
});

it("still covers an answer whose question was reworded", () => {
  override("hide", "which-cache");
  edit("### Which cache?", "### Do we cache?");
  edit("formerly: {", "formerly: { which-cache: do-we-cache,");
  expect(listProduction()).toEqual([...answer, "Setup", "Install it."]);
});

it("hides nothing else once the answer is gone", () => {
  override("hide", "which-cache");
  edit("### Which cache?", "");
  expect(listProduction()).toEqual([...answer, ...bystander.slice(1)]);
  expect(getState()).toBe("base gone");
});

it.each([
  ["How do I start?", " setup: how-do-i-start,"],
  ["Setup?", ""],
])("keeps an override to the heading when that becomes %j, even after pinning again", (question, formerly) => {
  override("replace", "setup", "### Our setup");
  edit("### Setup", `### ${question}`);
  edit("formerly: {", `formerly: {${formerly}`);
  expect(listProduction().slice(-2)).toEqual(["Our setup", "Install it."]);
  expect(assemble().warnings).toEqual([]);
  pin();
  expect(listProduction().slice(-2)).toEqual(["Our setup", "Install it."]);
});

it("rejects an emergency that isn't an answer", () => {
  writeEdition("");
  edit("[which-queue]", "[not-an-answer]");
  expect(catchErrorMessage()).toContain('"emergencies" names "not-an-answer"');
});

it("hides only the heading for a former ID", () => {
  edit("#### Exceptions", "### Exceptions");
  override("hide", "queues");
  expect(listProduction()).toEqual([...answer.slice(1), ...bystander]);
});

it("keeps the question above a replacement that starts with a subsection", () => {
  override("replace", "which-queue", "#### Jobs\n\nUse SQS.");
  expect(listProduction()).toEqual(["Which queue?", "Jobs", "Use SQS.", ...bystander]);
});

it("keeps a box for leaders that's written inside a hidden answer", () => {
  const [box] = /:::lens\{for=executive\}[^]*?:::/.exec(readFileSync(join(paths.book, `${page}.md`), "utf8"))!;
  edit(box, "");
  edit("Kafka replays.", box);
  override("hide", "which-queue");
  expect(getChapter().blocks.map(({ id }) => id)).toContain("for-executive");
});

describe.each(["forwards it", "doesn't forward it", "is removed"])("if an answer moves and its chapter %s", (fate) => {
  it.each([
    ["replace", "Use SQS.", ["Which queue?", "Use SQS."]],
    ["after", "Ask us.", ["Which queue?", "Ask us.", "Use a table."]],
    ["hide", undefined, []],
  ])("applies %s in the new chapter", (action, text, expected) => {
    override(action, "which-queue", text);
    const section = "### Which queue?\n\nUse a table.";
    editBase("physics/reads.md", "## Limits", `## In production\n\n${section}\n\n### Which log?\n\nAny.\n\n## Limits`);
    edit(section, "### Which queue library?");
    edit("[queues](#queues)", "queues");
    const moved = fate === "forwards it" ? 'moved: { which-queue: "physics/reads#which-queue" }' : "";
    edit("emergencies: [which-queue]\nformerly: { queues: which-queue }", moved);
    if (fate === "is removed") {
      rmSync(join(paths.book, `${page}.md`));
      write("parts.yaml", "- { id: physics, title: Physics, summary: Laws., chapters: [reads] }\n", paths.book);
    }
    expect(listProduction("physics/reads")).toEqual([...expected, "Which log?", "Any."]);
    expect(listBlockTexts(page)).not.toContain(text);
    expect(assemble()).toMatchObject({ warnings: [], overrides: [{ movedTo: "physics/reads#which-queue" }] });
  });
});

it("doesn't guess between two chapters that now ask the same question", () => {
  override("replace", "which-queue", "Use SQS.");
  const section = "### Which queue?\n\nUse a table.";
  editBase("physics/reads.md", "## Limits", `## In production\n\n${section}\n\n## Limits`);
  const copy = readFileSync(join(paths.book, "physics/reads.md"), "utf8").replaceAll("new-then-old", "twenty");
  write("physics/writes.md", copy, paths.book);
  rmSync(join(paths.book, `${page}.md`));
  write("parts.yaml", "- { id: physics, title: Physics, summary: Laws., chapters: [reads, writes] }\n", paths.book);
  for (const id of ["physics/reads", "physics/writes"]) expect(listProduction(id)).toContain("Use a table.");
  expect(listBlockTexts(page)).toContain("Use SQS.");
});
