import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { beforeEach, expect, it } from "vitest";
import {
  assemble,
  catchErrorMessage,
  editBase,
  findChapter,
  listBlockTexts,
  paths,
  pin,
  useEdition,
  writeEdition,
} from "../editions/edition.fixture.ts";
import { publishSources, readPublishedFile } from "../edits/published-sources.ts";
import { hashContent } from "../parse/canonical-text.ts";

useEdition();

beforeEach(() =>
  editBase("operate/series.md", "## Limits", "## In production\n\n### How many?\n\nThree.\n\n## Limits"),
);

const toUtf16 = (text: string) => Buffer.from(`\uFEFF${text}`, "utf16le");
const toLatin1 = (text: string) => Buffer.from(text, "latin1");
const readBytes = (file: string) => readFileSync(join(paths.dir, file));

function writeBytes(file: string, bytes: Buffer): void {
  mkdirSync(dirname(join(paths.dir, file)), { recursive: true });
  writeFileSync(join(paths.dir, file), bytes);
}

it("reads UTF-16 pages and settings, including the keys that hide a page", () => {
  writeEdition("");
  writeBytes("edition.yaml", toUtf16(String(readBytes("edition.yaml"))));
  writeBytes("pages/a.md", toUtf16("# Café\r\n\r\nAsk **André**. <!-- Secret -->\r\n"));
  writeBytes("pages/b.md", toUtf16("---\ndraft: true\n---\n# Secret").swap16());
  const { pages, warnings } = assemble();
  expect(pages).toMatchObject([{ title: "Café", blocks: [{ text: "Ask André." }] }]);
  expect(warnings).toEqual([]);
});

it.each([
  ["Windows-1252", toLatin1("# Secret café\n\n![](secret.png)")],
  ["UTF-16 without a mark", Buffer.from("---\ndraft: true\n---\n# Secret\n\n![](secret.png)", "utf16le")],
])("leaves out a page in %s, with a warning that fails --strict", (_, bytes) => {
  writeEdition("", {
    "pages/a.md": "[Plan](b.md)",
    "pages/SUMMARY.md": "- [Secret](b.md)\n- [A](a.md)",
    "pages/secret.png": "1",
  });
  writeBytes("pages/b.md", bytes);
  const { pages, contents, files, warnings } = assemble();
  expect([pages.map(({ id }) => id), contents.map(({ title }) => title), files.size]).toEqual([["pages/a"], ["A"], 0]);
  expect(warnings).toMatchObject([
    { path: "ours/pages/b.md", line: 1, hint: "Save it as UTF-8." },
    { path: "ours/pages/a.md", hint: "Save ours/pages/b.md as UTF-8." },
  ]);
});

it.each(["_index.md", ".meta.yml", "team.11tydata.json"])(
  "leaves out the pages that an undecodable %s may hide",
  (name) => {
    writeEdition("", { "pages/a.md": "# Public", "pages/team/b.md": "# Secret" });
    writeBytes(`pages/team/${name}`, toLatin1("---\ntitle: Café\ncascade: { private: true }\n---\n"));
    const { pages, warnings } = assemble();
    expect(pages.map(({ id }) => id)).toEqual(["pages/a"]);
    expect(warnings.at(-1)!.message).toMatch(
      `ours/pages/team/${name}:2: This file isn't UTF-8 text. As a result, pages/team/b.md`,
    );
  },
);

it.each(["edition.yaml", "glossary.yaml", "mkdocs.yml"])("stops at an undecodable %s", (file) => {
  writeEdition("", { "pages/a.md": "# A" });
  writeBytes(file, toLatin1("# Café\n"));
  expect(catchErrorMessage()).toBe(`ours/${file}:1: This file isn't UTF-8 text. Save it as UTF-8.`);
});

