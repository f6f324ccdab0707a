import { join } from "node:path";
import { expect, it } from "vitest";
import { hashContent } from "../parse/canonical-text.ts";
import { catchContentError } from "../small-book.fixture.ts";
import { stringify } from "yaml";
import { listAnswerPages } from "../answers/answer-pages.ts";
import { assemble, claims, editBase, head, paths, pin, useEdition, write, writeEdition } from "./edition.fixture.ts";
import { pinEdition } from "./pin-edition.ts";

useEdition();

const page = "operate/series.md";
const sentence = "Failures are independent here.";
const script = "```sh file=a.sh test=t\necho hi\n```";
const listBlocks = () =>
  assemble()
    .parts.flatMap(({ chapters }) => chapters)
    .find(({ id }) => id === "operate/series")!.blocks;
const listTexts = (): string[] => listBlocks().map(({ text }) => text);

/** Adds blocks to the base, and pins an edition that replaces the ones with these texts. */
function replaceBlocks(markdown: string, ...texts: string[]): void {
  editBase(page, sentence, markdown);
  writeEdition("");
  const ids = texts.map((text) => listBlocks().find((block) => block.text === text)!.id);
  const entries = ids.map((id, index) => `  - { replace: "operate/series#${id}", why: Ours., text: Ours ${index}. }\n`);
  writeEdition(`blocks:\n${entries.join("")}`);
  pin();
}

it("still replaces a code block that moved into a recipe", () => {
  replaceBlocks(script, "echo hi");
  write("operate/recipes/series/a.sh", "echo hi\n", paths.book);
  editBase(page, script, '::recipe[Greets.]{file="a.sh" test="t"}');
  expect(assemble().overrides.map(({ state }) => state)).toEqual(["fits"]);
  expect(listTexts()).toContain("Ours 0.");
  expect(listTexts()).not.toContain("Greets.");
});

it("builds, and reports the override, when its block was rewritten beyond recognition", () => {
  replaceBlocks("Red green blue.", "Red green blue.");
  editBase(page, "Red green blue.", "Something else entirely.");
  expect(assemble().overrides).toMatchObject([{ state: "base gone", ours: "Ours 0.", baseThen: "Red green blue." }]);
});

it.each([
  ["the start of its former section", "steps", "Steps|Ours 0.|Something else entirely.|Last.|Next"],
  ["the start of its renamed section", "old-steps", "Steps|Ours 0.|Something else entirely.|Last.|Next"],
  ["the end of the lesson, if the section is gone too", "gone", "Ours 0.|Limits"],
])("puts a passage whose block is gone at %s", (_, heading, order) => {
  replaceBlocks("### Steps\n\nRed green blue.\n\nLast.\n\n### Next", "Red green blue.");
  const blockId = assemble().overrides[0]!.now!.id;
  write("released-sections.json", JSON.stringify({ "operate/series": { [heading]: `b-0 ${blockId}` } }), paths.book);
  editBase(page, "Red green blue.", "Something else entirely.");
  editBase(page, "owner:", "formerly: { old-steps: steps }\nowner:");
  expect(listTexts().join("|")).toContain(order);
  expect(assemble().overrides).toMatchObject([{ state: "base gone" }]);
});

it.each([
  ["replace", "Ours.", "Steps|Ours.|Last."],
  ["after", "Ours.", "Steps|Ours.|Last."],
  ["hide", undefined, "Steps|Last."],
])("builds, and reports an unpinned %s entry, when a released block was cut", (action, text, order) => {
  editBase(page, sentence, "### Steps\n\nLast.");
  const blockId = `b-${hashContent("paragraph", "Red green blue.")}`;
  writeEdition(stringify({ blocks: [{ [action]: `operate/series#${blockId}`, why: "Ours.", text }] }));
  expect(catchContentError(assemble).message).toContain("Unknown block");
  write("released-sections.json", JSON.stringify({ "operate/series": { steps: blockId } }), paths.book);
  expect(listTexts().join("|")).toContain(order);
  pin();
  const { overrides, warnings } = assemble();
  expect(overrides).toMatchObject([{ state: "base gone" }]);
  expect(warnings.map(({ problem }) => problem)).toEqual([expect.stringContaining("The base no longer has")]);
});

