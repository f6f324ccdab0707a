import { expect, test } from "vitest";
import { renderChapterMarkdown } from "./chapter-markdown.ts";
import { removeAnnotations, splitMarkdown, toSearchEntry } from "../search/index.ts";
import { editChapter, parseFixture } from "../small-book.fixture.ts";

const render = (text?: string): string =>
  renderChapterMarkdown(parseFixture(text), (id) => ({
    description: `${id} holds.`,
    control: "It fails without the fix.",
    leavesOut: "Disks.",
  }));

test("renders the page's text as plain Markdown", () => {
  const text = render();
  expect(text).toMatch(/^# .+\n\n/);
  expect(text).toContain(
    "**Claim:** twenty holds.\n\n**Control:** It fails without the fix.\n\n**Left out of the model:** Disks.",
  );
  expect(text).toContain("[Treynor et al. 2017, §3](");
  expect(text).toContain("## For managers");
  expect(text).toContain("## Sources");
  expect(text).not.toMatch(/:cite|:number|:term|:::|claim=/);
});

test("carries a reworded answer's ID and errors, in comments that can be removed", () => {
  const chapter = parseFixture(editChapter('::claim{id="twenty"}', '::claim{id="twenty"}\n\n### New title\n\nStop.'));
  const answer = { id: "old-title", topic: undefined, errors: ['table "<name>" is `full`', "a --> b"] };
  const blocks = chapter.blocks.map((block) =>
    block.id === "new-title" ? { ...block, id: answer.id, answer } : block,
  );
  const markdown = renderChapterMarkdown({ ...chapter, blocks }, () => ({
    description: "",
    control: "",
    leavesOut: "",
  }));
  expect(splitMarkdown("a/b", markdown).map(toSearchEntry)).toContainEqual(
    expect.objectContaining({ id: "a/b#old-title", heading: "New title", lead: "Stop.", errors: answer.errors }),
  );
  expect(markdown).not.toContain("a --> b");
  expect(removeAnnotations(markdown)).toContain("### New title\n\nStop.\n");
});

test.each([
  ["outages", true],
  ["databases", undefined],
])("marks an answer in the topic %s as an emergency for search: %s", (topic, isEmergency) => {
  const chapter = parseFixture(editChapter('::claim{id="twenty"}', '::claim{id="twenty"}\n\n### Down\n\nStop.'));
  const answer = { id: "down", topic, errors: [] };
  const blocks = chapter.blocks.map((block) => (block.id === answer.id ? { ...block, answer } : block));
  const markdown = renderChapterMarkdown({ ...chapter, blocks }, () => ({
    description: "",
    control: "",
    leavesOut: "",
  }));
  const entries = splitMarkdown("a/b", markdown).map(toSearchEntry);
  expect(entries.find(({ id }) => id === "a/b#down")!.isEmergency).toBe(isEmergency);
});

test("escapes markup", () => {
  const text = render(editChapter('::claim{id="twenty"}', 'A \\*star\\* and \\<b>.\n\n::claim{id="twenty"}'));
  expect(text).toContain("A \\*star\\* and \\<b>.");
});
