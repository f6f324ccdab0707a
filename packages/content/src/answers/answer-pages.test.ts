import { join } from "node:path";
import { beforeEach, expect, it } from "vitest";
import { stringify } from "yaml";
import {
  assemble,
  claims,
  editBase,
  paths,
  pin,
  useEdition,
  write,
  writeEdition,
} from "../editions/edition.fixture.ts";
import { pinEdition } from "../editions/pin-edition.ts";
import { renderAnswer } from "../render/render-answer.ts";
import { renderChapterTabs } from "../render/render-chapter-tabs.ts";
import { findAnswerUrl, listAnswerPages, listRemovedAnswerPages } from "./answer-pages.ts";
import { findAnswerLesson, listRelatedAnswers } from "./related.ts";

useEdition();

const chapter = "operate/series";
const why = "Ours.";
const queue = ["Which queue?", "Use a table."];
const drain = ["Draining", "Pause it.", "Basis: Not run."];

function writeQueue(body: string): void {
  write(
    "answers/queue.md",
    `---\ntitle: Which queue?\ntopic: queues\nerrors: [It's full]\n---\n\n${body}\n`,
    paths.book,
  );
}

beforeEach(() => {
  writeQueue("Use a table.");
  const sections =
    '## Theory\n\nText.\n\n## In production\n\n::answer{id="queue"}\n\n### Draining\n\nPause it.\n\n::runbook[Not run.]';
  editBase(`${chapter}.md`, "\n---\n", "\nformerly: { brokers: queue }\n---\n");
  editBase(`${chapter}.md`, "## Limits", `${sections}\n\n### Setup\n\nInstall it.\n\n## Limits`);
  writeEdition("");
});

function override(...entries: readonly (readonly [action: string, id: string, text?: string])[]): void {
  writeEdition(
    stringify({ blocks: entries.map(([action, id, text]) => ({ [action]: `${chapter}#${id}`, why, text })) }),
  );
  pin();
}

const readPages = (book = assemble()) =>
  Object.fromEntries(
    listAnswerPages(book).map(({ id, heading, body }) => [
      id.slice("answers/".length),
      [heading, ...body].map(({ text }) => text),
    ]),
  );

it("replaces each answer and runbook with a link, and forwards all of its anchors", () => {
  const book = assemble();
  expect(readPages(book)).toEqual({ queue, draining: drain });
  const pages = listAnswerPages(book);
  const { id } = pages[0]!.body[0]!;
  const { production } = renderChapterTabs(pages[0]!.chapter, { ...book, renderClaim: () => "" }, pages);
  for (const [anchor, url] of [
    ["queue", "/answers/queue/"],
    ["brokers", "/answers/queue/"],
    [id, `/answers/queue/#${id}`],
  ]) {
    expect(findAnswerUrl(book, `${chapter}#${anchor}`)).toBe(url);
    expect(production).toMatch(new RegExp(`<a id="${anchor}" [^>]*href="${url}"`));
  }
  expect(findAnswerUrl(book, `${chapter}#setup`)).toBeUndefined();
  expect(production).toContain("Install it.");
  expect(production).not.toMatch(/Use a table|Pause it/);
});

