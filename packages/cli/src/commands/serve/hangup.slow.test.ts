import { freePort } from "@fieldbook/test-servers";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { fieldbookCommand, useTempDir } from "../../fieldbook.fixture.ts";

const { dir, writeTempFile } = useTempDir();
const site = dirname(writeTempFile("site/index.html", "<h1>Ours</h1>"));

/** Starts `fieldbook serve` under a wrapper, in its own process group, as a shell starts a job. */
async function startJob([program, ...wrapperArgs]: readonly [string, ...string[]]) {
  const port = await freePort();
  const args = [...wrapperArgs, ...fieldbookCommand, "serve", site, "--port", String(port)];
  const env = { ...process.env, FIELDBOOK_DATA: mkdtempSync(join(dir, "data-")), npm_lifecycle_event: "npx" };
  const job = spawn(program, args, { env, detached: true });
  let output = "";
  let isClosed = false;
  // The pipes close when the server has exited too.
  const closed = once(job, "close").then(() => void (isClosed = true));
  const signal = (name: NodeJS.Signals) => process.kill(-job.pid!, name);
  onTestFinished(() => (isClosed || signal("SIGKILL"), closed));
  for (const stream of [job.stdout, job.stderr]) stream.on("data", (chunk) => (output += String(chunk)));
  await vi.waitUntil(() => isClosed || output.includes("Fieldbook is open"), 120_000);
  expect(output).toContain("Fieldbook is open");
  return { job, signal, closed, getStatus: async () => (await fetch(`http://127.0.0.1:${port}/healthz`)).status };
}

/** Like npx, this runs the server through a shell that doesn't forward signals. */
const likeNpx = ["sh", "-c", '"$@"; exit $?', "sh"] as const;

const withTerminalAsStdin = [
  "python3",
  "-c",
  "import os, sys; ours, theirs = os.openpty(); os.set_inheritable(ours, True); os.dup2(theirs, 0); os.execvp(sys.argv[1], sys.argv[1:])",
] as const;

const imitateMacOs = encodeURIComponent('Object.defineProperty(process, "platform", { value: "darwin" })');

it.each([
  {
    name: "macOS's nohup, which leaves stdin on the terminal",
    wrapper: [...withTerminalAsStdin, "env", `NODE_OPTIONS=--import=data:text/javascript,${imitateMacOs}`] as const,
  },
  { name: "nohup", wrapper: ["nohup"] as const },
  { name: "a detached npx, which the hangup kills", wrapper: likeNpx },
])("outlives a hangup under $name, and still stops on SIGTERM", { timeout: 180_000 }, async ({ wrapper }) => {
  const { signal, closed, getStatus } = await startJob(wrapper);
  signal("SIGHUP");
  // The server checks for npx twice a second, so give it time to stop by mistake.
  await new Promise((resolve) => setTimeout(resolve, 2_000));
  expect(await getStatus()).toBe(200);
  signal("SIGTERM");
  await closed;
});

it("stops when npx is killed", { timeout: 180_000 }, async () => {
  const { job, closed, getStatus } = await startJob(likeNpx);
  job.kill();
  await closed;
  await expect(getStatus()).rejects.toThrow("fetch failed");
});

it("stops on a hangup when it's attached to a terminal", { timeout: 180_000 }, async () => {
  const { job, signal, closed } = await startJob(withTerminalAsStdin);
  signal("SIGHUP");
  await closed;
  expect(job.exitCode).toBe(0);
});
