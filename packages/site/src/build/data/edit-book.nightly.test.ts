import { bookDir } from "@fieldbook/book/dir";
import { PageRereader } from "@fieldbook/content";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { editBook } from "./edit-book.ts";
import { readSiteBook } from "./site-book.ts";

const plan = `title: Ours
company: Acme
owner: Platform
base: fieldbook
course:
  why: We're on call.
  tracks:
    first-week: { title: First week, steps: [{ page: tracked }] }
  meeting: [{ replace: retries, brief: robust/caching, check: checked }]
`;
const text = "# A page\n\n**Check:** It comes back.\n";

const dir = mkdtempSync(join(tmpdir(), "fieldbook-edit-book-"));
afterAll(() => rmSync(dir, { recursive: true }));
const toPath = (name: string): string => join(dir, "pages", `${name}.md`);
mkdirSync(join(dir, "pages"));
writeFileSync(join(dir, "edition.yaml"), plan);
for (const name of ["README", "checked", "tracked", "plain"]) writeFileSync(toPath(name), text);
const book = await readSiteBook(dir);

it.each([
  ["plain", 3_000, true],
  ["tracked", 1, true],
  // The track shows its reading time.
  ["tracked", 3_000, false],
  // The front page shows it.
  ["README", 1, false],
  // The leaders' page links to its check.
  ["checked", 1, false],
])("decides whether the %s page can get %i more words without a full build", (name, count, isAccepted) => {
  writeFileSync(toPath(name), `${text}\n${"word ".repeat(count)}\n`);
  const edited = editBook(book, { path: toPath(name) }, new PageRereader([dir], bookDir));
  expect(edited !== undefined).toBe(isAccepted);
});
