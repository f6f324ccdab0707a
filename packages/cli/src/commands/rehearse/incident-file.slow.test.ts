import { listMissingPackages } from "@fieldbook/rehearse";
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { fieldbookCommand, runFieldbookWith, useTempDir } from "../../fieldbook.fixture.ts";

const { dir, writeTempFile } = useTempDir();
const runFieldbook = (...args: string[]) => runFieldbookWith({ XDG_STATE_HOME: dir }, ...args);
const canRun = process.platform === "linux" && listMissingPackages(["postgres", "pgbouncer"]).length === 0;

const root = join(import.meta.dirname, "../../../../..");
const findExample = (name: string): string => join(root, "docs/examples/incidents", name);
const wrongWindow = readFileSync(findExample("wrong-window.md"), "utf8");

it("shows the first example in the guide as it is", () => {
  expect(readFileSync(join(root, "docs/guides/rehearse-your-own.md"), "utf8")).toContain(wrongWindow);
});

it("shows the job queue and its unit in the guide to your own system as they are", () => {
  const guide = readFileSync(join(root, "docs/guides/rehearse-your-system.md"), "utf8");
  for (const name of ["job-queue.md", "job-queue/redis.service"]) {
    expect(guide).toContain(readFileSync(findExample(name), "utf8").split("\n## Hints")[0]);
  }
});

it("takes one of our names for our incident, even if a file has that name", () => {
  writeTempFile("redis-full", wrongWindow);
  const [command, ...args] = fieldbookCommand;
  const { stderr } = spawnSync(command, [...args, "rehearse", "redis-full", "--traffic"], { cwd: dir });
  expect(String(stderr)).toContain("--traffic is only for the PostgreSQL incidents");
});

it("takes an example's name for the user's file, if one has that name", () => {
  writeTempFile("forgotten-job", "# Mine\n");
  const [command, ...args] = fieldbookCommand;
  const { stderr } = spawnSync(command, [...args, "rehearse", "forgotten-job", "--runbook"], { cwd: dir });
  expect(String(stderr)).toContain("forgotten-job:1: There's no fault");
});

it.each([
  [["missing.md"], "Can't read missing.md"],
  [[findExample("wrong-window.md"), "--runbook"], "no runbook for your incident"],
  [[join(root, "README.md")], "README.md:1: There's no fault"],
])("rejects %j", async (args, message) => {
  expect(await runFieldbook("rehearse", ...args)).toMatchObject({
    code: 2,
    err: expect.stringContaining(message) as string,
  });
});

describe.skipIf(!canRun)("an incident's file", { concurrent: true, timeout: 400_000 }, () => {
  it.each(["ids-ran-out.md", "forgotten-job.md"])("passes with the fix in its hints: %s", async (name) => {
    const { code, out, err } = await runFieldbook("rehearse", findExample(name), "--runbook", findExample(name));
    expect([code, out]).toEqual([0, expect.stringContaining("restored service")]);
    expect(err).toContain("someone you don't trust");
  });

  it("has no verdict after a failed step, in the text, the exit code, and the debrief", async () => {
    const runbook = writeTempFile("typo.md", `~~~sh\npsql -c 'TABLE ordrs'\n~~~\n${wrongWindow}`);
    const page = join(dir, "typo.html");
    const { code, out } = await runFieldbook("rehearse", "wrong-window", "--runbook", runbook, "--debrief", page);
    const lastLine = /No verdict\. The step on line 1 failed.*`sh may-fail`.*`sh manual`/u;
    expect([code, out.trimEnd().split("\n").at(-1)]).toEqual([2, expect.stringMatching(lastLine)]);
    expect(readFileSync(page, "utf8")).toMatch(lastLine);
  });

  it("can be played detached, and its text stays text in the debrief", async () => {
    const file = writeTempFile("it's.md", wrongWindow.replaceAll(/staging script|Someone|test customer/gu, "`<b>$&`"));
    const page = join(dir, "debrief.html");
    const { out } = await runFieldbook("rehearse", file, "--detach", "--json", "--debrief", page);
    const { id, briefing } = JSON.parse(out) as { id: string; briefing: string };
    const type = (...args: string[]) => runFieldbook("rehearse", "--in", id, ...args);
    // The grade mustn't depend on a file that may have changed since.
    rmSync(file);
    const hints = await type("hint; hint; status");
    await type(`psql -c "SELECT setval('orders_id_seq', max(id)) FROM orders"`);
    const grade = await type("exit", "--json");
    expect(briefing).toContain("<b>Someone");
    expect(hints.out).toMatch(/Which ID.*duplicate\s+key/su);
    expect([grade.code, JSON.parse(grade.out)]).toMatchObject([
      0,
      { incident: file, verdict: "passed", unchecked: expect.stringContaining("20 orders") as string },
    ]);
    const html = readFileSync(page, "utf8");
    expect(html).toMatch(/&lt;b&gt;staging script.*&lt;b&gt;Someone.*20 orders.*&lt;b&gt;test customer/su);
    expect(html).not.toMatch(/<b>(?:staging|Someone|test)/u);
    expect(existsSync(join(dir, "fieldbook/rehearsals.json"))).toBe(false);
  });
});
