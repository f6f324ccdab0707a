import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { assembleBook } from "../assemble/assemble-book.ts";
import { dueItems, listUndatedPages } from "../lifecycle/due.ts";
import { assemble, catchErrorMessage, claims, paths, useEdition, write, writeEdition } from "./edition.fixture.ts";

useEdition();

const page = (frontMatter = ""): string => `${frontMatter && `---\n${frontMatter}\n---\n\n`}# A page\n`;

const listOwners = (): unknown => Object.fromEntries(assemble().pages.map(({ id, owner }) => [id, owner]));

it("prefers the page's own owner, then the deepest directory's, and leaves other directories alone", () => {
  writeEdition("owners:\n  pages/runbooks/db: DBAs\n  pages/runbooks: SRE\n", {
    "pages/runbooks/a.md": page(),
    "pages/runbooks/own.md": page("owner: Ann"),
    "pages/runbooks/db/deep/b.md": page("title: B"),
    "pages/runbooks/db-old/c.md": page(),
    "pages/runbooks-old/d.md": page(),
    "pages/notes/runbooks/e.md": page(),
    "pages/runbooks.md": page(),
  });
  expect(listOwners()).toEqual({
    "pages/runbooks/a": "SRE",
    "pages/runbooks/own": "Ann",
    "pages/runbooks/db/deep/b": "DBAs",
    "pages/runbooks/db-old/c": "SRE",
  });
  expect(assemble().warnings).toEqual([]);
});

it("doesn't hand over a page whose front matter has a mistake", () => {
  writeEdition("owners: { pages: SRE }\n", {
    "pages/a.md": page("owner: Ann\nreviewEveryDays: often"),
    "pages/b.md": page("owner: [Ann, Bo]"),
  });
  expect(listOwners()).toEqual({ "pages/a": "Ann" });
});

it.each(["café", "pages/café/", "./pages/café", "/café", "cafe\u0301", "pages", "."])("accepts %j", (name) => {
  writeEdition(`owners: { "${name}": SRE }\n`, { "pages/café/a.md": page() });
  const { pages, warnings } = assemble();
  expect([pages[0]?.owner, warnings]).toEqual(["SRE", []]);
});

it.each(["runbook", "Runbooks", "runbooks/a.md", "runbooks/*", "../answers"])(
  "reports %j, which covers no page",
  (name) => {
    writeEdition(`owners:\n  "${name}": SRE\n`, { "pages/runbooks/a.md": page() });
    const { pages, warnings } = assemble();
    expect(pages[0]?.owner).toBeUndefined();
    expect(warnings.map(({ message }) => message)).toEqual([
      expect.stringMatching(/^ours\/edition\.yaml:5: .* isn't a directory with pages[^]*pages\/runbooks/),
    ]);
  },
);

it.each([
  ["owners: [SRE]", /edition\.yaml:4: .*pages\/runbooks: ada@/],
  ["owners:\n  a: SRE\n  pages/a/: DBAs", /edition\.yaml:6: .*listed twice/],
])("rejects %j", (plan, message) => {
  writeEdition(`${plan}\n`, { "pages/a/b.md": page() });
  expect(catchErrorMessage()).toMatch(message);
});

it("overrides a base edition's entry for the same directory, and keeps its others", () => {
  writeEdition("owners: { a: SRE, b: SRE }\n", { "pages/a/a.md": page(), "pages/b/b.md": page() });
  const dir = join(paths.tmp, "team");
  write("edition.yaml", "title: Team\nowner: Team\nbase: ours\nowners: { b: Team }\n", dir);
  expect(assemble(dir).pages.map(({ owner }) => owner)).toEqual(["SRE", "Team"]);
});

it("schedules an owned page's review, or lists the page as undated", () => {
  writeEdition("owners: { a: SRE }\n", {
    "pages/a/reviewed.md": page("reviewed: 2026-01-01"),
    "pages/a/uncommitted.md": page(),
    "pages/notes.md": page(),
  });
  const book = assemble();
  expect(dueItems(book)).toMatchObject([{ id: "pages/a/reviewed", due: "2026-06-30", owners: ["SRE"] }]);
  expect(listUndatedPages(book).map(({ id }) => id)).toEqual(["pages/a/uncommitted"]);
});

it("leaves the handbook's reviews and sources off an edition's due list, until the edition takes them on", () => {
  const listDue = (): readonly string[] => dueItems(assemble()).map(({ id }) => id);
  const handbook = dueItems(assembleBook(paths.book, claims)).map(({ id }) => id);
  expect(handbook).toEqual(expect.arrayContaining(["operate/series", "treynor-2017"]));
  writeEdition("", { "pages/a.md": 'Ours.:cite{key="treynor-2017"}\n' });
  expect(listDue()).toEqual([]);
  writeEdition("sources: [{ replace: treynor-2017, why: We check it. }]\n", {
    "sources.yaml": /^treynor-2017:\n(?: .*\n)+/m.exec(readFileSync(join(paths.book, "sources.yaml"), "utf8"))![0],
    "ledger.yaml":
      "- { date: 2026-12-01, practice: physics/reads, from: trial, to: trial, who: Ann, why: Read., review: All of it. }\n",
  });
  expect(listDue()).toEqual(["physics/reads", "treynor-2017"]);
});