it("still builds without an undecodable chapter, answer, or table of contents, and keeps their snapshots", () => {
  const files = ["pages/operate/ours.md", "pages/physics/reads.md", "answers/how-many.md", "pages/SUMMARY.md"];
  writeEdition(
    "pages: [{ add: operate/ours, why: w }, { replace: physics/reads, why: w }]",
    Object.fromEntries(files.map((file) => [file, "Secret café."])),
  );
  pin();
  const snapshots = readdirSync(join(paths.dir, "base"));
  expect(snapshots).toHaveLength(2);
  for (const file of files) writeBytes(file, toLatin1(String(readBytes(file))));
  pin();
  const book = assemble();
  expect(book.warnings.map(({ path }) => path).toSorted()).toEqual(files.map((file) => `ours/${file}`).toSorted());
  expect(findChapter(book, "operate/ours")).toBeUndefined();
  expect(JSON.stringify([book.parts, book.overrides])).not.toContain("Secret");
  expect(readdirSync(join(paths.dir, "base"))).toEqual(snapshots);
});

it("shows a notice instead of the advice that an undecodable file replaces", () => {
  const blocks = 'blocks: [{ after: "physics/reads#ours", text: Secret, why: w }]';
  writeEdition(`pages: [{ replace: physics/reads, why: w }]\n${blocks}`);
  for (const file of ["pages/physics/reads.md", "answers/how-many.md"]) writeBytes(file, toLatin1("Café."));
  expect(listBlockTexts("physics/reads")).toEqual([expect.stringContaining("its own version of this chapter")]);
  expect(listBlockTexts("operate/series")).toContainEqual(expect.stringContaining("its own version of this answer"));
  expect(listBlockTexts("operate/series")).not.toContain("Three.");
});

it("shows the original if an undecodable replacement is a draft, and keeps its snapshot", () => {
  const file = "answers/how-many.md";
  writeEdition("", { [file]: "Café." });
  pin();
  writeBytes(file, toLatin1(String(readBytes(file)).replace("---\n", "---\ndraft: true\n")));
  pin();
  expect(readdirSync(join(paths.dir, "base"))).toHaveLength(1);
  expect(listBlockTexts("operate/series")).toContain("Three.");
});

it.each(["edition.yaml", "answers/how-many.md"])("pins nothing if it would have to edit a UTF-16 %s", (file) => {
  const files = { "pages/physics/reads.md": "Ours.", "answers/how-many.md": "Five." };
  writeEdition("pages: [{ replace: physics/reads, why: w }]", files);
  writeBytes(file, toUtf16(String(readBytes(file))));
  const readAll = () => ["edition.yaml", ...Object.keys(files)].map(readBytes);
  const before = readAll();
  expect(catchErrorMessage(pin)).toMatch(`ours/${file}:1: This file is UTF-16`);
  expect(readAll()).toEqual(before);
});

it("keeps a byte order mark in the files that it pins, and in a page's hash", () => {
  const page = "\uFEFF# A\n";
  writeEdition("pages: [{ hide: physics/reads, why: w }]", {
    "pages/a.md": page,
    "answers/how-many.md": "\uFEFFFive.",
  });
  writeBytes("edition.yaml", Buffer.from(`\uFEFF${String(readBytes("edition.yaml"))}`));
  pin();
  expect(String(readBytes("edition.yaml"))).toMatch(/^\uFEFF\w[^]*pin:/);
  expect(String(readBytes("answers/how-many.md"))).toMatch(/^\uFEFF---\nbasedOn/);
  expect(JSON.stringify([...assemble().records!.values()])).toContain(hashContent("page", page));
});

it("only gives Accept a UTF-8 file, with its byte order mark", () => {
  writeEdition("", { "pages/a.md": "\uFEFFDrain." });
  writeBytes("pages/b.md", toUtf16("Drain."));
  const sources = publishSources(assemble(), paths.book);
  const read = (file: string): string =>
    readPublishedFile(
      sources,
      Object.values(sources.blocks).find((source) => source.file === file)!,
      paths.dir,
    );
  expect(read("pages/a.md")).toBe("\uFEFFDrain.");
  expect(() => read("pages/b.md")).toThrow("Accept only edits UTF-8, and pages/b.md has another encoding.");
});

it("still tracks a pinned answer that can't be decoded", () => {
  const file = "answers/how-many.md";
  writeEdition("", { [file]: "Café." });
  pin();
  writeBytes(file, toLatin1(String(readBytes(file))));
  expect(assemble().overrides).toMatchObject([{ file, state: "fits" }]);
});
