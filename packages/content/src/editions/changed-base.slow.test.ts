import { readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { verificationStatus } from "../lifecycle/verification-status.ts";
import { renderChapter } from "../render/render-chapter.ts";
import { assembleEdition } from "./assemble-edition.ts";
import {
  assemble,
  claims,
  customClaim,
  customPage,
  editBase,
  findChapter,
  getIndependentBlockId,
  listBlockTexts,
  paths,
  pin,
  useEdition,
  write,
  writeEdition,
} from "./edition.fixture.ts";
import { pinEdition } from "./pin-edition.ts";

useEdition();

const [series, reads] = ["operate/series", "physics/reads"];
const listProblems = (book = assemble()): string[] => book.warnings.map(({ problem }) => problem);
const render = (id: string, book = assemble()): string =>
  renderChapter(findChapter(book, id)!, { glossary: book.glossary, renderClaim: (claim) => `[${claim}]` }).html;
const read = (file: string): string => readFileSync(join(paths.dir, file), "utf8");

function pinPassage(target: string, text: string): void {
  writeEdition(`blocks:\n  - ${target}\n    why: Ours.\n    text: |\n      ${text}\n`);
  pin();
}

function removeReads(): void {
  rmSync(join(paths.book, "physics/reads.md"));
  write("parts.yaml", "- { id: operate, title: Operate, summary: Running., chapters: [series] }\n", paths.book);
  editBase("operate/series.md", " See [reads](../physics/reads.md#limits).", "");
}

it("points the handbook's link at the top of a replaced chapter that lacks the section", () => {
  writeEdition(`pages: [{ replace: ${reads}, why: Ours. }]`, { "pages/physics/reads.md": "Ours.\n" });
  pin();
  expect(render(series)).toContain('<a href="/physics/reads/">reads</a>');
  expect(listProblems()).toEqual([]);
});

it("replaces a chapter whose ring rests on a claim that the replacement lacks", () => {
  writeEdition(`pages: [{ replace: ${series}, why: Ours. }]`, { "pages/operate/series.md": "Ours.\n" });
  pin();
  expect([listBlockTexts(series), listProblems()]).toEqual([["Ours."], []]);
});

describe("a pinned passage", () => {
  it("follows its section to another chapter, with its links, even after it's pinned again", () => {
    pinPassage(`after: ${series}#by-hand`, ':number[98.0 %]{claim="twenty"} is [ours](#limits).');
    editBase("operate/series.md", "### By hand\n", "");
    editBase("operate/series.md", "\n---\n", `\nmoved: { by-hand: "${reads}#quorums" }\n---\n`);
    pin();
    expect(assemble().overrides).toMatchObject([{ state: "fits", movedTo: `${reads}#quorums` }]);
    expect(render(reads)).toContain('href="/operate/series/#twenty">98.0');
    expect(render(reads)).toContain('href="/operate/series/#limits">ours');
    expect(listProblems()).toEqual([]);
  });

  it.each([false, true])("follows its paragraph, except into the edition's own page (%s)", (isReplaced) => {
    const sentence = "Failures are independent here.";
    pinPassage(`replace: ${series}#${getIndependentBlockId()}`, "Ours.");
    editBase("operate/series.md", sentence, "");
    editBase("physics/reads.md", "One register.", sentence);
    if (isReplaced) {
      write("edition.yaml", `${read("edition.yaml")}pages: [{ replace: ${reads}, why: Ours. }]`);
      write("pages/physics/reads.md", sentence);
      pin();
    }
    expect(listBlockTexts(reads).at(-1)).toBe(isReplaced ? sentence : "Ours.");
    expect(listBlockTexts(series).includes("Ours.")).toBe(isReplaced);
  });

  it("ends the lesson when its section is gone, and replaces nothing", () => {
    pinPassage(`replace: ${series}#by-hand`, "Ours.");
    editBase("operate/series.md", "### By hand\n", "");
    expect(listBlockTexts(series).join("|")).toContain("Hope is not a strategy.|Ours.|Limits");
    expect(listProblems()).toEqual([expect.stringContaining(`no longer has "${series}#by-hand"`)]);
  });

  it("outlives its chapter", () => {
    pinPassage(`after: ${reads}#quorums`, "Ours.");
    removeReads();
    expect(listBlockTexts(reads)).toEqual(["Ours."]);
  });

  it.each([
    [':term[Our words]{key="gone"}', "Our words", 'Unknown term "gone".'],
    ['See :cite[§3]{key="gone"}', "See (gone, §3)", 'Unknown source "gone".'],
    [':number[5%]{claim="gone"} fail', "5% fail", 'Unknown claim "gone".'],
    ['::claim[Our title]{id="gone"}', "Our title", 'Unknown claim "gone".'],
    ['::claim{id="new-then-old" as=scene}', "[new-then-old]", "The claim has no scene."],
    ['::recipe[Our script.]{file="gone.sh" test="gone"}', "Our script. (The file gone.sh", "gone.sh is missing."],
    ["![Our figure.](figures/gone.svg)", "Our figure.", "gone.svg is missing."],
    ["#### Too deep", "Too deep", "wrong depth"],
  ])("keeps %s with a warning, which is an error in a new entry", (text, shown, problem) => {
    expect(() => pinPassage(`after: ${series}#multiply`, text)).toThrow(problem);
    pinPassage(`after: ${series}#multiply`, "TEXT");
    write("edition.yaml", read("edition.yaml").replace("TEXT", text));
    expect(render(series)).toContain(shown);
    expect(assemble().warnings).toMatchObject([{ path: "ours/edition.yaml", line: 8 }]);
    expect(listProblems()[0]).toContain(problem);
  });

  it("reports its broken links", () => {
    pinPassage(`after: ${series}#multiply`, "[One](#gone) [two](gone.md)");
    expect(render(series)).toContain('<a href="/operate/series/">One</a> <span>two</span>');
    expect(assemble().warnings).toMatchObject([{ line: 8 }, { line: 8 }]);
  });
});

it("keeps a heading hidden after the handbook forwards another ID to it", () => {
  writeEdition(`blocks: [{ hide: ${series}#by-hand, why: Ours. }]`);
  pin();
  editBase("operate/series.md", "\n---\n", "\nformerly: { manually: by-hand }\n---\n");
  expect(listBlockTexts(series)).not.toContain("By hand");
});

it("reports the numbers, ring, and page position that depended on a removed chapter", () => {
  writeEdition(
    `pages: [{ add: operate/ours, after: ${reads}, why: Ours. }]
claims: [{ claim: new-then-old, why: Ours., parameters: { dependencies: 30 }, expect: { value: 97, formula: f } }]`,
    {
      "pages/operate/ours.md": "Ours.",
      "ledger.yaml": `- { date: 2026-11-24, practice: ${reads}, from: trial, to: hold, who: Us, why: Ours. }`,
    },
  );
  pin();
  removeReads();
  const book = assembleEdition(paths.dir, { bookDir: paths.book, claims: claims.slice(0, 1) });
  expect(render("operate/ours", book)).toContain("Ours.");
  expect(listProblems(book)).toEqual([
    `Your numbers aren't applied. Unknown claim "new-then-old".`,
    `Unknown page "${reads}" in the part "operate".`,
    `There's no page "${reads}".`,
  ]);
});

it("pins one entry without touching another entry, its snapshot, or anyone's files", () => {
  const other = `  - { after: ${series}#by-hand, why: Theirs., text: Theirs. }\n`;
  writeEdition(`blocks:\n  - { after: ${series}#multiply, why: Ours., text: Ours. }\n${other}`);
  pin();
  const [first, second] = assemble().overrides;
  const bystanders = [
    "base/notes.txt",
    "base/123456789012.txt",
    "edition.yaml.new",
    "pages/a.md",
    "../other/edition.yaml",
  ];
  for (const file of bystanders) write(file, "Mine.");
  editBase("operate/series.md", "## Multiply", "## Multiply!");
  editBase("operate/series.md", "### By hand", "### By hand!");
  pinEdition(paths.dir, { bookDir: paths.book, claims }, new Set([first!.id]));
  expect(assemble().overrides).toMatchObject([
    { state: "fits" },
    { state: "base changed", pin: second!.pin, baseThen: "By hand" },
  ]);
  expect(readdirSync(join(paths.dir, "base"))).not.toContain(`${first!.pin}.txt`);
  expect(bystanders.filter((file) => read(file) !== "Mine.")).toEqual([]);
});

it("pins an edition without touching a base edition that has the same title", () => {
  pinPassage(`after: ${series}#by-hand`, "Lower.");
  const [before, upper] = [read("edition.yaml"), join(paths.tmp, "upper")];
  const plan = "title: Our handbook\nowner: Us\nbase: ours\n";
  write("edition.yaml", plan, upper);
  pinEdition(upper, { bookDir: paths.book, claims });
  expect([read("edition.yaml"), read("../upper/edition.yaml")]).toEqual([before, plan]);
});

it("doesn't replace another chapter's heading that has the same ID as a removed one", () => {
  pinPassage(`replace: ${series}#by-hand`, "Ours.");
  editBase("operate/series.md", "### By hand\n", "");
  editBase("physics/reads.md", "## Limits", "## By hand\n\n## Limits");
  expect(listBlockTexts(reads)).toContain("By hand");
  expect(listBlockTexts(series)).toContain("Ours.");
});

it.each([
  ["an experiment", "dependency-availability", "gone", 'Unknown experiment "gone".'],
  ["a parameter", "dependencies: 30", "gone: 30", 'Unknown parameter "gone".'],
  ["a metric", /(?<=(?:agrees|differs): )availability/g, "gone", '"gone"'],
])("keeps the text of a verified claim about %s that's gone, and rejects a new claim", (_, from, to, problem) => {
  const bystander = customClaim.replace("ownClaims:\n", "").replace("id: thirty", "id: other");
  writeEdition(`${customClaim.replace(from, to)}${bystander}pages: [{ add: operate/ours, why: Ours. }]`, {
    "pages/operate/ours.md": customPage,
    "evidence/other.json": "{}",
  });
  expect(() => assemble()).toThrow(problem);
  write("evidence/thirty.json", "{}");
  write("../upper/edition.yaml", "title: Upper\nowner: Us\nbase: ours\n");
  write("../upper/pages/a.md", '# A\n\n::claim[Our title]{id="thirty"}\n');
  const book = assemble(join(paths.tmp, "upper"));
  expect(listProblems(book)[0]).toContain(problem);
  expect(render("operate/ours", book)).toMatch(/Not verified[^]*Thirty parts[^]*One part[^]*share a cause[^]*97\.0/);
  expect(book.pages[0]?.blocks[0]?.text).toMatch(/Our title\s+Not verified[^]*Thirty parts/);
  expect([book.claims.has("thirty"), book.claims.has("other")]).toEqual([false, true]);
  expect(book.overrides.map(({ state }) => state)).toEqual(["fits", "base gone", "fits"]);
});

it.each(["thirty", "twenty"])("counts the retired claim %s as unverified, and marks its numbers", (id) => {
  const number = `:number[97.0 %]{claim="${id}"}`;
  const claim = customClaim.replace("dependency-availability", "gone").replace("thirty", id);
  const passage = `blocks: [{ after: ${reads}#limits, why: Ours., text: 'We get ${number}.' }]`;
  writeEdition(`${claim}pages: [{ add: operate/ours, why: Ours. }]\n${passage}`, {
    "pages/operate/ours.md": `We get ${number}.\n\n::claim{id="${id}"}\n\n::claim{id="new-then-old"}\n`,
    [`evidence/${id}.json`]: "{}",
  });
  pin();
  const book = assemble();
  const chapter = findChapter(book, "operate/ours")!;
  expect(chapter.claims).toEqual(["new-then-old"]);
  expect(verificationStatus(chapter, new Map(), { version: "1", digest: "a" }).claims).toBe(2);
  for (const page of [chapter.id, reads]) expect(render(page, book)).toMatch(/We get 97\.0\s?% \(not verified\)/);
  // The handbook has its own "twenty".
  expect(render(series, book)).toContain("[twenty]");
  expect(render(series, book)).not.toMatch(/not verified/i);

  write("../upper/edition.yaml", `title: Upper\nowner: Us\nbase: ours\n${customClaim.replace("thirty", id)}`);
  write("../upper/pages/a.md", `# A\n\n::claim{id="${id}"}\n`);
  expect(assemble(join(paths.tmp, "upper")).pages[0]?.claims).toEqual([id]);
});

it.each([
  ["add", "physics/ours", ["Ours."]],
  ["replace", reads, ["Ours."]],
  ["hide", reads, []],
])("applies %s to a page whose whole part is gone", (action, id, texts) => {
  writeEdition(`pages: [{ ${action}: ${id}, why: Ours. }]`, action === "hide" ? {} : { [`pages/${id}.md`]: "Ours.\n" });
  pin();
  removeReads();
  expect([listBlockTexts(id), listProblems()]).toEqual([texts, ['Unknown part "physics".']]);
  expect(assemble().parts[0]?.chapters[0]?.id).toBe(series);
});
