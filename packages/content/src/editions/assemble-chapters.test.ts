import { expect, it } from "vitest";
import { assembleChapters } from "./assemble-chapters.ts";
import { assemble, claims, customClaim, paths, useEdition, writeEdition } from "./edition.fixture.ts";

useEdition();

/** Returns the IDs of the ordinary pages that were parsed, after checking that the chapters match a full read. */
function listParsedPages(chapter: string): readonly string[] {
  writeEdition("pages: [{ add: operate/ours, why: Ours. }]", {
    "pages/operate/ours.md": `# Ours\n\n${chapter}\n`,
    "pages/failover.md":
      "---\nmovedFrom: old.md\n---\n\n# Failover\n\n## Promote it\n\nSee the [notes](notes.md#later).\n",
    "pages/notes.md": "# Notes\n\n## Later\n\nNothing yet.\n",
  });
  const { parts, pages } = assembleChapters(paths.dir, { bookDir: paths.book, claims });
  expect(parts).toEqual(assemble().parts);
  return pages.filter(({ blocks }) => blocks.length > 0).map(({ id }) => id);
}

it("parses no ordinary page if the chapters don't need one", () => {
  expect(listParsedPages("No links.")).toEqual([]);
});

it.each(["failover.md", "old.md"])("parses only the page that a chapter links to, as %s", (file) => {
  expect(listParsedPages(`[Promote it](../${file}#promote-it).`)).toEqual(["pages/failover"]);
});

it("finds the ordinary page that has the claim for a chapter's number", () => {
  writeEdition(`${customClaim}pages: [{ add: operate/ours, why: Ours. }]`, {
    "pages/operate/ours.md": '# Ours\n\nWe get :number[97.0 %]{claim="thirty"}.\n',
    "pages/notes.md": '# Notes\n\n::claim{id="thirty"}\n',
  });
  const { parts } = assembleChapters(paths.dir, { bookDir: paths.book, claims });
  expect(JSON.stringify(parts)).toContain('"chapter":"pages/notes"');
});
