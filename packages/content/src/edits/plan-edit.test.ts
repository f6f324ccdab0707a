import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import {
  assemble,
  editBase,
  findChapter,
  head,
  listBlockTexts,
  paths,
  useEdition,
  write,
  writeEdition,
} from "../editions/edition.fixture.ts";
import { applyEdit, draftSuggestion, getEditedFile, planEdit } from "./plan-edit.ts";
import type { SourceEdit } from "./plan-edit.ts";
import { listPageSources } from "./published-sources.ts";
import { publishSources } from "./published-sources.ts";
import { findTargets } from "./suggest.fixture.ts";

useEdition();

const read = (file: string): string => readFileSync(join(paths.dir, file), "utf8");
const find = (quote: string, index = 0) => findTargets(assemble(), paths.book, quote)[index]!;
const plan = (quote: string, suggestion: string, index = 0) => planEdit(find(quote, index), suggestion).edit;

function apply(edit: SourceEdit): void {
  for (const [file, text] of applyEdit(edit, read(getEditedFile(edit)))) write(file, text);
}

const [above, below] = ["# Gateway\n\nThe line above.\n\n", "\n\nThe line below.\n"];

/** Applies a suggestion to a block on a page, and returns the block's new Markdown. */
function editPage(markdown: string, quote: string, suggestion: string): string {
  writeEdition("", { "pages/gateway.md": above + markdown + below });
  apply(plan(quote, suggestion));
  const text = read("pages/gateway.md");
  expect([text.slice(0, above.length), text.slice(-below.length)]).toEqual([above, below]);
  return text.slice(above.length, -below.length);
}

const steps = "1. Drain it:\n\n   ```sh\n   zctl drain\n   zctl stop\n   ```\n\n2. Wait.";
const table =
  "| Action | Owner | Due |\n| --- | --- | --- |\n| Cap it | Platform | May 15 |\n| Log it | Data | June 1 |";

