import { spawn } from "node:child_process";
import { once } from "node:events";
import { freePort } from "@fieldbook/test-servers";
import { expect, onTestFinished, vi } from "vitest";

/** Starts a server command on a free port, and waits until it's open. It's stopped when the test ends. */
export async function startCommand(node: string, args: readonly string[], cwd: string, env: NodeJS.ProcessEnv) {
  const port = await freePort();
  const child = spawn(node, [...args, "--port", String(port)], { cwd, env });
  const closed = once(child, "close");
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (output += String(chunk)));
  /** Returns the pattern's first group. */
  const waitFor = async (pattern: RegExp): Promise<string> => {
    await vi.waitUntil(() => pattern.test(output) || child.exitCode !== null, { timeout: 400_000 });
    expect(output).toMatch(pattern);
    return pattern.exec(output)![1] ?? "";
  };
  const stop = async (): Promise<void> => {
    if (!child.killed) child.kill();
    expect(await closed, output).toEqual([0, null]);
  };
  onTestFinished(stop);
  await waitFor(/Fieldbook is open/);
  return { url: `http://127.0.0.1:${port}`, waitFor, stop };
}
