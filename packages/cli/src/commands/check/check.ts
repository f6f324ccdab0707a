import { consistencies, modelNames } from "@fieldbook/check";
import { isUserError } from "@fieldbook/kernel";
import type { Command } from "commander";
import type { ExitStatus } from "../../command-line.ts";
import type { Terminal } from "../../terminal.ts";
import { createProgressLine } from "../../terminal.ts";
import { getExitCode } from "../property-verdict.ts";
import { helpTables } from "./help.ts";
import { parseLimits } from "./limits.ts";
import type { LimitOptions } from "./limits.ts";
import { runWithMemoryLimit } from "./memory-limit.ts";
import { readText } from "./read-bytes.ts";
import { runCheck } from "./run-check.ts";
import type { CheckRequest, CheckResult } from "./run-check.ts";

type CheckOptions = LimitOptions & Omit<CheckRequest, "file" | "limits">;

/** Adds `fieldbook check FILE`, which checks a recorded history against a consistency model. */
export function addCheck(program: Command, terminal: Terminal, exitStatus: ExitStatus): void {
  program
    .command("check")
    .argument("<file>", "a history in one of the formats below; - reads standard input")
    .option(
      "-m, --model <name>",
      `the model to check against: ${modelNames.join(", ")}, or a file that exports your own; inferred from the operations by default`,
    )
    .option("--initial <value>", "the initial state, if it differs from the model's: 0, '\"a\"', '[1 2]'")
    .option(
      "--consistency <name>",
      `${Object.keys(consistencies).join(", ")}, or for transactions, an isolation level such as snapshot-isolation`,
    )
    .option("--single-key", "declare that no unrecognized field is the key, so fields such as node are only labels")
    .option("--max-steps <number>", "stop the search after this many steps and report unknown")
    .option("--timeout <seconds>", "stop the search after this time and report unknown")
    .option("--memory <megabytes>", "limit the process's resident memory; at the limit, the verdict is unknown")
    .option("--json", "print the verdict as JSON")
    .option("--html <file>", "also write a self-contained HTML diagram, with a lane for each client")
    .addHelpText("after", helpTables)
    .action(async (file: string, options: CheckOptions) => {
      try {
        const { verdict, report } = await checkFile({ ...options, file, limits: parseLimits(options) }, terminal);
        terminal.out(report);
        exitStatus.code = getExitCode(verdict);
      } catch (error) {
        // Like a report, the JSON error names the file and the model.
        if (options.json === true && isUserError(error)) {
          terminal.out(
            `${JSON.stringify({ file, model: options.model, verdict: "unknown", error: error.message }, null, 2)}\n`,
          );
        }
        throw error;
      }
    });
}

async function checkFile(request: CheckRequest, terminal: Terminal): Promise<CheckResult> {
  const progress = createProgressLine(terminal);
  const showProgress = (text: string): void => progress.show(text);
  try {
    return await (request.limits.maxBytes === Infinity
      ? runCheck(request, () => readText(request.file), showProgress)
      : runWithMemoryLimit(request, showProgress));
  } finally {
    progress.clear();
  }
}