describe("a suggestion for an edition's page", () => {
  // The Markdown, the quote, the suggestion, and the expected change to the Markdown.
  it.each([
    ["See [the docs](a/docs.md) for docs.", "See the docs for docs.", "See the docs for help.", "for docs", "for help"],
    ["Run `drain --all` now.", "Run drain --all now.", "Run drain now.", " --all", ""],
    ["Run `get pods` in prod.", "Run get pods in prod.", "Run get nodes on prod.", "pods` in", "nodes` on"],
    ["Run `get pods` in prod.", "Run get pods in prod.", "Run get a node on prod.", "`get pods` in", "get a node on"],
    ["Stop. See [this](a.md) too. Go.", "See this too.", "", "See [this](a.md) too. ", ""],
    ["Tom &amp; Jo\\_x wait.", "Tom & Jo_x wait.", "Tom or Jo wait.", "&amp; Jo\\_x", "or Jo"],
    ["> Drain it\n> first, please.", "Drain it\nfirst, please.", "Drain it\nfirst.", ", please", ""],
    ["Stop it. Then wait.", "Stop it. Then wait.", "Stop it.\n\nThen wait.", ". T", ".\n\nT"],
    ["## Restart it {#go}", "Restart it", "Reboot it", "Restart", "Reboot"],
    ["- Drain.\n- Stop.\n- Wait.", "Stop.", "Halt.", "Stop", "Halt"],
    ["- Drain.\n- Stop.\n- Wait.", "Stop.", "", "- Stop.\n", ""],
    ["1. Drain.\n2. Stop.\n3. Wait.", "Drain.\nStop.", "", "Drain.\n2. Stop.\n3. ", ""],
    ["1. Drain.\n2. Stop.\n3. Wait.", "Stop.", "", "2. Stop.\n", ""],
    ["- [x] Drain.\n- [x] Stop.", "Drain.", "Drain.\nCheck.", "Drain.", "Drain.\n- [ ] Check."],
    ["1. Drain.\n   - Fully.\n2. Stop.", "Fully.", "Slowly.\nFully.", "- Fully", "- Slowly.\n   - Fully"],
    [steps, "zctl stop", "zctl stop *\nzctl wait", "zctl stop", "zctl stop *\n   zctl wait"],
    [steps, "zctl drain\nzctl stop", "zctl stop", "zctl drain\n   ", ""],
    [
      "```sh\nsh -c x\n  --all\n```",
      "sh -c x\n  --all",
      "sh -c <y>\n    --all\nls",
      "x\n  --all",
      "<y>\n    --all\nls",
    ],
    ["    zctl drain", "zctl drain", "zctl drain\nzctl stop", "drain", "drain\n    zctl stop"],
    ['```sh title="go"\nzctl go\n```', "zctl go", "zctl run", "zctl go", "zctl run"],
    [table, "Cap it Platform May 15", "Cap it Platform May 22", "15", "22"],
    [table, "Cap it Platform May 15", "Cap it\tPlatform team\tMay 15", "Platform", "Platform team"],
    [table, "Cap it Platform May 15", "Cap it\tPlatform\tBy May 15", "May", "By May"],
    [table, "Cap it Platform May 15", "Cap it\tA | B\tMay 15", "Platform", "A \\| B"],
    [table, "Log it Data June 1", "", "\n| Log it | Data | June 1 |", ""],
    ['!!! warning "Production"\n    Drain [it](a.md) first.', "Drain it first.", "Drain it last.", "first", "last"],
    ['???+ warning "Production"\n    Drain it first.', "Production", "Staging", "Production", "Staging"],
    ["> [!WARNING]\n> Drain it first.", "Drain it first.", "Drain it last.", "first", "last"],
    [":::danger\nDrain it first.\n:::", "Drain it first.", "Drain it twice first.", "it f", "it twice f"],
    ['<p align="center">Use <b>center</b> now.</p>', "Use center now.", "Use middle now.", ">center<", ">middle<"],
    ["<details>\n<summary>More</summary>\n\nRun it.\n\n</details>", "Run it.", "Stop it.", "Run", "Stop"],
    ["| A | B |\n| - | - |\n| x | db1<br>db2 |", "db2", "db3", "db2", "db3"],
    ["<table><tr><td>Host</td><td>db1</td></tr></table>", "db1", "db2", "db1", "db2"],
    ["See [https://a.org](https://a.org).", "https://a.org", "https://b.org", /\[.*\)/, "https://b.org"],
    ["See [it] now.\n\nMore.\n\n[it]: https://a.org", "See it now.", "See that now.", "[it] ", "that "],
    ["See [it][a] now.\n\nMore.\n\n[a]: https://a.org", "See it now.", "See that now.", "[it]", "[that]"],
    ["See [it][a] now.\n\nMore.\n\n[a]: https://a.org", "See it now.", "See now.", "[it][a] ", ""],
    ["See <https://a.org>.", "https://a.org", "https://b.org", "a.org", "b.org"],
    [
      'It took :number[2 hours]{source="treynor-2017"}.',
      "It took 2 hours.",
      "It took 3 hours.",
      /:number.*\}/,
      "3 hours",
    ],
  ])("changes %j where it says %j to %j", (markdown, quote, suggestion, from, to) => {
    expect(editPage(markdown, quote, suggestion)).toBe(markdown.replace(from, () => to));
  });

  it.each([
    [table, "Cap it Platform May 15", "Cap it Platform team May 15", "which table cell"],
    [table, "Cap it Platform May 15", "Cap it\tPlatform\tMay 15\tAsk HR", "can't add a cell"],
    [table, "Cap it Platform May 15", "Cap it Platform May 15\nFix it", "can't add a row to a table"],
    [steps, "zctl stop\nWait.", "zctl stop\nCheck.\nWait.", "whether the new line is a command"],
    ["- Drain.\n- Stop.\n- Wait.", "Drain.\nStop.", "Halt.", "two separate suggestions"],
    ["~~~sh\nzctl drain\n~~~", "zctl drain", 'zctl drain\n~~~\n::claim{id="twenty"}', "as you typed it"],
    ["> [!WARNING]\n> Drain it.", "Warning", "Danger", "generated"],
  ])("leaves %j alone if %j becomes %j", (markdown, quote, suggestion, message) => {
    expect(() => editPage(markdown, quote, suggestion)).toThrow(message);
  });

  it("doesn't escape a URL because of its underscore", () => {
    const suggestion = "Ask `ops`, or see https://example.org/pay_rules.";
    expect(editPage("Ask.", "Ask.", suggestion)).toBe(suggestion.replaceAll("`", "\\`"));
  });

  it("escapes underscores that would add emphasis, and no other punctuation", () => {
    expect(editPage("Ask.", "Ask.", "Ask _ops_, then wait.")).toBe("Ask \\_ops\\_, then wait.");
  });

  it("starts from a row with a tab between its cells", () => {
    writeEdition("", { "pages/gateway.md": table });
    expect(draftSuggestion(find("Cap it Platform May 15"))).toBe("Cap it\tPlatform\tMay 15");
  });

  it("can't change a handbook answer that the page includes", () => {
    write("answers/how-many.md", "---\ntitle: How many?\ntopic: databases\n---\n\nUse three.\n", paths.book);
    editBase("operate/series.md", "## Limits", '## In production\n\n::answer{id="how-many"}\n\n## Limits');
    writeEdition("", { "pages/gateway.md": `${above}::answer{id="how-many"}\n` });
    const { pages } = assemble();
    const sources = listPageSources(pages[0]!, pages);
    expect(pages[0]!.blocks.map(({ id, text }) => [text, sources.has(id)])).toEqual([
      ["The line above.", true],
      ["How many?", false],
      ["Use three.", false],
    ]);
  });

  it("keeps a reworded heading's anchor only if a page links to it", () => {
    const text = "# Gateway\n\nOld name\n---\n\n## Don't stop\n\n## Unlinked\n\n[Up](#dont-stop)\n";
    writeEdition("", { "pages/gateway.md": text, "pages/b.md": "[It](gateway.md#old-name)\n" });
    for (const [quote, suggestion] of [
      ["Old name", "New name"],
      ["Don't stop", "Go on"],
      ["Unlinked", "Free"],
      ["New name", "Newer"],
    ] as const) {
      const target = find(quote);
      const source = publishSources(assemble(), paths.book).blocks[`${target.chapter}#${target.block.id}`]!;
      apply(planEdit({ ...target, source }, suggestion).edit);
    }
    expect(read("pages/gateway.md")).toContain("Newer {#old-name}\n---\n\n## Go on {#don-t-stop}\n\n## Free\n");
    expect(assemble().warnings).toEqual([]);
  });

  it("can remove a whole block", () => {
    writeEdition("", { "pages/gateway.md": `${above}Old **advice**.${below}` });
    apply(plan("Old advice.", ""));
    expect(read("pages/gateway.md")).toBe(above + below.trimStart());
  });

  it("keeps the file's line endings and byte order mark", () => {
    writeEdition("", { "pages/gateway.md": "\uFEFF- Drain.\r\n- Stop.\r\n\r\nMixed.\nEnd." });
    apply(plan("Drain.", "Drain it.\nCheck."));
    expect(read("pages/gateway.md")).toBe("\uFEFF- Drain it.\r\n- Check.\r\n- Stop.\r\n\r\nMixed.\nEnd.");
  });
});

