/** `edition check` reads the edition in a child process, because this one's heap limit can't be raised. */
import { fileURLToPath } from "node:url";
import type { ExitCode } from "../../command-line.ts";
import type { Terminal } from "../../terminal.ts";
import { runWithBuilderMemory, withDelayedExit } from "./build-pages.ts";

export interface CheckReport {
  /** The notices, the warnings, and their count. */
  readonly text: string;
  readonly hasWarnings: boolean;
}

/** @throws UserError if the edition can't be built, or doesn't fit in memory */
export async function checkEdition(dir: string, isStrict: boolean, terminal: Terminal): Promise<ExitCode> {
  const worker = fileURLToPath(new URL("./check-edition-worker.ts", import.meta.url));
  const { stdout, stderr } = await withDelayedExit((signal) =>
    runWithBuilderMemory("check", [worker, dir], dir, { signal }),
  );
  const { text, hasWarnings } = JSON.parse(stdout) as CheckReport;
  if (stderr !== "") terminal.err(stderr);
  terminal.out(text);
  return isStrict && hasWarnings ? 1 : 0;
}
