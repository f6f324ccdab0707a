import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { WorkDir } from "./work-dir.ts";

/** Starts a program that ignores its stdin and never exits, then kills itself. */
const selfKillingScript = `
import { Program } from "./program.ts";
import { WorkDir } from "./work-dir.ts";
const dir = new WorkDir();
dir.clear(["n1"]);
const { pid } = new Program("n1", { file: "sleep", args: ["1000"], env: process.env }, dir);
console.log(JSON.stringify({ pid, path: dir.path }));
process.kill(process.pid, "SIGKILL");
`;

test("cleans up programs and the directory when the test process is killed", async () => {
  const options = { cwd: import.meta.dirname, encoding: "utf8", input: selfKillingScript } as const;
  const { stdout, signal } = spawnSync(process.execPath, ["--input-type=module"], options);
  expect(signal).toBe("SIGKILL");
  const { pid, path } = JSON.parse(stdout) as { readonly pid: number; readonly path: string };
  await vi.waitFor(() => expect(existsSync(path)).toBe(false), 10_000);
  // If nothing reaps the process, it stays a zombie.
  const { stdout: state } = spawnSync("ps", ["-o", "stat=", "-p", String(pid)], { encoding: "utf8" });
  expect(state).toMatch(/^(Z|$)/);
});

test("leaves another test's files alone, even if a node links to them", () => {
  const [ours, theirs] = [new WorkDir(), new WorkDir()];
  onTestFinished(() => theirs.remove());
  for (const dir of [ours, theirs]) dir.clear(["n1"]);
  const file = join(theirs.getNodeDir("n1"), "data");
  writeFileSync(file, "mine");
  const link = join(ours.getNodeDir("n1"), "link");
  for (const cleanUp of [() => ours.clear(["n1"]), () => ours.remove()]) {
    symlinkSync(theirs.path, link);
    cleanUp();
    expect([existsSync(link), readFileSync(file, "utf8")]).toEqual([false, "mine"]);
  }
});
