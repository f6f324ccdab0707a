import { bookDir } from "@fieldbook/book/dir";
import { dueItems, listAnswerPages } from "@fieldbook/content";
import { listSearchEntries } from "@fieldbook/content/browser";
import { EditionDir, IncidentFinder, readRunbookTest, setPass } from "@fieldbook/content/runbook-tests";
import type { ValidTest } from "@fieldbook/content/runbook-tests";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { buildMarkdownPages } from "../data/markdown-files.ts";
import { readSiteBook } from "../data/site-book.ts";
import { buildLifecycleFiles } from "../files/data-files.ts";
import { buildAnswerPage } from "../pages/answer-page.ts";
import { buildChapterPage } from "../pages/chapter-page.ts";
import { buildDuePage } from "../pages/due-page.ts";
import { listOrdinaryPageGroups } from "../pages/ordinary-pages.ts";
import { shareResults } from "../result-store/stored-results.fixture.ts";

shareResults();

const dir = mkdtempSync(join(tmpdir(), "fieldbook-test-status-"));
afterAll(() => rmSync(dir, { recursive: true }));

function write(file: string, text: string): void {
  mkdirSync(dirname(join(dir, file)), { recursive: true });
  writeFileSync(join(dir, file), text);
}

function writePassed(file: string, text: string, versions?: string): void {
  const { digest } = readRunbookTest(new IncidentFinder(new EditionDir(dir), bookDir), file, text) as ValidTest;
  write(file, setPass(text, { on: "2027-01-05", skipped: [2, 3], restored: 1, with: versions, of: digest }, file));
}

const incident = "---\ndraft: true\n---\n\n## Alert\n\nCheckout hangs.\n\n~~~sh fault\nlock\n~~~\n";
const steps = `Find the lock.

## Unlock

~~~console
$ find-lock
~~~

~~~sh
unlock
~~~

1. Tell support.

   ~~~sh manual
   tell-support
   ~~~

~~~yaml
a: b
~~~
`;
const runbook = (testedBy = "locked"): string => `---\ntestedBy: ${testedBy}\n---\n\n${steps}`;
const passed = "Passed in the sandbox on January 5, 2027. 1 of 3 steps run.";
const redis = "answers/redis-is-out-of-memory-what-do-i-do-now";
const disk = "answers/the-database-s-disk-is-full-what-do-i-do-now";

write("edition.yaml", "title: Ours\nowner: Us\nbase: fieldbook\npages: [{ add: operate/unlock, why: Ours. }]\n");
write("pages/locked.md", incident);
writePassed("pages/unlock.md", runbook(), "<b>*Postgres*</b> -->");
writePassed("pages/operate/unlock.md", runbook());
writePassed(`${redis}.md`, runbook());
writePassed("pages/stock.md", runbook("redis-full"));
write("pages/new.md", `${runbook()}\n~~~sql\nSELECT 1\n~~~\n`);
write("pages/bystander.md", steps);
write(`${disk}.md`, readFileSync(join(bookDir, `${disk}.md`), "utf8").replace("---\n", "---\ntestedBy: disk-full\n"));

/** Reads the edition again, and returns a function that renders a page in each medium. */
async function build() {
  const book = await readSiteBook(dir);
  const markdown = buildMarkdownPages(book, []);
  const render = async (id: string) => {
    const answer = listAnswerPages(book).find((page) => page.id === id);
    const chapter = book.parts.flatMap(({ chapters }) => chapters).find((page) => page.id === id);
    const group = listOrdinaryPageGroups(book).find(({ ids }) => ids.includes(id));
    const page = answer
      ? buildAnswerPage(answer, book)
      : chapter
        ? buildChapterPage(chapter, book)
        : await group!.render();
    const source = answer?.chapter.id ?? id;
    const entries = listSearchEntries(new Map([[source, markdown.get(source)!]]));
    const own = entries.filter((entry) => answer === undefined || answer.anchors.has(entry.id.split("#")[1]!));
    const toStatuses = (list: typeof entries) => [...new Set(list.map(({ testStatus }) => testStatus))];
    const others = toStatuses(entries.filter((entry) => !own.includes(entry)));
    return { html: [page].flat()[0]!.html, markdown: markdown.get(source)!, search: toStatuses(own), others, own };
  };
  return { book, render };
}

const countLabels = (text: string): number => text.split("Not tested.").length - 1;

it("shows a pass everywhere, until only the incident changes", { timeout: 120_000 }, async () => {
  const ids = ["pages/unlock", "operate/unlock", redis];
  const before = await build();
  for (const id of ids) {
    const { html, markdown, search, others, own } = await before.render(id);
    expect(html, id).toContain(passed);
    expect(html, id).toContain('<time datetime="2027-04-05" data-test-due>');
    expect(html, id).not.toMatch(/No automated test|Rehearsed with|Restored service|It ran against/);
    expect(markdown, id).toContain(`**Test status:** ${passed}`);
    expect([countLabels(html), countLabels(markdown)], id).toEqual([2, 2]);
    expect(search, id).toEqual([expect.stringContaining(passed)]);
    expect(new Set(own.map(({ testDue }) => testDue)), id).toEqual(new Set(["2027-04-05"]));
    expect(others.filter(Boolean), id).toEqual([]);
  }
  expect(buildLifecycleFiles(before.book, undefined)["due.ics"]).toContain("UID:test-pages-unlock-2027-04-05");

  write("pages/locked.md", incident.replace("\nlock\n", "\nlock --twice\n"));
  const after = await build();
  write("pages/locked.md", incident);
  for (const id of ids) {
    const shown = await after.render(id);
    for (const text of [shown.html, shown.markdown, ...shown.search]) {
      expect(text, id).toContain("The steps or the incident changed");
      expect(text, id).not.toContain("Passed in the sandbox");
    }
    expect(dueItems(after.book).find((item) => item.id === id && item.kind === "test")).toMatchObject({
      state: "changed",
    });
    expect(buildDuePage(after.book).html).toContain(`Now</strong></td><td><a href="/${id}/">`);
  }
  const stock = await after.render("pages/stock");
  expect(stock.html).toContain(`${passed} Restored service in 1 of `);
  expect(stock.html).toContain("It ran against the “redis-full” incident.");
});

it("says what hasn't passed, and leaves other pages alone", { timeout: 120_000 }, async () => {
  const { render } = await build();
  const unpassed = await render("pages/new");
  expect(unpassed.html).toContain("hasn’t passed in the sandbox, and is due");
  expect(countLabels(unpassed.html)).toBe(2);
  const copy = await render(disk);
  expect(copy.html).toContain("hasn’t passed in the sandbox");
  expect(copy.html).not.toMatch(/Rehearsed with|Restored service|Not run:|Example output/);
  const bystander = await render("pages/bystander");
  expect(bystander.html + bystander.markdown).not.toMatch(/sandbox|Not tested/);
  const { html, markdown, search } = await render("pages/unlock");
  expect(html).toContain("&lt;b&gt;*Postgres*");
  expect(markdown).toContain(String.raw`Tested with \<b\>\*Postgres\*`);
  expect(search[0]).toContain("<b>*Postgres*</b> -->. The next test is due by April 5, 2027.");
});
