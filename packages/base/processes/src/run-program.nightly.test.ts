import { expect, it } from "vitest";
import { listProcessTree, sendSignal } from "./process-tree.ts";
import { runProgram } from "./run-program.ts";
import { waitFor } from "./wait-for.ts";

/** A script that starts a daemon in a new process group, prints the daemon's PID, and shares its output with it. */
const startDaemon = `
  const daemon = require("node:child_process").spawn("sleep", ["600"], { detached: true, stdio: "inherit" });
  daemon.unref();
  console.log(daemon.pid);`;

/** Runs a script that's expected to time out and returns the error message and the PID that it printed. */
async function runUntilTimeout(script: string): Promise<{ message: string; pid: number }> {
  const message = await runProgram(process.execPath, ["-e", script], { timeout: 5 }).then(
    () => expect.unreachable("The program should have timed out."),
    (error: Error) => error.message,
  );
  expect(message).toMatch(/Output: \d+/);
  return { message, pid: Number(/Output: (\d+)/.exec(message)![1]) };
}

it.concurrent("kills a program that times out, along with descendants in other process groups", async () => {
  const { message, pid } = await runUntilTimeout(`${startDaemon} setInterval(() => {}, 1000);`);
  expect(message).toContain("didn't exit within 5 s");
  await waitFor("the daemon has exited", () => listProcessTree(pid).length === 0);
});

it.concurrent("times out if a program has exited but its daemon keeps the output open", async () => {
  const { message, pid } = await runUntilTimeout(startDaemon);
  sendSignal(pid, "SIGKILL");
  expect(message).toContain("exited, but its output was still open after 5 s");
});
