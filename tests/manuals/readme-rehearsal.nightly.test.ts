// Plays the README's incident from the installed package, which has to find it by name.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { listMissingPackages } from "@fieldbook/rehearse";
import { runProgram } from "@fieldbook/trials";
import { expect, it, onTestFinished } from "vitest";
import { buildTarball, installTarball } from "../../tools/package/install-package.mjs";
import { findCommand, readme } from "./readme-blocks.ts";

const canRehearse = process.platform === "linux" && listMissingPackages(["postgres", "pgbouncer"]).length === 0;

/** Removes what differs between runs: counts, the timeline's bars, and line wrapping. */
const normalize = (text: string): string => text.replaceAll(/\d+|[▁-█·]/g, "").replaceAll(/\s+/g, " ");

it.skipIf(!canRehearse)("prints the rehearsal's debrief as shown", { timeout: 900_000 }, async () => {
  const project = mkdtempSync(join(tmpdir(), "fieldbook-readme-"));
  onTestFinished(() => rmSync(project, { recursive: true, force: true }));
  // The test runner has already built it if the CLI's tests use it too.
  if (process.env["TEST_INSTALLED_CLI"] === undefined) await buildTarball();
  await installTarball(project);
  const PATH = `${join(project, "node_modules", ".bin")}:${process.env["PATH"]}`;
  const env = { PATH, XDG_STATE_HOME: join(project, "state") };
  const runShell = (line: string) => runProgram("sh", ["-c", line], { cwd: project, env, timeout: 300 });

  const command = findCommand("fieldbook rehearse");
  // There's no terminal here.
  const started = await runShell(`${command} --detach`);
  expect(started.exitCode, started.stderr).toBe(0);
  const send = (line: string) => runShell(`fieldbook rehearse ${/--in \w+/.exec(started.stdout)![0]} '${line}'`);
  await send(/If you type `(.+?)`/.exec(readme)![1]!);
  const { exitCode, stdout, stderr } = await send("exit");
  expect(exitCode, stderr).toBe(1);
  const shown = /^```text\n(.*?)^```/ms.exec(readme.slice(readme.indexOf(command)))![1]!;
  for (const part of shown.split("…")) expect(normalize(stdout)).toContain(normalize(part));
});
