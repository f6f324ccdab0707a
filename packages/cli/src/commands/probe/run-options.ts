// The options that only apply to a real process.
import { databaseChoices } from "@fieldbook/probe";
import type { Command } from "commander";
import { parseInteger } from "../../numbers.ts";
import { UserError } from "../../terminal.ts";

export interface RunOptions {
  readonly run?: string;
  readonly database?: string;
  readonly instances?: string;
  readonly jobs?: string;
  readonly settle?: string;
  readonly isolation: boolean;
  readonly postgres?: true;
  readonly schema?: string;
}

export const addRunOptions = (command: Command): Command =>
  command
    .option("--run <command>", "start the service, in any language, with this command (Linux only)")
    .option("--database <name>", `with --run: ${databaseChoices.join(", ")} (default: postgres)`)
    .option("--instances <count>", "with --run: 1 or 2 copies of the service (default: 2)")
    .option(
      "--jobs <count>",
      "with --run: cases to run at once, each with its own servers (default: 2 per core, up to 8)",
    )
    .option("--settle <seconds>", "with --run: idle time to wait for background work (default: 2)")
    .option("--no-isolation", "let the service and --migrate reach your real files and network");

export function rejectRunOptions(options: RunOptions): void {
  const name = (["database", "instances", "jobs", "settle"] as const).find((key) => options[key] !== undefined);
  if (name !== undefined) throw new UserError(`--${name} only works with --run. Add --run 'COMMAND'.`);
}

export function readRunOptions(command: string, options: RunOptions) {
  if (command.trim() === "") throw new UserError("--run is empty. Give it the command that starts the service.");
  const database = databaseChoices.find((choice) => choice === (options.database ?? "postgres"));
  if (database === undefined)
    throw new UserError(`--database takes one of ${databaseChoices.join(", ")}; got "${options.database}".`);
  if (options.postgres && database !== "postgres")
    throw new UserError(`--postgres conflicts with --database ${database}. Remove one of them.`);
  if (options.schema !== undefined && database === "none")
    throw new UserError("--schema needs a database. Remove it or --database none.");
  const jobs = options.jobs === undefined ? undefined : parseInteger("--jobs", options.jobs, 1, 64);
  if (!options.isolation && (jobs ?? 1) > 1)
    throw new UserError("--jobs needs isolation, or the copies would share their files. Remove it or --no-isolation.");
  return {
    jobs,
    command,
    database,
    schema: options.schema,
    instances: parseInteger("--instances", options.instances ?? "2", 1, 2),
    settleMs: parseInteger("--settle", options.settle ?? "2", 1, 600) * 1000,
    isIsolated: options.isolation,
  };
}
