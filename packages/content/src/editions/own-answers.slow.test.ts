import { readdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, it } from "vitest";
import { listAnswerPages } from "../answers/answer-pages.ts";
import { formatWarning } from "../content-error.ts";
import { formatNotices } from "../pages/notices.ts";
import { listAnswers } from "../parse/answers.ts";
import { renderAnswer } from "../render/render-answer.ts";
import { renderChapterMarkdown } from "../render/chapter-markdown.ts";
import { listSearchEntries } from "../search/index.ts";
import { fixtureOptions } from "../small-book.fixture.ts";
import { readBasedOn, setBasedOn } from "./based-on.ts";
import { assemble, claims, editBase, paths, pin, useEdition, write, writeEdition } from "./edition.fixture.ts";
import { findBasePin } from "./own-answers.ts";
import { pinEdition } from "./pin-edition.ts";

useEdition();

const [file, runbookFile, key] = ["answers/how-many.md", "answers/a-restart.md", "operate/series#how-many"];
const stock = ["Use three.", "Details", "Never two."];

beforeEach(() => {
  const includes = '## In production\n\n::answer{id="how-many"}\n\n::answer{id="a-restart"}\n\n## Limits';
  editBase("operate/series.md", "## Limits", includes);
  write(
    file,
    "---\ntitle: How many?\ntopic: databases\nerrors: [too many]\n---\n\nUse three.\n\n#### Details\n\nNever two.\n",
    paths.book,
  );
  write(
    runbookFile,
    "---\ntitle: A restart\ntopic: databases\n---\n\n1. Stop it.\n\n::runbook[We ran it.]\n",
    paths.book,
  );
});

function publish(files: Readonly<Record<string, string>>, plan = "") {
  writeEdition(plan, files);
  const book = assemble();
  const [page, runbook] = listAnswerPages(book);
  return {
    book,
    page: page!,
    runbook: runbook!,
    texts: page!.body.map(({ text }) => text),
    html: renderAnswer(page!, { ...fixtureOptions, renderClaim: (id) => id }).body,
    warnings: book.warnings.map(formatWarning),
  };
}

const describeClaim = () => ({ description: "", control: "", leavesOut: "" });

function exportAnswer(text: string): string {
  const { chapter } = publish({ [file]: text, "answers/map.png": "png" }).page;
  return renderChapterMarkdown(chapter, describeClaim, undefined, undefined, undefined, { company: "Acme" });
}

const read = (name: string): string => readFileSync(join(paths.dir, name), "utf8");
const listStates = (): readonly string[] => assemble().overrides.map(({ state }) => state);