it("keeps an unpinned entry's section, and warns, when the base adds an answer with the same ID", () => {
  editBase(page, "## Limits", "## In production\n\n## Limits");
  const entry = { after: "operate/series#in-production", why: "Ours.", text: "### Which color?\n\nOurs." };
  writeEdition(stringify({ blocks: [entry] }));
  write("answers/which-color.md", "---\ntitle: Which color?\n---\n\nRed.\n", paths.book);
  editBase(page, "## Limits", '::answer{id="which-color"}\n\n## Limits');
  expect(listTexts().join("|")).toContain("Which color?|Ours.|Which color?|Red.");
  expect(assemble().warnings.map(({ problem }) => problem)).toContainEqual(expect.stringContaining('"which-color"'));
});

it("still rejects an unpinned entry that repeats a claim", () => {
  const entry = { before: "operate/series#limits", why: "Ours.", text: '::claim{id="twenty"}' };
  writeEdition(stringify({ blocks: [entry] }));
  expect(catchContentError(assemble).message).toContain("is used twice");
});

it("builds when two replaced blocks were merged into one", () => {
  const [first, second] = ["Red green blue.", "North south east."];
  replaceBlocks(`${first}\n\n${second}`, first, second);
  editBase(page, `${first}\n\n${second}`, `${first} ${second}`);
  expect(assemble().overrides.map(({ state }) => state)).toEqual(["base changed", "base gone"]);
  expect(listTexts().join("|")).toContain("Ours 0.|Ours 1.");
});

/** Pins one entry to a paragraph, which the base then rewrites. Returns the texts in the paragraph's answer. */
function rewriteAnswer(action: string, text: string | undefined, before: string, after: string): readonly string[] {
  editBase(page, "## Limits", `## In production\n\n### Which color?\n\n${before}\n\nLast.\n\n## Limits`);
  writeEdition("");
  const { id } = listBlocks().find((block) => block.text === before)!;
  write("released-sections.json", JSON.stringify({ "operate/series": { "which-color": id } }), paths.book);
  writeEdition(stringify({ blocks: [{ [action]: `operate/series#${id}`, why: "Ours.", text }] }));
  pin();
  editBase(page, before, after);
  return listAnswerPages(assemble())[0]!.body.map((block) => block.text);
}

const [advice, risk] = ["Paint the door red.", "Never mix green with blue or yellow."];
const whole = `${advice} ${risk}`;

it.each(["replace", "before", "after"])("leads with a %s entry whose block is gone", (action) => {
  expect(rewriteAnswer(action, "#### Stop\n\nOurs.", whole, "Something else.")).toEqual([
    "Stop Ours.",
    "Something else.",
    "Last.",
  ]);
  expect(listBlocks().find(({ text }) => text === "Last.")!.section).toBe("which-color");
});

it("keeps the page of an answer that was added after a block that's gone", () => {
  const texts = rewriteAnswer("after", "Ours.\n\n### Which brush?\n\nA wide one.", whole, "Something else.");
  expect(texts).toEqual(["Ours.", "Something else.", "Last."]);
  expect(listAnswerPages(assemble())[1]).toMatchObject({ id: "answers/which-brush", body: [{ text: "A wide one." }] });
  expect(assemble().overrides).toHaveLength(1);
});

it("leads the introduction with a passage whose block there is gone", () => {
  const hash = hashContent("paragraph", whole);
  write("released-sections.json", JSON.stringify({ "operate/series": { _top: "b-0" } }), paths.book);
  const entry = { after: "operate/series#b-0", pin: hash, why: "Ours.", text: "Ours." };
  writeEdition(stringify({ blocks: [entry] }), { [`base/${hash}.txt`]: whole });
  expect(listTexts()[0]).toBe("Ours.");
});

