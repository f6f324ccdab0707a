import { readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, it } from "vitest";
import { stringify } from "yaml";
import { listAnswerPages, listRemovedAnswerPages } from "../answers/answer-pages.ts";
import { renderAnswer } from "../render/render-answer.ts";
import { assemble, editBase, paths, pin, useEdition, write, writeEdition } from "./edition.fixture.ts";

useEdition();

/* "queue" is merged into "cache", and "disk" is a bystander. */

const keptChapter = "operate/series";
const cache = `${keptChapter}#cache`;
const include = (id: string): string => `::answer{id="${id}"}\n\n`;
const bystander = { "answers/disk": ["Use an SSD."] };
const ours = ["Use none.", "Use a table."];
const withTopic = "Use Kafka.\n\n### Which topic?\n\nOne.";

function writeAnswer(id: string, body: string, extra = ""): void {
  write(`answers/${id}.md`, `---\ntitle: Which ${id}?\ntopic: databases\n${extra}---\n\n${body}\n`, paths.book);
}

function plan(lists: Record<string, object[]>, files: Record<string, string> = {}): void {
  const entries = Object.entries(lists).map(([name, items]) => [
    name,
    items.map((item) => ({ ...item, why: "Ours." })),
  ]);
  writeEdition(entries.length === 0 ? "" : stringify(Object.fromEntries(entries)), files);
}

const listPages = () =>
  Object.fromEntries(listAnswerPages(assemble()).map(({ id, body }) => [id, body.map(({ text }) => text)]));

const listProblems = () => assemble().warnings.map(({ problem }) => problem);

function writeBook(home: string): void {
  editBase(`${keptChapter}.md`, "## Limits", `## In production\n\n${include("disk")}${include("cache")}## Limits`);
  const heading = home === keptChapter ? "" : "## In production\n\n";
  editBase(`${home}.md`, "## Limits", `${heading}${include("queue")}## Limits`);
  writeAnswer("disk", "Use an SSD.");
  writeAnswer("cache", "Use none.");
  writeAnswer("queue", "Use a table.\n\nPoll it.");
  const releases = {
    [home]: { queue: "1" },
    [keptChapter]: { cache: "1", ...(home === keptChapter && { queue: "1" }) },
  };
  const released = { releases, titles: { [home]: { queue: "Which queue?" } } };
  write("released-answers.json", JSON.stringify(released), paths.book);
}

function merge(home: string): void {
  const forward = home === keptChapter ? "formerly: { queue: cache }" : `moved: { queue: "${cache}" }`;
  editBase(`${home}.md`, include("queue"), "");
  editBase(`${home}.md`, "\n---\n", `\n${forward}\n---\n`);
  rmSync(join(paths.book, "answers/queue.md"));
  writeAnswer("cache", ours.join("\n\n"), `merged: ["${home}#queue"]\n`);
}

/** An edition's entries and files. */
type Layer = readonly [blocks: object[], files?: Record<string, string>];

function pinLayers([baseBlocks, baseFiles]: Layer, [blocks, files]: Layer): void {
  plan({ blocks: baseBlocks }, baseFiles);
  pin();
  renameSync(paths.dir, join(paths.tmp, "company"));
  plan({ blocks }, files);
  const text = readFileSync(join(paths.dir, "edition.yaml"), "utf8");
  write("edition.yaml", text.replace("base: fieldbook", "base: company").replace("Our handbook", "Team"));
  pin();
}

