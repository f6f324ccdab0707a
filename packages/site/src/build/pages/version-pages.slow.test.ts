import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { readChapterHistory, exportHistory } from "../data/chapter-history.ts";
import { toHistoryKey } from "../data/stored-history.ts";
import { buildVersionPage } from "./version-pages.ts";

const dir = mkdtempSync(join(tmpdir(), "fieldbook-history-"));
afterAll(() => rmSync(dir, { recursive: true }));

const git = (...args: string[]): string =>
  execFileSync("git", ["-C", dir, "-c", "user.name=A", "-c", "user.email=a@example.org", ...args], {
    encoding: "utf8",
  });

function commit(file: string, text: string, subject: string): void {
  writeFileSync(join(dir, file), text);
  git("add", "-A");
  git("commit", "-q", "-m", subject, "--date=2026-11-01T12:00:00Z");
}

const chapter = { id: "operate/queues", title: "Why busy is <slow>" };
const opening = "Queues grow with load, and they grow faster and faster as the load approaches a server's capacity.";

describe("a chapter with a history", () => {
  beforeAll(() => {
    git("init", "-q");
    commit("old.md", `${opening}\n\nBusy is slow.\n`, "docs: begin");
    git("mv", "old.md", "queues.md");
    commit("queues.md", `${opening}\n\nBusy is very slow.\n`, "docs: <say> more");
  });

  it("is followed across renames, newest first", () => {
    const versions = readChapterHistory(dir, "queues.md", `${opening}\n\nBusy is very slow.\n`);
    expect(versions.map(({ date, subject }) => [date, subject])).toEqual([
      ["2026-11-01", "docs: <say> more"],
      ["2026-11-01", "docs: begin"],
    ]);
  });

  it("shows an escaped word diff between two versions", () => {
    const { html } = buildVersionPage(
      chapter,
      readChapterHistory(dir, "queues.md", `${opening}\n\nBusy is very slow.\n`),
    );
    expect(html).toContain("<p>Busy is slow.</p><p>Busy is <ins>very </ins>slow.</p>");
    expect(html).toContain("<p>&lt;say&gt; more");
  });

  it("keeps a revision's anchor when a newer one is added", () => {
    const listAnchors = (text: string) =>
      buildVersionPage(chapter, readChapterHistory(dir, "queues.md", text)).html.match(/(?<=<h2 id=")[^"]+/g);
    const anchor = `version-${git("rev-parse", "HEAD").slice(0, 9)}`;
    expect(listAnchors(`${opening}\n\nBusy is very slow.\n`)).toEqual([anchor]);
    expect(listAnchors("Different text.")).toEqual(["version-uncommitted", anchor]);
  });

  it("treats uncommitted text as the newest version", () => {
    const versions = readChapterHistory(dir, "queues.md", "Different text.");
    expect(versions).toHaveLength(3);
    expect(buildVersionPage(chapter, versions).html).toContain("2026-11-01 → the current text");
  });
});

it("a book without Git uses its stored history", () => {
  const dirWithoutGit = mkdtempSync(join(tmpdir(), "fieldbook-bare-"));
  try {
    mkdirSync(join(dir, "book"));
    commit("book/caches.md", "Caches are cold.", "docs: begin");
    commit("book/caches.md", "Caches are cold at first.", "docs: say when");
    const exported = exportHistory(dir);
    expect(exported.committed).toBeGreaterThan(0);
    const stored = {
      ...exported,
      versions: { [toHistoryKey(join(dirWithoutGit, "caches.md"))]: exported.versions["book/caches.md"]! },
    };
    const text = "Caches are cold at first.";
    const versions = readChapterHistory(join(dir, "book"), "caches.md", text);
    expect(versions).toHaveLength(2);
    expect(readChapterHistory(dirWithoutGit, "caches.md", text, stored)).toEqual(versions);
  } finally {
    rmSync(dirWithoutGit, { recursive: true });
  }
});

it("a book without Git or stored history shows no history", () => {
  const dirWithoutGit = mkdtempSync(join(tmpdir(), "fieldbook-bare-"));
  try {
    expect(readChapterHistory(dirWithoutGit, "queues.md", "Text.")).toEqual([]);
    expect(buildVersionPage(chapter, []).html).toContain("This build has no history");
  } finally {
    rmSync(dirWithoutGit, { recursive: true });
  }
});

it("shows an answer's edits in its chapter's history, with the same text before and after its move", () => {
  git("init", "-q");
  for (const name of ["handbook/operate", "handbook/answers"]) mkdirSync(join(dir, name), { recursive: true });
  const include = '::answer{id="why"}\n';
  commit("handbook/operate/disks.md", "### Why?\n\nIt's full.\n", "docs: begin");
  writeFileSync(join(dir, "handbook/answers/why.md"), "---\ntitle: Why?\n---\n\nIt's full.\n");
  commit("handbook/operate/disks.md", include, "docs: move");
  commit("handbook/answers/why.md", "No front matter.\n", "docs: break");
  commit("handbook/answers/why.md", "---\ntitle: Why?\n---\n\nIt's slow.\n", "docs: edit");
  const versions = readChapterHistory(join(dir, "handbook"), "operate/disks.md", include);
  expect(versions.map(({ text }) => text)).toEqual([
    "### Why?\n\nIt's slow.\n",
    include,
    "### Why?\n\nIt's full.\n",
    "### Why?\n\nIt's full.\n",
  ]);
});