describe("a file in answers/", () => {
  it.each([
    [file, "Use five.", "How many?", []],
    ["answers/How_Many.MD", "\uFEFF# How many?\r\n\r\nUse five.\r\n", "How many?", []],
    [file, "### How many?\n\nUse five.", "How many?", []],
    [file, "---\ntitle: How many replicas?\n---\nUse five.", "How many replicas?", []],
    [file, "# Our policy\n\n## Default\n\nUse five.", "How many?", ["Our policy", "Default"]],
  ])("replaces only its answer when %s is %j", (name, text, title, subheadings) => {
    const { book, page, runbook, texts, warnings } = publish({ [name]: text });
    expect(texts).toEqual([...subheadings, "Use five."]);
    expect(page).toMatchObject({
      url: "/answers/how-many/",
      heading: { id: "how-many", text: title },
      errors: ["too many"],
    });
    expect(listAnswers(page.chapter)[0]!.lead).toMatchObject([{ text: "Use five.", file: `ours/${name}` }]);
    expect(page.anchors.get("details")).toBe(page.url);
    expect(runbook.body.map((block) => block.text)).toEqual(["Stop it.", "Basis: We ran it."]);
    expect(formatNotices(book)).toBe(`ours/${name}: This file replaces the answer "How many?"\n`);
    expect(warnings).toEqual([]);
  });

  it("replaces a runbook, along with the claim that it was run", () => {
    const { runbook, texts } = publish({ [runbookFile]: "# Our restart\n\nCall us." });
    expect(runbook).toMatchObject({
      id: "answers/a-restart",
      heading: { text: "Our restart" },
      body: [{ text: "Call us." }],
    });
    expect(texts).toEqual(stock);
  });

  it.each([
    ["[x](../pages/db.md#steps)", 'href="/pages/db/#steps"'],
    ["[x](../physics/reads.md)", 'href="/physics/reads/"'],
    ["[x](a-restart.md)", 'href="/operate/series/#a-restart"'],
    ["Note.[^a]\n\n[^a]: Below.", 'href="#footnote-1"'],
    ["![Map](map.png)", 'src="/pages/_files/'],
    ["> [!WARNING]\n> Hot <host>.", 'data-callout="warning"'],
    ["[x](#limits)\n\n## Limits\n\nOurs.", 'href="#how-many-limits">x'],
  ])("renders %j as a page would", (text, expected) => {
    const { html, warnings } = publish({ [file]: text, "pages/db.md": "## Steps", "answers/map.png": "png" });
    expect(html).toContain(expected);
    expect(warnings).toEqual([]);
  });

  it.each([
    ["# Our policy\n\n## Default\n\nUse five.\n\n**Warning:** Never six.", "Use five."],
    ["Use five.\n\n> [!WARNING]\n> Never six.", "Use five."],
    ["> [!IMPORTANT]\n> Use five.\n\n**Warning:** Never six.\n\nTests can use one.", "Important: Use five."],
  ])("gives search the company, default, and warning of %j", (text, lead) => {
    const entries = listSearchEntries(new Map([["operate/series", exportAnswer(text)]]));
    expect(entries.find(({ id }) => id === key)).toMatchObject({
      company: "Acme",
      lead,
      warning: "Warning: Never six.",
    });
  });

  it("exports an image with a relative URL", () => {
    expect(exportAnswer("![Map](map.png)")).toContain("![Map](../pages/_files/");
  });

  it("has no link warnings in a team's edition that hides its chapter", () => {
    publish({ [file]: "A [broken link](gone.md)." });
    const team = join(paths.tmp, "team");
    write(
      "edition.yaml",
      "title: Team\nowner: Us\nbase: ours\npages:\n  - { hide: operate/series, why: Unused. }\n",
      team,
    );
    pinEdition(team, { bookDir: paths.book, claims });
    expect(assemble(team).warnings).toEqual([]);
  });

  it("publishes with a broken link, and reports its line", () => {
    expect(publish({ [file]: "Five.\n\n[Why](gone.md)" })).toMatchObject({
      texts: ["Five.", "Why"],
      warnings: [expect.stringContaining(`ours/${file}:3`)],
    });
  });

  it.each([
    [file, "---\ndraft: true\n---\nSecret.", "is a draft", false],
    [file, '---\nbasedOn: "0"\n---\n<!-- Write here. -->', "is empty", true],
    ["answers/how-many", "Secret.", "doesn't end in .md", true],
    ["answers/how-meny.md", "Secret.", 'Did you mean "how-many"?', true],
    ["answers/interview.md", "Secret.", "There's no answer", false],
    ["answers/retired.md", "---\nbasedOn: 0\n---\nSecret.", "There's no answer", true],
  ])("says why %s isn't published when it's %j", (name, text, reason, isWarning) => {
    const { book, texts, warnings } = publish({ [name]: text });
    expect(texts).toEqual(stock);
    expect(isWarning ? warnings.join() : formatNotices(book)).toContain(reason);
    expect(book.warnings.length > 0).toBe(isWarning);
  });

  it("doesn't follow a symlink, or use two files for one answer", () => {
    write("secret.md", "Secret.", paths.tmp);
    write("answers/A restart.md", "First.");
    symlinkSync(join(paths.tmp, "secret.md"), join(paths.dir, file));
    expect(publish({ [runbookFile]: "Second." })).toMatchObject({
      texts: stock,
      runbook: { body: [{ text: "First." }] },
      warnings: [expect.stringContaining("the same answer"), expect.stringContaining("regular file")],
    });
  });

  it.each([key, "operate/series#details"])("wins over an entry that replaces %s, and keeps a note", (target) => {
    const plan = `blocks:\n  - { replace: "${target}", why: Old., text: Use four. }\n  - { after: "${key}", why: Note., text: Ask. }\n`;
    writeEdition(plan);
    pin();
    write(file, "Use five.");
    expect(listAnswerPages(assemble())[0]!.body.map(({ text }) => text)).toEqual(["Use five.", "Ask."]);
    expect(assemble().warnings).toMatchObject([{ path: "ours/edition.yaml", line: 5 }]);
  });

  it("replaces a base edition's file, which pinning leaves alone", () => {
    publish({ [file]: "Use five." });
    const team = join(paths.tmp, "team");
    write("edition.yaml", "title: Team\nowner: Us\nbase: ours\n", team);
    write(file, "Use seven.", team);
    pinEdition(team, { bookDir: paths.book, claims });
    expect(listAnswerPages(assemble(team))[0]!.body).toMatchObject([
      { text: "Use seven.", override: { state: "fits" } },
    ]);
    expect(read(file)).toBe("Use five.");
  });
});

