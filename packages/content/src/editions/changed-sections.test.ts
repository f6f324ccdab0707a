import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { assemble, editBase, findChapter, paths, pin, useEdition, write, writeEdition } from "./edition.fixture.ts";

useEdition();

const listBlocks = (dir?: string) => findChapter(assemble(dir), "operate/series")!.blocks;

function writePinnedEdition(...entries: readonly object[]): void {
  writeEdition(`blocks: ${JSON.stringify(entries.map((entry) => ({ ...entry, why: "Ours." })))}\n`);
  pin();
}

describe("a question in a lesson's text", () => {
  const scene = `## A symptom

Pages are slow.

:::question{id="slow" section="the-cause a-symptom"}
Where do you look?

- [x] At the disk
- [ ] At the network

The disk is full.
:::

### The cause

Logs filled the disk.

## Limits`;

  /** Adds the scene to the base, and returns its blocks' IDs as an edition names them. */
  function addScene() {
    editBase("operate/series.md", "## Limits", scene);
    writeEdition("");
    const blocks = listBlocks();
    const find = (words: string): string => `operate/series#${blocks.find(({ text }) => text.startsWith(words))!.id}`;
    return { symptom: find("Pages are slow"), heading: find("The cause"), cause: find("Logs filled") };
  }

  const readText = (dir?: string): string =>
    listBlocks(dir)
      .map(({ text }) => text)
      .join("\n");

  it.each([
    ["replace", false],
    ["after", true],
  ])("after a `%s` entry in its explanation, is kept: %s", (action, isKept) => {
    writePinnedEdition({ [action]: addScene().cause, text: "Ours." });
    expect(readText().includes("Where do you look?")).toBe(isKept);
  });

  it("stays out of an edition whose base edition hid its explanation", () => {
    writePinnedEdition({ hide: addScene().cause });
    const dir = join(paths.tmp, "team");
    const entry = "{ after: operate/series#multiply, why: Ours., text: The team's note. }";
    write("edition.yaml", `title: Team\nowner: Acme\nbase: ours\nblocks: [${entry}]\n`, dir);
    const text = readText(dir);
    expect(text).toContain("The team");
    expect(text).not.toContain("Where do you look?");
  });

  it("takes its heading with it if the edition hides everything else in the section", () => {
    writePinnedEdition(...Object.values(addScene()).map((hide) => ({ hide })));
    expect(readText()).not.toMatch(/A symptom|Where do you look/);
  });

  it("leaves its heading above a subsection that's still there", () => {
    writePinnedEdition({ hide: addScene().symptom });
    expect(readText()).toContain("A symptom\nThe cause");
  });
});

it.each([{ hide: "operate/series#by-hand" }, { replace: "operate/series#by-hand", text: "### With a pencil" }])(
  "keeps the Practice tab's question about a section after %j",
  (entry) => {
    const question = ':::question{id="product" section="by-hand"}\nWhat do you multiply?\n\nAvailabilities.\n:::';
    editBase("operate/series.md", "- two\n", `- two\n\n## Try it yourself\n\n${question}\n`);
    writePinnedEdition(entry);
    expect(listBlocks().at(-1)!.text).toContain("What do you multiply?");
  },
);

it.each([{ hide: "operate/series#by-hand" }, { replace: "operate/series#by-hand", text: "### With a pencil" }])(
  "keeps %j working when a release gives that heading a former ID",
  (entry) => {
    writePinnedEdition(entry);
    editBase("operate/series.md", "ring:", "formerly:\n  on-paper: by-hand\n  times: multiply\nring:");
    const book = assemble();
    const { blocks, formerIds } = findChapter(book, "operate/series")!;
    expect(book.warnings).toEqual([]);
    expect(blocks.map(({ id }) => id)).not.toContain("by-hand");
    const forwarded = "replace" in entry ? { "by-hand": "with-a-pencil", "on-paper": "with-a-pencil" } : {};
    expect(Object.fromEntries(formerIds)).toEqual({ times: "multiply", ...forwarded });
  },
);
