import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { setTimeout as wait } from "node:timers/promises";
import { freePort } from "@fieldbook/test-servers";
import { serverEnvironment, serverFlags, serverProgram } from "../../tools/serving/server.mjs";

const taskset = "/usr/bin/taskset";

export interface StartedServer {
  readonly url: string;
  readonly process: ChildProcess;
  stop(): Promise<void>;
}

interface ServerOptions {
  /** The script to run. By default, it's this checkout's server. */
  readonly program?: string;
  /** Its command-line arguments. */
  readonly args?: readonly string[];
  /** Whether to pin it to the first core, if `taskset` is available. The load generator uses the others. */
  readonly oneCore?: boolean;
}

/** Starts one server process. */
export async function startServer(
  environment: Record<string, string>,
  { program = serverProgram, args: extraArgs = [], oneCore = true }: ServerOptions = {},
): Promise<StartedServer> {
  const port = String(await freePort());
  const args = [...serverFlags, program, ...extraArgs, "--port", port];
  const isPinned = oneCore && existsSync(taskset);
  const child = spawn(isPinned ? taskset : process.execPath, isPinned ? ["-c", "0", process.execPath, ...args] : args, {
    // The server rejects settings that it doesn't know, and this one is for another benchmark.
    env: { ...serverEnvironment, ...process.env, FIELDBOOK_ELLE: undefined, ...environment },
    stdio: ["ignore", "ignore", "inherit"],
  });
  const url = `http://127.0.0.1:${port}`;
  for (let attempt = 0; attempt < 600; attempt += 1) {
    const isUp = await fetch(`${url}/readyz`).then(
      (response) => response.ok,
      () => false,
    );
    if (isUp) return { url, process: child, stop: () => stop(child) };
    await wait(50);
  }
  child.kill();
  throw new Error("The server didn't start.");
}

async function stop(child: ChildProcess): Promise<void> {
  const ended = once(child, "exit");
  child.kill();
  await ended;
}
