import { tuneCompiler } from "@fieldbook/lab/tune-compiler";
import type { ExitCode } from "./command-line.ts";
import type { Terminal } from "./terminal.ts";

/** Runs the CLI with this process's arguments and streams, and sets its exit code. */
export async function startProgram(
  run: (args: readonly string[], terminal: Terminal) => Promise<ExitCode>,
): Promise<void> {
  tuneCompiler();
  // It's not an error for a consumer such as `head` to close the pipe early.
  process.stdout.on("error", (error: NodeJS.ErrnoException) => {
    if (error.code === "EPIPE") process.exit(0);
    throw error;
  });
  process.on("uncaughtException", (error) => {
    reportCrash(error);
    process.exit(2);
  });
  process.once("beforeExit", reportStall);
  try {
    process.exitCode = await run(process.argv.slice(2), {
      out: (text) => process.stdout.write(text),
      err: (text) => process.stderr.write(text),
      interactive: process.stderr.isTTY,
      isDumb: process.env["TERM"] === "dumb",
    });
  } catch (error) {
    reportCrash(error);
    process.exitCode = 2;
  } finally {
    process.off("beforeExit", reportStall);
  }
}

/** Node exits with 0 when it has nothing left to run, even if the command is still waiting. That would look like a pass. */
function reportStall(): void {
  process.stderr.write(
    "fieldbook: the command is waiting for a promise that never settles, so there's no result. If it loads a file of yours, check that file's top-level await.\n",
  );
  process.exitCode = 2;
}

/** An internal error must never exit with 1, which means "violated". */
function reportCrash(error: unknown): void {
  process.stderr.write(`fieldbook: internal error. ${error instanceof Error ? error.stack : String(error)}\n`);
}
