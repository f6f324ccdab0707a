/** Runs the invocations that its parent sends, with the `runProgram` of the checkout in its first argument. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { mock } from "node:test";
import type * as Program from "../../../packages/cli/src/program.ts";
import { dirPlaceholder } from "./invocation.ts";
import type { Invocation, Output } from "./invocation.ts";

const program = import(join(process.argv[2]!, "packages/cli/src/program.ts")) as Promise<typeof Program>;
mock.timers.enable({ apis: ["Date"] });

async function runLine(args: readonly string[], dir: string): Promise<Output> {
  const { runProgram } = await program;
  let [stdout, stderr] = ["", ""];
  const terminal = {
    out: (text: string) => void (stdout += text),
    err: (text: string) => void (stderr += text),
    interactive: false,
  };
  const localArgs = args.map((arg) => arg.replaceAll(dirPlaceholder, dir));
  const exit = await runProgram(localArgs, terminal, {}).catch((error: unknown) => {
    // This is what the CLI's entry point does, and `assertNoCrash` recognizes the stack trace.
    stderr += `fieldbook: internal error. ${(error as Error).stack}`;
    return 2;
  });
  // `delivery` names a service after its directory.
  const hideDir = (text: string): string => text.replaceAll(dir, dirPlaceholder).replaceAll(basename(dir), "repo");
  return { exit, stdout: hideDir(stdout), stderr: hideDir(stderr) };
}

async function run({ args, before, files, now }: Invocation): Promise<Output> {
  const dir = realpathSync(mkdtempSync(join(tmpdir(), "fieldbook-replay-")));
  try {
    for (const [path, content] of Object.entries(files)) {
      mkdirSync(join(dir, path.endsWith("/") ? path : dirname(path)), { recursive: true });
      if (!path.endsWith("/")) writeFileSync(join(dir, path), content.replaceAll(dirPlaceholder, dir), "latin1");
    }
    process.chdir(dir);
    mock.timers.setTime(Date.parse(now));
    if (before !== undefined) await runLine(before, dir);
    return await runLine(args, dir);
  } finally {
    process.chdir(tmpdir());
    rmSync(dir, { recursive: true });
  }
}

process.on("message", (invocation: Invocation) => void run(invocation).then((output) => process.send!(output)));