it("renders an answer's warning and its own sources, and finds its lesson and related answers", () => {
  writeQueue(
    `Use a table :cite{key="herlihy-1990"}.\n\n**Warning:** Don't.\n\n**Why:** [It](../${chapter}.md#theory).`,
  );
  const book = assemble();
  const pages = listAnswerPages(book);
  const { body, sources } = renderAnswer(pages[0]!, { ...book, renderClaim: () => "" });
  expect(body).toContain('class="answer-warning"');
  expect(body).toContain(`href="/${chapter}/#theory"`);
  expect(sources.match(/id="[^"]+"/g)).toEqual(['id="source-herlihy-1990"']);
  expect(pages.map((page) => findAnswerLesson(page)?.id)).toEqual(["theory", undefined]);
  expect(listRelatedAnswers(pages[0]!, pages).map(({ id }) => id)).toEqual(["answers/draining"]);
});

it.each(["Which broker?", "Our broker"])("keeps the URL, topic, and errors of an answer retitled %j", (title) => {
  override(["replace", "queue", `### ${title}\n\nUse SQS.`]);
  expect(readPages()).toEqual({ queue: [title, "Use SQS."], draining: drain });
  expect(listAnswerPages(assemble())[0]).toMatchObject({ topic: { id: "queues" }, errors: ["It's full"] });
});

it("keeps a runbook's page when an edition replaces its heading and its Basis line", () => {
  const basis = listAnswerPages(assemble())[1]!.body.at(-1)!;
  override(["replace", "draining", "### Emptying"], ["replace", basis.id, "Ask Ann."]);
  expect(readPages()).toEqual({ queue, draining: ["Emptying", "Pause it.", "Ask Ann."] });
});

it.each([
  ["before", "draining", "Note.", { queue, draining: drain.toSpliced(1, 0, "Note.") }],
  ["before", "setup", "Note.", { queue, draining: drain }],
  ["before", "draining", "### Ours\n\nNote.", { queue, draining: drain }],
  ["after", "queue", "### Ours\n\nNote.", { queue: queue.toSpliced(1, 0, "Ours", "Note."), draining: drain }],
  ["after", "queue", "### Ours?\n\nNote.", { queue, ours: ["Ours?", "Note."], draining: drain }],
  ["hide", "draining", undefined, { queue }],
])("keeps text off the wrong page, given %s: %s with %j", (action, id, text, expected) => {
  override([action, id, text]);
  expect(readPages()).toEqual(expected);
});

it.each([
  ["a similar one", "Pause it, then wait.", { queue: queue.toSpliced(1, 0, "Ours."), draining: drain }],
  [
    "a nearly identical one",
    "Pause it now.",
    { queue, draining: ["Draining", "Ours.", "Basis: The handbook's tests don't cover this version."] },
  ],
])("places the replacement for a deleted passage when another answer has %s", (_, text, expected) => {
  writeQueue(`Use a table.\n\n${text}`);
  const { id } = listAnswerPages(assemble())[0]!.body[1]!;
  write("released-sections.json", JSON.stringify({ [chapter]: { queue: id } }), paths.book);
  override(["replace", id, "Ours."]);
  writeQueue("Use a table.");
  expect(readPages()).toEqual(expected);
});

it("applies an edition on top of another", () => {
  override(["replace", "queue", "### Which broker?\n\nUse SQS."], ["before", "draining", "Note."]);
  const dir = join(paths.tmp, "team");
  const blocks = [{ after: `${chapter}#which-broker`, why, text: "Ask us." }];
  write("edition.yaml", stringify({ title: "Team", owner: "Us", base: "ours", blocks }), dir);
  pinEdition(dir, { bookDir: paths.book, claims });
  expect(readPages(assemble(dir))).toEqual({
    queue: ["Which broker?", "Ask us.", "Use SQS."],
    draining: drain.toSpliced(1, 0, "Note."),
  });
});

it("redirects the answers that a copied chapter doesn't have", () => {
  writeEdition(stringify({ pages: [{ replace: chapter, why }] }), {
    [`pages/${chapter}.md`]: "# Ours\n\n## Brokers\n\nUse SQS.\n\n## In production\n\nAsk us.\n",
  });
  pin();
  expect(readPages()).toEqual({});
  expect(Object.fromEntries(listRemovedAnswerPages(assemble()))).toEqual({
    "answers/queue": `${chapter}#brokers`,
    "answers/draining": `${chapter}#in-production`,
  });
});

it("resolves slugs that collide with another answer or with an edition's chapter", () => {
  const parts = [{ id: "answers", title: "Ours", summary: why }];
  writeEdition(stringify({ parts, pages: [{ add: "answers/draining", why }] }), {
    "pages/answers/draining.md": "# Ours\n\n## In production\n\n### Queue?\n\nUse SQS.\n",
  });
  expect(listAnswerPages(assemble()).map(({ id, topic }) => [id, topic.title])).toEqual([
    ["answers/queue", "Queues, jobs, and locks"],
    ["answers/draining-in-operate-series", "Queues, jobs, and locks"],
    ["answers/queue-in-answers-draining", "Ours"],
  ]);
});

it("doesn't redirect a hidden answer's URL if one of the edition's answers has taken it", () => {
  const blocks = [{ hide: `${chapter}#queue`, why }];
  writeEdition(stringify({ blocks, pages: [{ add: "operate/ours", why }] }), {
    "pages/operate/ours.md": "# Ours\n\n## In production\n\n### Queue?\n\nUse SQS.\n",
  });
  pin();
  expect(readPages()).toEqual({ queue: ["Queue?", "Use SQS."], draining: drain });
  expect([...listRemovedAnswerPages(assemble())]).toEqual([]);
});

it.each([
  ["continue the numbering", "4. **D**\n5. **E**\n6. **F**", true],
  ["start over", "1. **D**\n2. **E**\n3. **F**", false],
  ["have a step without a title", "4. **D**\n5. E\n6. **F**", false],
])("only outlines one sequence of titled steps, given lists that %s", (_, second, hasOutline) => {
  writeQueue(`Use a table.\n\n1. **A**\n2. **B**\n3. **C**\n\nThen:\n\n${second}`);
  const book = assemble();
  const { body } = renderAnswer(listAnswerPages(book)[0]!, { ...book, renderClaim: () => "" });
  expect(body.includes("runbook-outline")).toBe(hasOutline);
});

it("keeps the former IDs of an edited list and its steps, and still links its outline to each step", () => {
  writeQueue("Use a table.\n\n1. **A**\n2. **B**\n3. **C**\n4. **D**\n5. **E**\n6. **F**");
  const { id } = listAnswerPages(assemble())[0]!.body[1]!;
  editBase(`${chapter}.md`, "brokers: queue", `b-0123456789ab: ${id}`);
  const book = assemble();
  const { body } = renderAnswer(listAnswerPages(book)[0]!, { ...book, renderClaim: () => "" });
  expect(body).toContain(
    `<li id="${id}-step-1"><span id="b-0123456789ab-step-1"></span><span id="b-0123456789ab"></span><strong>A`,
  );
  expect(body).toContain(`<li id="${id}-step-6"><span id="b-0123456789ab-step-6"></span><strong>F`);
});

it("puts a bulleted list's former ID inside its first item", () => {
  writeQueue("Use a table.\n\n- A\n- B");
  const { id } = listAnswerPages(assemble())[0]!.body[1]!;
  editBase(`${chapter}.md`, "brokers: queue", `b-0123456789ab: ${id}`);
  const book = assemble();
  const { body } = renderAnswer(listAnswerPages(book)[0]!, { ...book, renderClaim: () => "" });
  expect(body).toContain('<li><span id="b-0123456789ab"></span>A');
});

it("starts an outline with the settings, even if a query for psql comes before them", () => {
  const blocks = ["Use a table.", "```text\nSELECT 1;\n```", "```sh settings\nA=1\n```", "**1. A**", "**2. B**"];
  writeQueue(blocks.join("\n\n"));
  const book = assemble();
  const { body } = renderAnswer(listAnswerPages(book)[0]!, { ...book, renderClaim: () => "" });
  expect(body).toContain("Before you start");
});

it("names each alternative in an outline, so that they don't read as one sequence", () => {
  const [first, second] = ["1. **A**\n2. **B**\n3. **C**", "4. **D**\n5. **E**\n6. **F**"];
  writeQueue(
    `Use a table.\n\n**For jobs:**\n\n${first}\n\n**For events:** Be quick.\n\n${second}\n\n**Warning:** Wait.\n\n7. **G**`,
  );
  const book = assemble();
  const { body } = renderAnswer(listAnswerPages(book)[0]!, { ...book, renderClaim: () => "" });
  const outline = /<ul class="runbook-outline.*?<\/ul>/su.exec(body)![0];
  expect(outline.replaceAll("</li>", "|").replaceAll(/<[^>]+>/gu, "")).toBe(
    "For jobs|1. A|2. B|3. C|For events|4. D|5. E|6. F|7. G|",
  );
});

it.each([
  ["replace", "1. Ask Ann."],
  ["hide", undefined],
] as const)("stops saying that we haven't run the steps once an edition %ss them", (action, text) => {
  const notice = "We haven't run these steps.";
  writeQueue(`Use a table.\n\n${notice}\n\n1. Create it.\n\n::runbook[Not run.]`);
  editBase(`${chapter}.md`, "Pause it.", notice);
  const { body } = listAnswerPages(assemble())[0]!;
  override([action, body[2]!.id, text]);
  const { queue: edited, draining } = readPages();
  expect(edited![2]).toBe("The handbook's tests don't cover this version.");
  expect(draining![1]).toBe(notice);
});
