// Plays the README's incidents from the installed package.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { listMissingPackages } from "@fieldbook/rehearse";
import { runProgram } from "@fieldbook/test-servers";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { buildTarball, installTarball } from "../../tools/package/install-package.mjs";
import { findCommand } from "./readme-blocks.ts";

const programs = ["postgres", "pgbouncer", "nginx", "curl", "psycopg"] as const;
const canRehearse = process.platform === "linux" && listMissingPackages(programs).length === 0;

const project = mkdtempSync(join(tmpdir(), "fieldbook-readme-"));
const env = {
  PATH: `${join(project, "node_modules", ".bin")}:${process.env["PATH"]}`,
  XDG_STATE_HOME: join(project, "state"),
};
const runShell = (line: string) => runProgram("sh", ["-c", line], { cwd: project, env, timeout: 300 });

afterAll(() => rmSync(project, { recursive: true, force: true }));

/** Plays one command and gets the grade. It's detached, because there's no terminal here. */
async function play(start: string, command: string) {
  const started = await runShell(`${start} --detach`);
  expect(started.exitCode, started.stderr).toBe(0);
  const send = (line: string) => runShell(`fieldbook rehearse ${/--in \w+/.exec(started.stdout)![0]} '${line}'`);
  await send(command);
  return send("exit");
}

describe.skipIf(!canRehearse)("the README's rehearsals", { timeout: 900_000 }, () => {
  beforeAll(async () => {
    // The test runner has already built it if the CLI's tests use it too.
    if (process.env["TEST_INSTALLED_CLI"] === undefined) await buildTarball();
    await installTarball(project);
    const created = await runShell(findCommand("fieldbook edition new"));
    expect(created.exitCode, created.stderr).toBe(0);
  }, 900_000);

  it("plays checkout to a grade", async () => {
    const { exitCode, stdout, stderr } = await play(
      `${findCommand("fieldbook rehearse checkout")} --seed 2`,
      "metrics",
    );
    expect(exitCode, stderr).toBe(1);
    expect(stdout).toMatch(/^Not yet\..*metrics/s);
  });

  it("plays a new edition's postmortem, which a restart doesn't fix, and its hints do", async () => {
    const start = findCommand("fieldbook rehearse ours/");
    const restarted = await play(start, "ssh db1 systemctl restart postgresql");
    expect(restarted.exitCode, restarted.stderr).toBe(1);
    expect(restarted.stdout).toMatch(/Checkout came back.*✕ after a reboot.*What happened: A new report/s);
    const hinted = await runShell(`${start} --runbook ${start.split(" ").at(-1)}`);
    expect(hinted.exitCode, hinted.stdout + hinted.stderr).toBe(0);
  });

  it("records a pass for its runbook, and builds the pages that the README names", async () => {
    const tested = await runShell(findCommand("fieldbook edition test"));
    expect(tested.exitCode, tested.stdout + tested.stderr).toBe(0);
    const built = await runShell("fieldbook edition build ours");
    expect(built.exitCode, built.stderr).toBe(0);
    const readPage = (path: string): string => readFileSync(join(project, "ours/dist", path, "index.html"), "utf8");
    expect(readPage("pages/postmortems/playable-runbook")).toContain("3 of 4 steps");
    expect(readPage("tracks/on-call")).toContain("Before you take the pager");
  });
});
