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
      { rehearsal: "redis-full" },
      { rehearsal: "shadow" },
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
  writeFileSync(join(dir, "pages/shadow.md"), "# Shadow a shift\n\nAsk for one.\n");
  writeFileSync(join(dir, "pages/locked.md"), "# Locked\n\n## Alert\n\nDown.\n\n```sh fault\ntrue\n```\n");
  git("init", "-b", "main");
  git("add", ".");
  git("commit", "-m", "Start");
  git("mv", "pages/locked.md", "pages/locked table.md");
  git("commit", "-m", "Rename");

  const { course } = await readSiteBook(dir);
  const [onCall, ...others] = listPublishedTracks(course);
  expect([onCall!.leads, others.map(({ id }) => id)]).toEqual([["lead@example.org"], ["start"]]);
  expect(onCall!.steps.map(({ label, keys }) => [label, keys])).toEqual([
    ["Our page", { mark: "fieldbook-step:page:Fail Over.md" }],
    ["Our page", { mark: "fieldbook-step:page:shadow" }],
    ["Our rehearsal", { passPrefixes: ["fieldbook-pass:pages/locked-table:", "fieldbook-pass:pages/locked:"] }],
    ["Rehearsal", { passPrefixes: ["fieldbook-pass:redis-full:"] }],
  ]);
  expect(course.tracks[0]!.steps[2]!.rehearsal).toMatchObject({
    command: "npx --no-install fieldbook rehearse 'locked table'",
    playUrl: "/practice/pages/locked-table/",
  });
  expect(course.warnings?.map(({ problem }) => problem)).toEqual(['Unknown rehearsal "shadow".']);
  expect(course.steps.filter(({ kind }) => kind === "rehearsal" || kind === "page")).toEqual([]);
  expect(renderTrackEnd(course, "pages/fail-over")).toContain('href="/tracks/start/#rehearse-redis-full"');
  expect(renderTrackLinks(course, "pages/shadow")).toContain('href="/tracks/on-call/"');
}, 120_000);