describe("basedOn", () => {
  it.each(["", `blocks:\n  - { after: "${key}", why: Note., text: Ask. }\n`])(
    "tracks the advice, with the plan %j",
    (plan) => {
      const basedOn = findBasePin(publish({}, plan).page, "Our handbook");
      expect(publish({ [file]: setBasedOn("Use five.", basedOn) }, plan).book.overrides.at(-1)?.state).toBe("fits");
      editBase(file, "Never two", "Never one");
      const { book, texts, html } = publish({}, plan);
      expect(book.overrides.at(-1)?.state).toBe("base changed");
      expect(texts[0]).toBe("Use five.");
      expect(html).toContain(`set basedOn: "${book.overrides.at(-1)!.now!.hash}"`);
    },
  );

  it("is written by pinning, to the selected file only", () => {
    publish({ [file]: "Use five.\n", [runbookFile]: "Call us.\n" }, "company:    Acme\n");
    const plan = read("edition.yaml");
    pinEdition(paths.dir, { bookDir: paths.book, claims }, new Set([key]));
    expect(listStates()).toEqual(["not tracked", "fits"]);
    expect([read(runbookFile), read("edition.yaml")]).toEqual(["Call us.\n", plan]);
    editBase(file, "three", "four");
    expect(assemble().overrides[1]?.baseThen).toContain("Use three.");
  });

  it("keeps a draft's snapshot", () => {
    publish({ [file]: "Use five." });
    pin();
    write(file, read(file).replace("---\n", "---\ndraft: true\n"));
    pin();
    expect(readdirSync(join(paths.dir, "base"))).toEqual([`${readBasedOn(read(file))}.txt`]);
  });

  it.each([
    ["\uFEFFA\r\n", '\uFEFF---\r\nbasedOn: "01e2"\r\n---\r\n\r\nA\r\n'],
    ["---\ntitle: A\n---\nbasedOn: text", '---\ntitle: A\nbasedOn: "01e2"\n---\nbasedOn: text'],
    ["---\nbasedOn: 007 # Ours\n---\nA", '---\nbasedOn: "01e2" # Ours\n---\nA'],
    ["---\nbasedOn: # Ours\n---\nA", '---\nbasedOn: "01e2" # Ours\n---\nA'],
    ["---\nA rule.\n\n---\n", '---\nbasedOn: "01e2"\n---\n\n---\nA rule.\n\n---\n'],
  ])("is set in %j without touching the rest", (before, after) => {
    expect(setBasedOn(before, "01e2")).toBe(after);
    expect(readBasedOn(after.replaceAll('"', ""))).toBe("01e2");
  });
});

it.each([
  `blocks:\n  - { replace: "${key}", why: Ours., text: Use five. }\n`,
  "pages:\n  - { hide: physics/reads, why: Ours. }\n",
])("applies an unpinned entry, with a warning that fails --strict: %j", (plan) => {
  const { warnings } = publish({}, plan);
  expect(warnings).toEqual([expect.stringMatching(/ours\/edition.yaml:5.*isn't pinned/)]);
  expect(listStates()).toEqual(["not tracked"]);
  pin();
  expect(assemble()).toMatchObject({ warnings: [], overrides: [{ state: "fits" }] });
});
