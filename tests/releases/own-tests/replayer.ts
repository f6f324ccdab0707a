import { execFileSync, fork } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Invocation, Output } from "./invocation.ts";

export interface Replayer extends Disposable {
  /** Runs one invocation at a time, because each changes the process's directory and clock. */
  readonly run: (invocation: Invocation) => Promise<Output>;
}

/** Returns a directory that only has Git, so that no result depends on whether Helm or Kustomize is installed. */
function createGitOnlyPath(): string {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-path-"));
  symlinkSync(execFileSync("sh", ["-c", "command -v git"], { encoding: "utf8" }).trim(), join(dir, "git"));
  return dir;
}

/** Starts one process for many invocations, since starting the CLI takes longer than most of them. */
export function startReplayer(checkout: string): Replayer {
  const { TMPDIR, NODE_COMPILE_CACHE } = process.env;
  const PATH = createGitOnlyPath();
  const child = fork(join(import.meta.dirname, "replay-process.ts"), [checkout], {
    env: { PATH, TMPDIR, NODE_COMPILE_CACHE, TZ: "UTC" },
    execArgv: ["--max-semi-space-size=64", "--disable-warning=ExperimentalWarning"],
    stdio: ["ignore", "inherit", "inherit", "ipc"],
  });
  const exited = new AbortController();
  child.once("exit", (code) => exited.abort(new Error(`The replay process exited with ${code}.`)));
  async function send({ args, before, files, now }: Invocation): Promise<Output> {
    child.send({ args, before, files, now });
    const [output] = (await once(child, "message", { signal: exited.signal })) as [Output];
    return output;
  }
  let latest: Promise<Output> | undefined;
  return {
    // After a test times out, the next one would otherwise get its output.
    run: (invocation) => (latest = Promise.resolve(latest).then(() => send(invocation))),
    [Symbol.dispose]: () => {
      child.kill();
      rmSync(PATH, { recursive: true });
    },
  };
}