it.each([
  ["advice and a warning", `${advice}\n\n**Warning:** ${risk}`, []],
  ["advice and a repunctuated warning", `${advice}\n\n**Warning:** never mix green with blue, or yellow!`, []],
  ["two paragraphs", `${advice}\n\n${risk}`, []],
  [
    "a warning below new advice",
    `Hire someone who has done this kind of work before.\n\n**Warning:** ${risk}`,
    ["Hire someone who has done this kind of work before."],
  ],
  ["advice and a distant warning", `${advice}\n\nWait.\n\n**Warning:** ${risk}`, ["Wait."]],
])("replaces both halves of a paragraph that was split into %s", (_, after, rest) => {
  expect(rewriteAnswer("replace", "Ours.", whole, after)).toEqual(["Ours.", ...rest, "Last."]);
  const { state } = assemble().overrides[0]!;
  expect(state).toMatch(/^base/);
  pin();
  expect(listTexts().join("|")).toContain(["Ours.", ...rest, "Last."].join("|"));
  expect(assemble().overrides).toMatchObject([{ state: state === "base gone" ? state : "fits" }]);
});

it("covers a reworded half only while the book lists its exact text", () => {
  const reworded = "Never mix green paint with blue or yellow.";
  const texts = rewriteAnswer("replace", "Ours.", whole, `${advice}\n\n**Warning:** ${reworded}`);
  expect(texts).toEqual(["Ours.", `Warning: ${reworded}`, "Last."]);
  const splits = { [hashContent("paragraph", whole)]: [hashContent("paragraph", `Warning: ${reworded}`)] };
  write("split-paragraphs.json", JSON.stringify(splits), paths.book);
  expect(listTexts().join("|")).toContain("Ours.|Last.");
  editBase(page, "green paint", "green lead paint");
  expect(listTexts().join("|")).toContain("Ours.|Warning: Never mix green lead paint with blue or yellow.|Last.");
});

it.each([
  ["Restart the replica before you promote it.", "Restart the replica after you promote it."],
  ["Never set retention.ms to 1. Then page the database team and wait.", "Never set retention.ms to -1."],
  ["Stop if the count != 0. Then page the database team and wait.", "Stop if the count = 0."],
  ["Never run git branch -d. Then page the database team and wait.", "Never run git branch -D."],
  ["Don't run the migration during peak traffic.", "Don't run the DDL during peak traffic."],
  [
    "Delete the old files to free disk space, but don't delete the logs.",
    "Don't delete the WAL files to free disk space.",
  ],
  ["Stop the job once the lag is > 5 s. Then page the database team and wait.", "Stop the job once the lag is < 5 s."],
])("keeps a warning that only resembles %j", (before, warning) => {
  const after = `${before.slice(0, -1)}, every time.\n\n**Warning:** ${warning}`;
  expect(rewriteAnswer("replace", "Ours.", before, after)).toEqual(["Ours.", `Warning: ${warning}`, "Last."]);
});

it.each([
  ["a paragraph that it still repeats", `${whole} Be quick.`, risk],
  ["a lead-in", `${whole} Be quick.`, "To paint the door:"],
  ["a step", `${advice} Never mix green with blue.`, `**3. ${risk}**`],
  ["a Why line", `${advice} Never mix green with blue.`, `**Why:** ${risk}`],
])("doesn't take %s for half of an edited paragraph", (_, edited, other) => {
  const texts = rewriteAnswer("replace", "Ours.", whole, `${edited}\n\n${other}`);
  expect(texts).toEqual(["Ours.", other.replaceAll("**", ""), "Last."]);
});

