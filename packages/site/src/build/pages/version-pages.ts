import { bookDir } from "@fieldbook/book/dir";
import { chapterUrl, compareVersions } from "@fieldbook/content";
import type { Chapter, VersionRow } from "@fieldbook/content";
import { reuse } from "@fieldbook/content/browser";
import { prebuilt } from "@fieldbook/installation";
import { queryGit } from "@fieldbook/processes/git";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { ChapterVersion } from "../data/stored-history.ts";
import { readChapterHistory } from "../data/chapter-history.ts";
import { listChaptersInOrder } from "../data/contents.ts";
import { escapeHtml } from "../html.ts";
import { readStoredHistory } from "../data/stored-history.ts";
import type { Page } from "./page.ts";
import type { SiteBook } from "../data/site-book.ts";

const getName = ({ date }: ChapterVersion): string => date ?? "the current text";

function renderColumn(row: VersionRow, side: "removed" | "added"): string {
  const tag = side === "removed" ? "del" : "ins";
  return row.parts
    .filter(({ kind }) => kind === "same" || kind === side)
    .map(({ kind, text }) => (kind === "same" ? escapeHtml(text) : `<${tag}>${escapeHtml(text)}</${tag}>`))
    .join("");
}

const renderRow = (row: VersionRow): string =>
  `<div class="versions-row"><p>${renderColumn(row, "removed")}</p><p>${renderColumn(row, "added")}</p></div>`;

/** Renders changed blocks with one block of context, and a count for each unchanged stretch. */
function renderRows(rows: readonly VersionRow[]): string {
  const isNearChange = (index: number): boolean =>
    [index - 1, index, index + 1].some((neighbor) => (rows[neighbor]?.kind ?? "same") !== "same");
  const lines: string[] = [];
  let skipped = 0;
  const flushSkipped = (): void => {
    if (skipped > 0) lines.push(`<p class="versions-gap">… ${skipped} unchanged …</p>`);
    skipped = 0;
  };
  for (const [index, row] of rows.entries()) {
    if (!isNearChange(index)) skipped += 1;
    else {
      flushSkipped();
      lines.push(renderRow(row));
    }
  }
  flushSkipped();
  return lines.join("\n");
}

interface Comparison {
  readonly after: ChapterVersion;
  readonly before: ChapterVersion;
  readonly rows: readonly VersionRow[];
}

function renderComparison({ after, before, rows }: Comparison, index: number): string {
  const changed = rows.filter(({ kind }) => kind !== "same").length;
  const commits = `${before.commit ?? ""} → ${after.commit ?? "not committed"}`;
  // A position in the list would point at another change after the next commit.
  return `<h2 id="version-${after.commit ?? "uncommitted"}">${getName(before)} → ${getName(after)}</h2>
<p>${escapeHtml(after.subject.replace(/^[a-z]+(?:\([^)]*\))?!?: (.)/, (_, first: string) => first.toUpperCase()))} <span class="versions-gap">${commits}; ${changed} of ${rows.length} blocks.</span></p>
<details${index === 0 ? " open" : ""}><summary>Before and after</summary>
${renderRows(rows)}
</details>`;
}

/** Shows each version of a chapter compared with the previous one. */
export function buildVersionPage(
  { id, title }: Pick<Chapter, "id" | "title">,
  versions: readonly ChapterVersion[],
): Page {
  const pairs = versions
    .slice(0, -1)
    .map((after, index) => {
      const before = versions[index + 1]!;
      return { after, before, rows: compareVersions(before.text, after.text) };
    })
    // Skip commits that changed only the front matter or formatting.
    .filter(({ rows }) => rows.some(({ kind }) => kind !== "same"))
    .map((pair, index) => renderComparison(pair, index));
  const first = versions.at(-1);
  const emptyMessage =
    first === undefined
      ? "This build has no history: it wasn't built from a Git repository, or Git wasn't installed."
      : `There's only one version so far, from ${getName(first)}.`;
  return {
    id: `versions/${id}`,
    title: `Versions of “${title}”`,
    description: `Changes to the text of “${title}”.`,
    html: `<p>Changes to the text of <a href="${chapterUrl(id)}">${escapeHtml(title)}</a>, newest first: before on the
left, after on the right. Changes to its ring are listed under <a href="/changes/">Rating changes</a>.</p>
${pairs.length === 0 ? `<p>${emptyMessage}</p>` : pairs.join("\n")}`,
    headings: [],
    hasToc: false,
  };
}

/** A chapter's history can run the handbook's commands with npx, which can download a package that isn't ours. */
const dropNpx = (version: ChapterVersion): ChapterVersion => ({
  ...version,
  text: version.text.replaceAll(/\bnpx\s+(?=fieldbook\b)/g, ""),
});

/** Returns a version history page for each of the handbook's chapters, plus an index. */
export function buildVersionPages(book: SiteBook): readonly Page[] {
  // An edition's history can have a password that was removed, or text that was cut from a draft.
  const chapters = listChaptersInOrder(book).filter(({ isEditionPage }) => !isEditionPage);
  const stored = readStoredHistory();
  const commit = prebuilt("book-commit", () => queryGit(bookDir, "log", "-1", "--format=%H", "--", ".") ?? "");
  const pages = chapters.map((chapter) => {
    const file = `${chapter.id}.md`;
    const render = () => {
      const versions = readChapterHistory(bookDir, file, readFileSync(join(bookDir, file), "utf8"), stored);
      const [newest] = versions;
      const summary = newest === undefined ? "no history" : `${versions.length}, latest: ${getName(newest)}`;
      return { summary, page: buildVersionPage(chapter, versions.map(dropNpx)) };
    };
    const renderStock = () => reuse("history", ["versions", chapter.id, chapter.title, commit], render);
    // Inside node_modules, Git would find the user's repository instead of the handbook's.
    return { chapter, ...prebuilt(`versions/${chapter.id}`, renderStock) };
  });
  const rows = pages.map(
    ({ chapter: { id, title }, summary }) => `<li><a href="/versions/${id}/">${escapeHtml(title)}</a>: ${summary}</li>`,
  );
  const list: Page = {
    id: "versions",
    title: "Versions",
    description: "Changes to the text of each chapter.",
    html: `<p>Changes to the text of Fieldbook’s chapters, from its repository's history.</p>\n<ul>${rows.join("\n")}</ul>`,
    headings: [],
    hasToc: false,
  };
  return [list, ...pages.map(({ page }) => page)];
}
