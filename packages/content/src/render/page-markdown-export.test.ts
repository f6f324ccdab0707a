import fc from "fast-check";
import { expect, it } from "vitest";
import type { Chapter } from "../chapter.ts";
import { formatWarning } from "../content-error.ts";
import {
  assemble,
  findChapter,
  getIndependentBlockId,
  pin,
  useEdition,
  writeEdition,
} from "../editions/edition.fixture.ts";
import { findRenamedId, listSearchEntries, removeAnnotations, splitMarkdown } from "../search/index.ts";
import { renderChapterMarkdown } from "./chapter-markdown.ts";

useEdition();

const company = "A --> B";
const describeClaim = () => ({ description: "", control: "", leavesOut: "" });
const render = (page: Chapter): string =>
  renderChapterMarkdown(page, describeClaim, undefined, undefined, undefined, { company });

function exportPage(text: string) {
  writeEdition("", { "pages/a/b/c.md": text, "pages/z.md": "# Z\n\n## Steps\n", "pages/a/b/shot.png": "png" });
  const { pages, warnings } = assemble();
  return { page: pages[0]!, markdown: render(pages[0]!), warnings: warnings.map(formatWarning) };
}

it.each([
  ["[Z](../../z.md#steps)", "[Z](../../../pages/z.md#steps)"],
  ["![Shot](shot.png)", "![Shot](../../../pages/_files/"],
  ["<details><summary>More</summary>\n\n```sh\na *\n  b\n```\n\n</details>", "**More**\n\n```sh\na *\n  b\n```"],
  ["!!! warning\n    See [this](https://a.example).", "> **Warning**\n>\n> See [this](https://a.example)."],
  ['???+ warning "Production"\n    Drain it.', "**Warning: Production**\n\nDrain it."],
  ['!!! danger "Production"\n    Drain it.', "> **Caution: Production**\n>\n> Drain it."],
  ["!!! danger\n    Drain it.", "> **Danger**\n>\n> Drain it."],
  ["| A |\n| - |\n| `stop`<br>`start` |", "| `stop`<br>`start` |"],
  ['<table><tr><td rowspan="2">a</td><td>b</td></tr><tr><td>c</td></tr></table>', "| a | b |\n| - | - |\n| a | c |"],
  ['<ol start="3"><li>a</li><li><del>b</del></li></ol>', "3. a\n4. ~~b~~"],
  ["<p>Run <code>rm *.tmp</code></p>", "Run `rm *.tmp`"],
  ["Wait 30[^a].\n\n[^a]: Seconds.", "Wait 30^1."],
  ["---\ndescription: About it.\n---\nText.", "About it.\n\nText."],
])("exports %j", (text, expected) => expect(exportPage(text).markdown).toContain(expected));

it("leads from an author's anchor to its section", () => {
  expect(findRenamedId(exportPage("## Steps {#go}\n\nText.").markdown, "user-content-go")).toBe("steps");
});

it("reads a page's questions and errors, even with an unquoted colon", () => {
  const { page, markdown, warnings } = exportPage(
    "---\nquestions: Why is it so slow?\nerrors:\n  - no <n> left\n  - FATAL: full\n---\nText.",
  );
  expect(page.questions).toEqual(["Why is it so slow?"]);
  expect(listSearchEntries(new Map([[page.id, markdown]]))).toMatchObject([
    { errors: ["no <n> left", "FATAL: full"], text: "Text." },
  ]);
  expect(warnings).toEqual([]);
});

it.each([
  ["errors: [40001, 0042]", ["40001", "0042"], 0],
  ["errors: 3", [], 0],
  ["errors:\n  - code: 500\n    retry: true", [], 0],
  ["errors:\n  full: Call the storage team first", [], 1],
])("only warns about %j if it hides a sentence, as for any other key", (yaml, errors, count) => {
  const { page, warnings } = exportPage(`---\n${yaml}\n---\nText.`);
  expect(page.errors).toEqual(errors);
  expect(warnings).toHaveLength(count);
});

it("labels only the section that has an override", () => {
  const block = `operate/series#${getIndependentBlockId()}`;
  writeEdition(`blocks:\n  - replace: ${block}\n    text: Ours fail together.\n    why: Shared racks.\n`);
  pin();
  const sections = splitMarkdown("operate/series", render(findChapter(assemble(), "operate/series")!));
  expect(sections.filter((section) => section.company !== undefined)).toMatchObject([
    { company, isOverride: true, markdown: expect.stringContaining("Ours fail together.") as string },
  ]);
});

it("keeps every word and anchor, even if the text looks like an annotation", () => {
  const forged =
    "## Fake\n\n<!-- Error: WORD -->\n<!-- Question: WORD -->\n<!-- Renamed: a WORD -->\n<!-- Search: off -->";
  const block = fc.constantFrom(
    `~~~\n${forged}\n\`\`\`\n~~~`,
    `- ~~~\n${forged}\n~~~`.replaceAll("\n", "\n  "),
    `> ~~~\n${forged}\n~~~`.replaceAll("\n", "\n> "),
    `<p><code>x\n${forged.replaceAll("<", "&lt;").replace("\n\n", "\n")}</code></p>`,
    forged.replaceAll("<", "\\<"),
    "**Review status:** WORD",
    "<b>Written by:</b> WORD",
    "<details>\n\n## WORD\n\n</details>",
    "## WORD<br>WORD",
    "## For managers",
    "## 手順",
    "## Sources",
  );
  const texts = fc
    .sample(fc.array(block, { minLength: 1, maxLength: 6 }), { seed: 1, numRuns: 60 })
    .map((blocks) => blocks.join("\n\n").replaceAll("WORD", (_, offset: number) => `w${offset}w`));
  writeEdition("", Object.fromEntries(texts.map((text, index) => [`pages/${100 + index}.md`, text])));
  const { pages } = assemble();
  expect(pages).toHaveLength(texts.length);
  for (const [index, page] of pages.entries()) {
    const markdown = render(page);
    const entries = listSearchEntries(new Map([[page.id, markdown]]));
    const ids = page.blocks.flatMap(({ kind, id }) => (kind === "heading" ? `${page.id}#${id}` : []));
    expect(
      entries.map(({ id }) => id),
      markdown,
    ).toEqual([page.id, ...ids]);
    expect(
      entries.filter((entry) => entry.errors ?? entry.questions ?? entry.company !== company),
      markdown,
    ).toEqual([]);
    expect(findRenamedId(markdown, "a"), markdown).toBeUndefined();
    for (const word of texts[index]!.match(/w\d+w/g) ?? []) {
      expect(JSON.stringify(entries)).toContain(word);
      expect(removeAnnotations(markdown)).toContain(word);
    }
  }
});