describe.each([keptChapter, "physics/reads"])("an answer that was merged out of %s", (home) => {
  const queue = `${home}#queue`;
  const kafka = { replace: queue, text: "Use Kafka." };
  const redis = { replace: cache, text: "Use Redis." };
  const kafkaFile = { "answers/queue.md": "Use Kafka." };
  const redisFile = { "answers/cache.md": "Use Redis." };
  const titled = { replace: queue, text: "### Which queue?\n\nUse Kafka." };
  const lead = "Which queue? Use Kafka.";
  const both = [lead, "Use Redis."];
  const onOwnPage = { "answers/queue": ["Use Kafka."] };
  const onMergedPage = (...texts: string[]) => ({ "answers/cache": texts });
  beforeEach(() => writeBook(home));

  it.each<[string, object[], Record<string, string>, object]>([
    ["an entry", [kafka], {}, onMergedPage(lead, ...ours)],
    ["an entry with a title", [titled], {}, onMergedPage(lead, ...ours)],
    ["a file", [], kafkaFile, onMergedPage(lead, ...ours)],
    ["two entries", [titled, redis], {}, onMergedPage(...both)],
    ["two files", [], { ...kafkaFile, ...redisFile }, onMergedPage(...both)],
    ["an entry and the page's own file", [kafka], redisFile, onMergedPage(...both)],
    ["a file and the page's own entry", [redis], kafkaFile, onMergedPage(...both)],
    ["a file and a new question", [{ ...redis, text: "### Why?\n\nUse Redis." }], kafkaFile, onMergedPage(...both)],
    ["a hide", [{ hide: queue }], {}, onMergedPage(...ours)],
    ["two hides", [{ hide: queue }, { hide: cache }], {}, {}],
    ["a hide and the page's own file", [{ hide: queue }], redisFile, onMergedPage("Use Redis.")],
    ["an entry and the page's own hide", [{ hide: cache }, kafka], {}, onOwnPage],
    ["a file and the page's own hide", [{ hide: cache }], kafkaFile, onOwnPage],
    ["a note", [{ after: queue, text: "Ask Ann." }], {}, onMergedPage("Ask Ann.", ...ours)],
    [
      "a note and the page's own hide",
      [{ before: queue, text: "Ask Ann." }, { hide: cache }],
      {},
      { "answers/queue": ["Ask Ann."] },
    ],
    [
      "a note, an entry, and the page's own hide",
      [{ after: queue, text: "Ask Ann." }, kafka, { hide: cache }],
      {},
      { "answers/queue": ["Use Kafka.", "Ask Ann."] },
    ],
    [
      "an entry that adds an answer",
      [{ ...kafka, text: withTopic }],
      {},
      { ...onMergedPage(lead, ...ours), "answers/which-topic": ["One."] },
    ],
    [
      "an entry that adds an answer, a note, and the page's own hide",
      [{ ...kafka, text: withTopic }, { after: queue, text: "Ask Ann." }, { hide: cache }],
      {},
      { "answers/queue": ["Use Kafka.", "Ask Ann."], "answers/which-topic": ["One."] },
    ],
  ])("follows %s, before and after pinning again", (_, blocks, files, expected) => {
    plan({ blocks }, files);
    pin();
    merge(home);
    for (const isPinned of [false, true]) {
      if (isPinned) pin();
      expect(listPages()).toEqual({ ...bystander, ...expected });
      expect(listProblems()).toEqual([]);
      const book = assemble();
      expect(new Set(book.overrides.map(({ state }) => state))).toEqual(new Set([isPinned ? "fits" : "base changed"]));
      const redirects = listRemovedAnswerPages(book);
      if (!("answers/cache" in expected)) expect(redirects.get("answers/cache")).toContain(`${keptChapter}#`);
      if ("answers/queue" in expected) continue;
      expect(redirects.get("answers/queue")).toContain("answers/cache" in expected ? `${keptChapter}#` : `${home}#`);
    }
  });

  it.each<[string, Layer, Layer, object]>([
    ["the page", [[], redisFile], [[kafka]], onMergedPage(...both)],
    ["the page, and hides the other ID", [[], redisFile], [[{ hide: queue }]], onMergedPage("Use Redis.")],
    ["the old ID", [[], kafkaFile], [[redis]], onMergedPage(...both)],
    ["the old ID and its title", [[titled]], [[], redisFile], onMergedPage(...both)],
    ["both IDs", [[kafka, { ...redis, text: "Use RAM." }]], [[], redisFile], onMergedPage(...both)],
    ["the same ID", [[{ ...kafka, text: "Use SQS." }]], [[], kafkaFile], onMergedPage(lead, ...ours)],
    ["the same ID, and hides that section", [[kafka]], [[{ hide: queue }]], onMergedPage(...ours)],
    [
      "the same ID, and adds a note",
      [[kafka]],
      [[{ after: queue, text: "Ask Ann." }]],
      onMergedPage("Ask Ann.", lead, ...ours),
    ],
    ["the old ID, and hides the page", [[], kafkaFile], [[{ hide: cache }]], { "answers/queue": [lead] }],
    [
      "the old ID with a note",
      [[{ after: queue, text: "Ask Ann." }]],
      [[redis]],
      onMergedPage("Ask Ann.", "Use Redis."),
    ],
  ])("extends a base edition that changed %s", (_, base, own, expected) => {
    pinLayers(base, own);
    const { length } = assemble().overrides;
    merge(home);
    expect(listPages()).toEqual({ ...bystander, ...expected });
    expect(listProblems()).toEqual([]);
    expect(assemble().overrides).toHaveLength(length);
  });

  it.each<[string, Layer, object]>([
    [queue, [[], redisFile], { "answers/cache": ["Use Redis."] }],
    [queue, [[redis]], { "answers/cache": ["Use Redis."] }],
    [cache, [[], kafkaFile], { "answers/queue": ["Use Kafka."] }],
  ])("keeps its own text when a base edition hides %s", (hide, own, expected) => {
    pinLayers([[{ hide }]], own);
    merge(home);
    expect(listPages()).toEqual({ ...bystander, ...expected });
  });

  it.each([
    { hide: `${keptChapter}#cache-setup` },
    { hide: cache },
    { replace: `${keptChapter}#cache-setup`, text: "Use Redis." },
  ])("keeps its own page when %j removes the title that a base edition gave the merged page", (entry) => {
    pinLayers([[{ replace: cache, text: "### Cache setup\n\nUse RAM." }]], [[kafka, entry]]);
    const before = listPages();
    expect(before).toEqual({ ...bystander, ...onOwnPage });
    merge(home);
    expect(listPages()).toEqual(before);
  });

  it.each([
    [
      queue,
      /edition\.yaml:5: "Which queue\?" was merged .* hides none of the handbook's text.*"hide: operate\/series#cache"/,
      1,
    ],
    [cache, /edition\.yaml:5: This page was merged with "Which queue\?", so this hides all of it/, 0],
  ])("reports what hiding %s does", (hide, notice, noticesAfterPinning) => {
    plan({ blocks: [{ hide }] });
    pin();
    merge(home);
    expect(assemble().notices).toEqual([expect.stringMatching(notice)]);
    pin();
    expect(assemble().notices).toHaveLength(noticesAfterPinning);
  });

  it("doesn't report a note, which never replaced anything", () => {
    plan({ blocks: [{ after: queue, text: "Ask Ann." }] });
    pin();
    merge(home);
    expect(assemble().notices).toEqual([]);
  });

  it("doesn't repeat the old title if the merged page took it", () => {
    plan({ blocks: [kafka] });
    pin();
    merge(home);
    editBase("answers/cache.md", "Which cache?", "Which queue?");
    expect(listPages()).toEqual({ ...bystander, ...onMergedPage("Use Kafka.", ...ours) });
  });

  it("keeps the page's and a file's search terms, and the links to the file's subheadings", () => {
    const text = "---\nerrors: [Lag]\nquestions: [Kafka?]\n---\n\n[Go](#steps)\n\n## Steps\n\nUse Kafka.";
    plan({}, { "answers/queue.md": text });
    merge(home);
    editBase("answers/cache.md", "merged:", "errors: [Miss]\nmerged:");
    expect(listPages()).toEqual({ ...bystander, ...onMergedPage("Which queue? Go", "Steps Use Kafka.", ...ours) });
    const { heading, anchors } = listAnswerPages(assemble()).at(-1)!;
    expect(heading.answer).toMatchObject({ errors: ["Miss", "Lag"], questions: ["Kafka?"] });
    expect(anchors.get("steps")).toBe("/answers/cache/");
    expect(listProblems()).toEqual([]);
  });

  it("keeps a file's search terms when the merged page is hidden", () => {
    plan({ blocks: [{ hide: cache }] }, { "answers/queue.md": "---\nerrors: [Lag]\n---\n\nUse Kafka." });
    pin();
    merge(home);
    expect(listAnswerPages(assemble()).find(({ id }) => id === "answers/queue")?.errors).toEqual(["Lag"]);
  });

  it.each<[string, ...Layer]>([
    ["an entry", [{ ...kafka, text: "1. Use Kafka." }], {}],
    ["a file", [], { "answers/queue.md": "1. Use Kafka." }],
  ])("still says that we haven't run our steps below %s", (_, blocks, files) => {
    const notice = "We haven't run these steps.";
    plan({ blocks }, files);
    pin();
    merge(home);
    editBase("answers/cache.md", "Use a table.", `${notice}\n\n1. Use a table.\n\n::runbook[Not run.]`);
    expect(listPages()["answers/cache"]!.slice(0, -1)).toEqual([
      "Which queue?",
      "Use Kafka.",
      "Use none.",
      notice,
      "Use a table.",
    ]);
  });

  it("follows an entry that was never pinned", () => {
    plan({ blocks: [kafka] });
    merge(home);
    expect(listPages()).toEqual({ ...bystander, "answers/cache": [lead, ...ours] });
  });

  it("keeps replaced paragraphs in order when a file replaces the page", () => {
    plan({});
    const ids = listAnswerPages(assemble())
      .find(({ id }) => id === "answers/queue")!
      .body.map(({ id }) => id);
    write("released-sections.json", JSON.stringify({ [home]: { queue: ids.join(" ") } }), paths.book);
    plan({ blocks: ids.map((id, index) => ({ replace: `${home}#${id}`, text: `Step ${index}.` })) }, redisFile);
    pin();
    merge(home);
    expect(listPages()).toEqual({ ...bystander, "answers/cache": ["Which queue? Step 0.", "Step 1.", "Use Redis."] });
  });

  it.each([
    ["replace", "Use Kafka.", [lead]],
    ["hide", undefined, []],
  ])("doesn't let a paragraph's entry %s one that covers both answers now", (action, text, first) => {
    plan({});
    const { id } = listAnswerPages(assemble()).find((page) => page.id === "answers/queue")!.body[0]!;
    write("released-sections.json", JSON.stringify({ [home]: { queue: id } }), paths.book);
    plan({ blocks: [{ [action]: `${home}#${id}`, text }] });
    pin();
    merge(home);
    editBase("answers/cache.md", "Use a table.", "Use a table, uncached.");
    for (const isPinned of [false, true]) {
      if (isPinned) pin();
      expect(listPages()).toEqual({ ...bystander, ...onMergedPage(...first, "Use none.", "Use a table, uncached.") });
      expect(listProblems()).toEqual([]);
    }
  });

  it("replaces a paragraph that the merged page kept word for word", () => {
    plan({});
    const { id } = listAnswerPages(assemble()).find((page) => page.id === "answers/queue")!.body[0]!;
    write("released-sections.json", JSON.stringify({ [home]: { queue: id } }), paths.book);
    plan({ blocks: [{ replace: `${home}#${id}`, text: "Use Kafka." }] });
    pin();
    merge(home);
    expect(listPages()).toEqual({ ...bystander, ...onMergedPage("Use none.", "Use Kafka.") });
  });

  it("follows a reworded paragraph that moved to the lesson instead of the merged page", () => {
    plan({});
    const { id } = listAnswerPages(assemble()).find((page) => page.id === "answers/queue")!.body[1]!;
    write("released-sections.json", JSON.stringify({ [home]: { queue: id } }), paths.book);
    plan({ blocks: [{ replace: `${home}#${id}`, text: "Use Kafka." }] });
    pin();
    merge(home);
    editBase(`${home}.md`, "## In production", "Poll it often.\n\n## In production");
    expect(listPages()).toEqual({ ...bystander, ...onMergedPage(...ours) });
    const texts = assemble().parts.flatMap(({ chapters }) =>
      chapters.flatMap(({ blocks }) => blocks.map(({ text }) => text)),
    );
    expect(texts).toContain("Use Kafka.");
    expect(texts).not.toContain("Poll it often.");
  });

  it("keeps the merged page when an entry replaced only its title with text", () => {
    editBase("answers/cache.md", "Which cache?", "Caching");
    plan({ blocks: [redis] });
    pin();
    merge(home);
    expect(listPages()).toEqual({ ...bystander, ...onMergedPage("Use Redis.", ...ours) });
  });

  it("keeps links to the merged page when the old ID is hidden", () => {
    plan({ blocks: [{ hide: queue }] }, { "answers/disk.md": `[Cache](../${keptChapter}.md#cache)` });
    pin();
    merge(home);
    const book = assemble();
    const disk = listAnswerPages(book).find(({ id }) => id === "answers/disk")!;
    expect(renderAnswer(disk, { ...book, renderClaim: () => "" }).body).toContain(`href="/${keptChapter}/#cache"`);
  });

  it("keeps links to it, and from it to its old chapter", () => {
    const files = {
      "answers/queue.md": "[A](#limits)",
      "answers/disk.md": `[B](queue.md) [C](../${keptChapter}.md#cache)`,
    };
    plan({}, files);
    pin();
    merge(home);
    const book = assemble();
    const html = listAnswerPages(book).map((page) => renderAnswer(page, { ...book, renderClaim: () => "" }).body);
    expect(html.join().match(/(?<=href=")[^"]+/g)).toEqual([
      `/${keptChapter}/#cache`,
      `/${keptChapter}/#cache`,
      `/${home}/#limits`,
    ]);
    expect(listProblems()).toEqual([]);
  });

  it.each([
    ["includes it", include("queue"), kafkaFile, { "answers/cache": [lead, ...ours] }],
    ["rewrote it", "### Queue\n\nUse SQS.\n\n", {}, { "answers/cache": ours, "answers/queue": ["Use SQS."] }],
  ])("works with a copy of its chapter that %s", (_, section, files, expected) => {
    const copy = readFileSync(join(paths.book, `${home}.md`), "utf8").replace(
      include("queue"),
      `## More\n\n[It](#queue)\n\n${section}`,
    );
    plan({ pages: [{ replace: home }] }, { ...files, [`pages/${home}.md`]: copy });
    pin();
    merge(home);
    expect(listPages()).toEqual({ ...bystander, ...expected });
    expect(listProblems()).toEqual([]);
  });
});

it.each([
  ["an entry", [{ replace: "physics/reads#queue", text: "Use Kafka." }], {}, { "answers/queue": ["Use Kafka."] }],
  ["a file", [], { "answers/queue.md": "Use Kafka." }, { "answers/queue": ["Use Kafka."] }],
  [
    "an entry that adds an answer",
    [{ replace: "physics/reads#queue", text: withTopic }],
    {},
    { "answers/queue": ["Use Kafka."], "answers/which-topic": ["One."] },
  ],
  [
    "a file with a subheading",
    [],
    { "answers/queue.md": withTopic },
    { "answers/queue": ["Use Kafka.", "Which topic?", "One."] },
  ],
])("keeps %s on its own page when the merged answer's chapter is hidden", (_, blocks, files, expected) => {
  writeBook("physics/reads");
  plan({ pages: [{ hide: keptChapter }], blocks }, files);
  pin();
  merge("physics/reads");
  expect(listPages()).toEqual(expected);
});
