import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { listPublishedTracks } from "../pages/track-pages.ts";
import { renderTrackEnd, renderTrackLinks } from "../sections/step-end.ts";
import { readSiteBook } from "./site-book.ts";

const tracks = {
  "on-call": {
    title: "On call",
    lead: "lead@example.org",
    steps: [
      { page: "Fail Over" },
      { page: "shadow" },
      { rehearsal: "locked" },
      { rehearsal: "disk" },
      { rehearsal: "full disk" },
      { rehearsal: "redis-full" },
      { rehearsal: "shadow" },
      { page: "full disk" },
    ],
  },
  start: { title: "Day one", steps: [{ page: "Fail Over.md" }, { rehearsal: "redis-full" }] },
  empty: { title: "Nothing", steps: [] },
};

it("resolves named tracks, keeps check marks and passes under their old keys, and warns about a page with no fault", async () => {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-tracks-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const git = (...args: string[]) =>
    execFileSync("git", ["-c", "user.name=Test", "-c", "user.email=test@example.org", "-C", dir, ...args]);
  const plan = { title: "Ours", owner: "Us", base: "fieldbook", course: { why: "Ours.", tracks } };
  mkdirSync(join(dir, "pages"));
  writeFileSync(join(dir, "edition.yaml"), JSON.stringify(plan));
  writeFileSync(join(dir, "pages/Fail Over.md"), "# Fail over\n\nPromote the standby.\n");
  writeFileSync(join(dir, "pages/Old Shift.md"), "# Shadow a shift\n\nAsk for one.\n");
  writeFileSync(join(dir, "pages/locked.md"), "# Locked\n\n## Alert\n\nDown.\n\n```sh fault\ntrue\n```\n");
  writeFileSync(join(dir, "pages/disk.md"), "# Full disk\n\n## Alert\n\nNo space.\n\n```sh fault\necho fill\n```\n");
  git("init", "-b", "main");
  git("add", ".");
  git("commit", "-m", "Start");
  git("mv", "pages/locked.md", "pages/locked table.md");
  git("mv", "pages/disk.md", "pages/full disk.md");
  git("mv", "pages/Old Shift.md", "pages/shadow.md");
  git("commit", "-m", "Rename");
  writeFileSync(join(dir, "pages/disk.md"), "# Slow disk\n\n## Alert\n\nSlow.\n\n```sh fault\necho stall\n```\n");
  git("add", ".");
  git("commit", "-m", "Reuse a name");

  const { course } = await readSiteBook(dir);
  const [onCall, ...others] = listPublishedTracks(course);
  expect([onCall!.leads, others.map(({ id }) => id)]).toEqual([["lead@example.org"], ["start"]]);
  expect(onCall!.steps.map(({ label, keys }) => [label, keys])).toEqual([
    ["Our page", { mark: "fieldbook-step:page:Fail Over.md", otherMarks: ["fieldbook-step:page:Fail Over"] }],
    [
      "Our page",
      {
        mark: "fieldbook-step:page:shadow",
        otherMarks: ["Old Shift", "Old Shift.md", "old-shift"].map((name) => `fieldbook-step:page:${name}`),
      },
    ],
    ["Our rehearsal", { passPrefixes: ["fieldbook-pass:pages/locked-table:", "fieldbook-pass:pages/locked:"] }],
    ["Our rehearsal", { passPrefixes: ["fieldbook-pass:pages/disk~2:"] }],
    ["Our rehearsal", { passPrefixes: ["fieldbook-pass:pages/full-disk:", "fieldbook-pass:pages/disk:"] }],
    ["Rehearsal", { passPrefixes: ["fieldbook-pass:redis-full:"] }],
    // Another page has its former name now, so a check mark under that name isn't this page's.
    ["Our page", { mark: "fieldbook-step:page:full disk" }],
  ]);
  expect(course.tracks[0]!.steps[2]!.rehearsal).toMatchObject({
    command: "npx --no-install fieldbook rehearse 'locked table'",
    playUrl: "/practice/pages/locked-table/",
  });
  const reusedNames = course.tracks[0]!.steps.filter(({ rehearsal }) => rehearsal?.nameReusedAt !== undefined);
  expect(reusedNames.map(({ title }) => title)).toEqual(["Slow"]);
  expect(course.warnings?.map(({ problem }) => problem)).toEqual(['Unknown rehearsal "shadow".']);
  expect(course.steps.filter(({ kind }) => kind === "rehearsal" || kind === "page")).toEqual([]);
  expect(renderTrackEnd(course, "pages/fail-over")).toContain('href="/tracks/start/#rehearse-redis-full"');
  expect(renderTrackLinks(course, "pages/shadow")).toContain('href="/tracks/on-call/"');
}, 120_000);
