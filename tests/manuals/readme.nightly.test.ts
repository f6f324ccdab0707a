// Follows the README in a fresh clone, as a new user would.
import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { freePort, runProgram } from "@fieldbook/test-servers";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { repoPath, root } from "../../tools/shared/paths.mjs";
import { sourceFiles } from "../../tools/shared/source-files.mjs";
import { commands, findCommand } from "./readme-blocks.ts";

const directory = mkdtempSync(join(tmpdir(), "fieldbook-readme-"));
const clone = join(directory, "fieldbook");
const port = await freePort();
const env = {
  // A new user doesn't have our pinned Node and tools on their PATH.
  PATH: (process.env["PATH"] ?? "")
    .split(delimiter)
    .filter((entry) => !entry.startsWith(root))
    .join(delimiter),
  PORT: String(port),
  FIELDBOOK_DATA: join(directory, "data"),
  npm_config_prefer_offline: "true",
};

const runShell = (command: string, cwd = clone) => runProgram("sh", ["-c", command], { cwd, env, timeout: 300 });

let server: ChildProcess | undefined;

beforeAll(async () => {
  const cloned = await runShell(`git clone '${root}' fieldbook`, directory);
  expect(cloned.exitCode, cloned.stderr).toBe(0);
  // Include uncommitted changes, as every other test does.
  for (const file of sourceFiles()) cpSync(repoPath(file), join(clone, file));
  const child = spawn("sh", ["-c", findCommand("npm start")], {
    cwd: clone,
    env: { ...process.env, ...env },
    detached: true,
  });
  server = child;
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (output += String(chunk)));
  const url = `http://127.0.0.1:${port}`;
  await vi.waitUntil(() => output.includes(url) || child.exitCode !== null, { timeout: 900_000, interval: 500 });
  expect(output).toContain(url);
}, 1_000_000);

async function stopServer(): Promise<void> {
  if (server?.pid === undefined || server.exitCode !== null || server.signalCode !== null) return;
  process.kill(-server.pid, "SIGTERM");
  await once(server, "close");
}

afterAll(async () => {
  await stopServer();
  rmSync(directory, { recursive: true, force: true });
}, 120_000);

it("serves the handbook", async () => {
  expect(await (await fetch(`http://127.0.0.1:${port}/`)).text()).toContain("Fieldbook");
  // It would go on to build the whole site, which no other test here reads.
  await stopServer();
});

it("creates an edition that passes its check", { timeout: 300_000 }, async () => {
  for (const command of [`npx --no-install ${findCommand("fieldbook edition new")}`, "npm test --prefix ours"]) {
    const { exitCode, stdout, stderr } = await runShell(command);
    expect(exitCode, `${stdout}${stderr}`).toBe(0);
  }
});

it("runs the test commands", { timeout: 600_000 }, async () => {
  // `.ci/run all` runs every tier in full. Doing that here would recurse.
  for (const [prefix, filter] of [
    ["npm test", "packages/base/kernel"],
    ["npm run test:slow", "try-alerts"],
    ["npm run verify", "twenty-hard-dependencies"],
  ] as const) {
    const { exitCode, stdout, stderr } = await runShell(`${findCommand(prefix)} -- ${filter}`);
    expect(exitCode, `${prefix}\n${stdout}${stderr}`).toBe(0);
  }
});

it("has no shell block that neither the README's tests nor the package's run", () => {
  expect(
    commands.map((command) =>
      command
        .replace(/^(?:\w+= )+/, "")
        .split(" ")
        .slice(0, 3)
        .join(" "),
    ),
  ).toEqual([
    "npm start",
    "npm test",
    "npm run package",
    "npm install -g",
    "fieldbook open",
    "fieldbook rehearse checkout",
    "fieldbook edition new",
    "fieldbook rehearse ours/pages/postmortems/playable.md",
    "fieldbook edition test",
    "fieldbook open ours",
    "fieldbook serve ours",
    "npm run test:slow",
    "npm run verify",
  ]);
});
