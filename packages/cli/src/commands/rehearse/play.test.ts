import { getComplication, incidentsByDifficulty } from "@fieldbook/rehearse";
import type { Verdict } from "@fieldbook/rehearse";
import { mkdtempSync, readFileSync, readlinkSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { useTempDir } from "../../fieldbook.fixture.ts";
import { reportGrade } from "./play.ts";
import { Progress } from "./progress.ts";

const { dir, writeTempFile } = useTempDir();
const incident = incidentsByDifficulty[0]!;
const cause = getComplication(incident, 0).reveal;
const timeline = { start: -1, bucketSeconds: 1, buckets: [[0, 1] as const], failedRequests: 1, commands: [] };

interface ReportOptions {
  readonly isRevealed?: boolean;
  readonly isJson?: boolean;
  readonly debriefFile?: string;
  readonly trackUrl?: string;
  readonly changes?: readonly string[];
}

async function report(
  verdict: Verdict,
  { isRevealed = true, isJson = false, debriefFile, trackUrl, changes = [] }: ReportOptions,
) {
  const printed = { out: "", err: "" };
  const terminal = {
    out: (text: string) => void (printed.out += text),
    err: (text: string) => void (printed.err += text),
    interactive: false,
  };
  const environment = { XDG_STATE_HOME: mkdtempSync(join(dir, "state-")) };
  const checks = [{ name: "service", verdict, saw: "", isDamage: false, consequence: "", preventedBy: "" }];
  const result = { seed: 0, checks, timeline, changes, isRevealed };
  const code = await reportGrade(
    incident,
    result,
    { debriefFile, trackUrl },
    { terminal, isJson, progress: new Progress(environment) },
  );
  return { code, ...printed, passes: new Progress(environment).countPassed(incident) };
}

it.each([
  ["passed", 0, 1],
  ["failed", 1, 0],
  ["unknown", 2, 0],
] as const)("only remembers a pass (%s)", async (verdict, code, passes) => {
  expect(await report(verdict, {})).toMatchObject({ code, passes });
});

it.each(["passed", "failed", "unknown"] as const)("only prints a link for a pass (%s)", async (verdict) => {
  const trackUrl = "https://example.org/tracks/a/";
  const [link] =
    /^https:.*#passed:blocked-table%3A[\w-]+=\d{4}-\d\d-\d\d$/mu.exec((await report(verdict, { trackUrl })).out) ?? [];
  const json = JSON.parse((await report(verdict, { trackUrl, isJson: true })).out) as { link?: string };
  expect([link !== undefined, json.link !== undefined]).toEqual([verdict === "passed", verdict === "passed"]);
});

it("keeps --link in the commands that play the same incident again", async () => {
  const { out } = await report("failed", { trackUrl: "https://example.org/tracks/a/" });
  expect(out.match(/^(?:Again|Next): .* --link '?https:\/\/example\.org\/tracks\/a\/'?$/gmu)).toHaveLength(2);
});

it.each([true, false])("only prints the cause if it's revealed (%s)", async (isRevealed) => {
  const { code, out } = await report("failed", { isRevealed });
  expect([code, out.replaceAll("\n", " ").includes(cause)]).toEqual([1, isRevealed]);
});

it("keeps every JSON key when the cause is hidden", async () => {
  const { out } = await report("failed", { isRevealed: false, isJson: true });
  expect(Object.keys(JSON.parse(out) as object).join(" ")).toBe(
    "incident verdict seed complication reveal checks timeline changes",
  );
});

it("ends a pass by counting the changes that no hint asked for, and keeps them all in the JSON", async () => {
  const changes = ["migrate.timer on app was left stopped and disabled", "table scratch was added"];
  const { code, out } = await report("passed", { changes });
  expect([code, out.trimEnd().split("\n").at(-1)]).toEqual([0, "Passed, with 1 change to review."]);
  expect(out).toContain("  - table scratch was added");
  expect(out).not.toContain("migrate.timer on app");
  expect(JSON.parse((await report("passed", { changes, isJson: true })).out)).toMatchObject({ changes });
  expect((await report("failed", { changes })).out).not.toContain("Passed");
});

it("keeps the grade if the debrief's directory is gone, or another file took its name", async () => {
  const bystander = writeTempFile("notes.html", "mine");
  const link = join(dir, "link.html");
  symlinkSync("unmounted/notes.html", link);
  for (const debriefFile of [join(dir, "gone/page.html"), bystander, link]) {
    const { code, out, err } = await report("passed", { debriefFile });
    expect([code, err]).toEqual([0, expect.stringContaining("the debrief wasn't saved")]);
    expect(out).toMatch(/^Passed.*1 of \d passed\nNext: +fieldbook rehearse blocked-table\n$/su);
  }
  expect(readFileSync(bystander, "utf8")).toBe("mine");
  expect(readlinkSync(link)).toBe("unmounted/notes.html");
});
