import { rmSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, it } from "vitest";
import { stringify } from "yaml";
import { listAnswerPages } from "../answers/answer-pages.ts";
import { listAnswers } from "../parse/answers.ts";
import { renderChapterMarkdown } from "../render/chapter-markdown.ts";
import { listSearchEntries } from "../search/index.ts";
import { assemble, editBase, listBlockTexts, paths, pin, useEdition, write, writeEdition } from "./edition.fixture.ts";

useEdition();

const page = "operate/series";
const edit = (from: string, to: string): void => editBase(`${page}.md`, from, to);
const include = (id: string): string => `::answer{id="${id}"}`;
const cacheBody = "Use none.\n\n**Warning:** Caches go stale.";
const cache = ["Use none.", "Warning: Caches go stale."];

function writeAnswer(id: string, title: string, body: string): void {
  write(`answers/${id}.md`, `---\ntitle: ${title}\ntopic: databases\n---\n\n${body}\n`, paths.book);
}

beforeEach(() => {
  edit("## Limits", `## In production\n\n${include("queue")}\n\n${include("cache")}\n\n## Limits`);
  writeAnswer("queue", "Which queue?", "Use a table.");
  writeAnswer("cache", "Which cache?", cacheBody);
  write("released-answers.json", JSON.stringify({ releases: { [page]: { queue: "1 2", cache: "2" } } }), paths.book);
});

const listPages = () =>
  Object.fromEntries(listAnswerPages(assemble()).map(({ id, body }) => [id, body.map(({ text }) => text)]));

function writeEntry(action: string, text?: string): void {
  writeEdition(stringify({ blocks: [{ [action]: `${page}#queue`, why: "Ours.", text }] }));
}

function removeAnswer(id: string, replacement = ""): void {
  edit(include(id), replacement);
  rmSync(join(paths.book, `answers/${id}.md`));
}

function removeQueue(formerly: string): void {
  removeAnswer("queue");
  edit("owner:", `formerly: { ${formerly} }\nowner:`);
}

describe.each([
  ["an entry", () => writeEntry("replace", "Use Kafka.")],
  ["an entry with a title", () => writeEntry("replace", "### Which queue?\n\nUse Kafka.")],
  ["a file", () => writeEdition("", { "answers/queue.md": "Use Kafka." })],
])("%s that replaces an answer", (_, override) => {
  beforeEach(() => {
    override();
    pin();
  });

  it("leads the answer that it was merged into, and hides none of it", () => {
    removeQueue("queue: cache");
    expect(listPages()).toEqual({ "answers/cache": ["Which queue? Use Kafka.", ...cache] });
    expect(assemble().overrides).toMatchObject([{ id: `${page}#queue`, state: "base gone" }]);
    const { chapter } = listAnswerPages(assemble())[0]!;
    const markdown = renderChapterMarkdown(chapter, () => ({ description: "", control: "", leavesOut: "" }));
    expect(listSearchEntries(new Map([[page, markdown]])).find(({ id }) => id.endsWith("#cache"))).toMatchObject({
      lead: "Which queue? Use Kafka. Use none.",
      warning: cache[1],
    });
  });

  it("leads a new answer that two were merged into", () => {
    removeQueue("queue: both, cache: both");
    writeAnswer("both", "Which store?", cacheBody);
    removeAnswer("cache", include("both"));
    expect(listPages()).toEqual({ "answers/both": ["Which queue? Use Kafka.", ...cache] });
  });

  it("still replaces it after a rename", () => {
    writeAnswer("both", "Which broker?", "Use SQS.");
    edit(include("queue"), `${include("both")}${include("queue")}`);
    removeQueue("queue: both");
    expect(listPages()).toEqual({ "answers/both": ["Use Kafka."], "answers/cache": cache });
  });

  it("stays an answer once ours is cut", () => {
    removeQueue("queue: in-production");
    expect(listPages()).toEqual({ "answers/which-queue": ["Use Kafka."], "answers/cache": cache });
  });

  it("leads the lesson's section that took over", () => {
    removeQueue("queue: queues");
    edit("## In production", "## Storage\n\n### Queues\n\nThey fill up.\n\n## In production");
    expect(listBlockTexts(page).join("|")).toContain("Queues|Which queue? Use Kafka.|They fill up.");
  });
});

it("doesn't hide the answer that a hidden one was merged into", () => {
  writeEntry("hide");
  pin();
  removeQueue("queue: cache");
  expect(listPages()).toEqual({ "answers/cache": cache });
});

it("finds the warning below the line for managed services", () => {
  writeEdition("");
  writeAnswer("cache", "Which cache?", cacheBody.replace("\n\n", "\n\n**On a managed service:** Ask.\n\n"));
  const { chapter } = listAnswerPages(assemble())[0]!;
  const markdown = renderChapterMarkdown(chapter, () => ({ description: "", control: "", leavesOut: "" }));
  expect(listSearchEntries(new Map([[page, markdown]])).find(({ id }) => id.endsWith("#cache"))?.warning).toBe(
    cache[1],
  );
  expect(listAnswers(chapter)[1]!.warning?.text).toBe(cache[1]);
});

it("shows both files when their answers were merged", () => {
  writeEdition("", { "answers/queue.md": "Use Kafka.", "answers/cache.md": "Use Redis." });
  removeQueue("queue: cache");
  expect(listPages()).toEqual({ "answers/cache": ["Use Redis.", "Use Kafka."] });
});