it("keeps a lost passage off the previous answer when the edition hides its own", () => {
  const answers = `## In production\n\n### Which brush?\n\nA wide one.\n\n### Which color?\n\n${whole}\n\nLast.`;
  editBase(page, "## Limits", `${answers}\n\n## Limits`);
  const id = `b-${hashContent("paragraph", whole)}`;
  write("released-sections.json", JSON.stringify({ "operate/series": { "which-color": id } }), paths.book);
  const blocks = [
    { hide: "operate/series#which-color", why: "Ours." },
    { after: `operate/series#${id}`, why: "Ours.", text: "Ours." },
  ];
  writeEdition(stringify({ blocks }));
  pin();
  editBase(page, whole, "Something else.");
  expect(listTexts().join("|")).toContain("Ours.|In production|Which brush?|A wide one.|Limits");
});

it("hides both halves, and shows both in the note", () => {
  expect(rewriteAnswer("hide", undefined, whole, `${advice}\n\n**Warning:** ${risk}`)).toEqual(["Last."]);
  expect(assemble().overrides).toMatchObject([{ now: { text: `${advice}\n\nWarning: ${risk}` } }]);
});

it.each([
  "Ladders tip over.",
  `${risk} Open a window.`,
  "Never mix green with blue or yellow near open flames.",
  "Never mix green with blue or yellow 5.",
  "Never paint the door red.",
])("keeps a warning that says something new: %s", (warning) => {
  const texts = rewriteAnswer(
    "replace",
    "Ours.",
    whole,
    `${whole}\n\n**Warning:** ${warning}`.replace("door", "front door"),
  );
  expect(texts).toEqual(["Ours.", `Warning: ${warning}`, "Last."]);
});

it("doesn't replace a warning that grew out of the paragraph", () => {
  const warning = `${whole} Open a window.`;
  const texts = rewriteAnswer("replace", "Ours.", whole, `1. Wait.\n\n**Warning:** ${warning}`);
  expect(texts).toEqual(["Ours.", "Wait.", `Warning: ${warning}`, "Last."]);
});

it("can add its own figure, and gets the file and line of unsafe markup", () => {
  const writeFigure = (body: string): void =>
    write("pages/operate/figures/ours.svg", `<svg viewBox="0 0 360 40">\n${body}</svg>`);
  writeEdition('blocks:\n  - { after: "operate/series#limits", why: Ours., text: "![Ours.](figures/ours.svg)" }\n');
  writeFigure("<text>Frankfurt</text>");
  pin();
  expect(listTexts()).toContain("Ours.\nFrankfurt");
  writeFigure("<script/>");
  expect(catchContentError(assemble)).toMatchObject({ path: "ours/pages/operate/figures/ours.svg", line: 2 });
});

it("keeps the step above a replaced block, but not the guess", () => {
  replaceBlocks('::guess{id="colors"}\n\n::step{id="rainbow"}\n\nRed green blue.', "Red green blue.");
  expect(listBlocks().find(({ text }) => text === "Ours 0.")!.cues).toMatchObject([{ kind: "step", id: "rainbow" }]);
});

it.each([
  [":::question", ':::question{id="a"}'],
  [':::question{claim="twenty"}', ':::question{id="a" claim="twenty"}'],
])("keeps the pins of a page and a block when %s gets an ID", (before, after) => {
  const body = "Which?\n\n- [x] This\n- [ ] That\n\nBecause.\n:::";
  replaceBlocks(`${before}\n${body}`, "Which?\nThis\nThat\nBecause.");
  const hiding = join(paths.tmp, "hiding");
  write("edition.yaml", `${head}pages: [{ hide: operate/series, why: Ours. }]`, hiding);
  pinEdition(hiding, { bookDir: paths.book, claims });
  editBase(page, before, after);
  expect([...assemble().overrides, ...assemble(hiding).overrides].map(({ state }) => state)).toEqual(["fits", "fits"]);
});