describe("an edit to a file that has changed since", () => {
  const twice = "## East\n\nRestart it.\n\n## West\n\nRestart it.\n\nDone.\n";

  it("follows its own block, and not a copy", () => {
    writeEdition("", { "pages/gateway.md": twice });
    const edit = plan("Restart it.", "Drain it.", 1);
    write("pages/gateway.md", `New.\n\n${twice}`);
    apply(edit);
    expect(read("pages/gateway.md")).toBe(`New.\n\n${twice.replace("Restart it.\n\nDone", "Drain it.\n\nDone")}`);
  });

  it("fails if its block has changed, even though a copy hasn't", () => {
    writeEdition("", { "pages/gateway.md": twice });
    const edit = plan("Restart it.", "Drain it.");
    write("pages/gateway.md", twice.replace("Restart", "Reboot"));
    expect(() => apply(edit)).toThrow("has changed in Git");
  });

  it("fails if its block has been copied, since either could be the one", () => {
    writeEdition("", { "pages/gateway.md": "## West\n\nRestart it.\n\nDone.\n" });
    const edit = plan("Restart it.", "Drain it.");
    write("pages/gateway.md", twice);
    expect(() => apply(edit)).toThrow("has changed in Git");
  });

  it.each([
    ["- Drain.\n", "Drain.\nCheck."],
    ["- Drain.", "Drain.\nCheck."],
    ["- Drain.\n\nDone.\n", "Check.\nDrain."],
  ])("doesn't add a line to %j twice", (text, suggestion) => {
    writeEdition("", { "pages/gateway.md": text });
    const edit = plan("Drain.", suggestion);
    apply(edit);
    expect(() => apply(edit)).toThrow("has changed in Git");
  });
});

describe("a suggestion for a passage in edition.yaml", () => {
  const entry = "blocks:\n  # Ours.\n  - after: operate/series#limits\n    why: Our limit.\n    text: ";
  const bystander = "\n  - before: operate/series#limits\n    why: Kept.\n    text: At most 200.\n";

  it.each([
    ["At most 200. # Checked.", "At most 150.", "At most 150. # Checked."],
    ["At most 200.", "Limit: 150 #1.", '"Limit: 150 #1."'],
    ["'At most 200.'", "At most 150.", '"At most 150."'],
    [">\n      At most\n      200.", "At most 150.", '"At most 150."'],
    ["|\n        First.\n\n        At most 200.", "At most 150.", "|\n        First.\n\n        At most 150."],
    ["At most 200.", "At most 150.\nhide: x", "|\n      At most 150.\n      hide: x"],
  ])("changes only the text %j", (text, suggestion, expected) => {
    writeEdition(entry + text + bystander);
    apply(planEdit(findTargets(assemble(), paths.book, "At most 200.").at(-1)!, suggestion).edit);
    expect(read("edition.yaml")).toBe(head + entry + expected + bystander);
  });
});

describe("a suggestion for the handbook's text", () => {
  const quote = "Failures are independent here.";
  const other = "  - after: operate/series#limits\n    why: Ours.\n    text: |\n      Ours.\n";

  it.each([
    ["# No blocks.", "# No blocks.\nblocks:\n  - replace: "],
    ["blocks: [] # None.\nrings: {}\n", "blocks: # None.\n  - replace: "],
    [`blocks:\n${other}\n# Names.\nrings: {}\n`, `blocks:\n${other}  - replace: `],
    ["blocks:\r\n- after: operate/series#limits\r\n  why: Ours.\r\n  text: Ours.\r\n", "text: Ours.\r\n- replace: "],
  ])("becomes one pinned override after %j", (yaml, expected) => {
    writeEdition(yaml);
    const before = listBlockTexts("operate/series");
    apply(plan(quote, "Failures: correlated."));
    expect(read("edition.yaml")).toContain(expected);
    expect(listBlockTexts("operate/series")).toEqual(
      before.map((text) => text.replace(quote, "Failures: correlated.")),
    );
    expect(assemble().overrides.filter(({ action }) => action === "replace")).toMatchObject([{ state: "fits" }]);
  });

  it("can be corrected again, but not overridden twice", () => {
    writeEdition("");
    const [first, rival] = [plan(quote, "Failures are linked."), plan(quote, "Failures are rare.")];
    apply(first);
    expect(() => apply(rival)).toThrow("has changed in Git");
    apply(plan("Failures are linked.", "Failures are correlated."));
    expect(parse(read("edition.yaml"))).toMatchObject({ blocks: [{ text: "Failures are correlated.\n" }] });
  });

  it.each([
    ["replace a block that was hidden", "", "Failures are rare."],
    ["hide a block that was hidden", "", ""],
    ["hide a block that was replaced", "Failures are rare.", ""],
  ])("can't %s in the meantime", (_, earlier, later) => {
    writeEdition("");
    const rival = plan(quote, later);
    apply(plan(quote, earlier));
    expect(() => apply(rival)).toThrow("has changed in Git");
  });

  it("hides a block that it removes", () => {
    writeEdition("");
    const before = listBlockTexts("operate/series");
    apply(plan(quote, ""));
    expect(listBlockTexts("operate/series")).toEqual(before.filter((text) => text !== quote));
  });

  it("keeps a snapshot that Git has checked out with CRLF", () => {
    writeEdition("");
    const edit = plan("two", "three");
    apply(edit);
    if (edit.kind !== "override") throw new Error("Expected an override.");
    expect(edit.snapshot.text).toContain("\n");
    write(edit.snapshot.file, edit.snapshot.text.replaceAll("\n", "\r\n"));
    expect(assemble().overrides).toMatchObject([{ state: "fits" }]);
  });

  it("forwards links to a heading that it rewords", () => {
    editBase("operate/series.md", "## Limits", "## Old name\n\nSee [this](#old-name).\n\n## Limits");
    editBase("operate/series.md", "---\n", "---\nformerly: { older-name: old-name }\n");
    writeEdition("");
    apply(plan("Old name", "New name"));
    const book = assemble();
    expect(book.warnings).toEqual([]);
    expect([...findChapter(book, "operate/series")!.formerIds]).toEqual([
      ["old-name", "new-name"],
      ["older-name", "new-name"],
    ]);
  });

  it(`can only change a "Basis" line in the handbook itself`, () => {
    editBase("operate/series.md", quote, `${quote}\n\n**Basis:** We ran it.`);
    writeEdition("");
    const target = find("We ran it.");
    expect(() => planEdit(target, "We read it.")).toThrow("an edition can't change it");
    expect(planEdit(target, "We read it.", { editsHandbook: true }).edit).toMatchObject({ file: "operate/series.md" });
  });

  it("can't rename a heading that the build depends on", () => {
    writeEdition("");
    expect(() => plan("Limits", "Caveats")).toThrow("Every chapter has this heading");
  });
});
