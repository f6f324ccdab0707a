import { readCounterexample, replayCounterexample, runSystem } from "@fieldbook/engine";
import type { Run, RunOptions } from "@fieldbook/engine";
import { exportFormats, exportRun, maxSeed } from "@fieldbook/lab";
import { codeOf, loadSystem } from "@fieldbook/lab/node";
import type { Command } from "commander";
import { readTextFile, assertWritable, writeFile } from "../files.ts";
import { parseInteger } from "../numbers.ts";
import type { Terminal } from "../terminal.ts";
import { UserError } from "../terminal.ts";
import type { SystemOptions } from "./system-options.ts";
import { addSystemOptions, checkSystemName, readSettings } from "./system-options.ts";
import { readSavedTest, toRun } from "./test/saved-test.ts";

interface ExportOptions extends SystemOptions {
  readonly format: string;
  readonly seed: string;
  readonly replay?: string;
  readonly output?: string;
  readonly force?: true;
}

const recorded: RunOptions = { record: true, causes: true };

/** `fieldbook export SYSTEM`: exports one run for use in another tool. */
export function addExport(program: Command, terminal: Terminal): void {
  const formats = exportFormats
    .map(({ id, name, description }) => `  ${id.padEnd(9)} ${name}. ${description}`)
    .join("\n");
  const command = program
    .command("export")
    .argument("<system>", 'a system ID ("raft"), a file that exports a system, or a run saved by `fieldbook test`')
    .requiredOption("-f, --format <id>", exportFormats.map(({ id }) => id).join(", "))
    .option("-s, --seed <number>", "the random seed", "1")
    .option("--replay <file>", "export a saved counterexample instead of a seed")
    .option("-o, --output <file>", "the file to write (default: stdout)")
    .option("--force", "overwrite an existing file")
    .addHelpText("after", `\nFormats:\n${formats}\n`);
  addSystemOptions(command).action(async (name: string, options: ExportOptions) => {
    const format = exportFormats.find(({ id }) => id === options.format);
    if (format === undefined) {
      throw new UserError(
        `Unknown format "${options.format}". Formats: ${exportFormats.map(({ id }) => id).join(", ")}.`,
      );
    }
    if (options.output !== undefined) assertWritable(options.output, options.force === true);
    const text = exportRun(await loadRun(name, options), format.id);
    if (options.output === undefined) {
      terminal.out(text.endsWith("\n") ? text : `${text}\n`);
      return;
    }
    writeFile(options.output, text, options.force === true);
    terminal.err(`Wrote ${options.output}. ${format.description}\n`);
  });
}

async function loadRun(name: string, options: ExportOptions): Promise<Run> {
  const test = readSavedTest(name);
  if (test !== undefined) return toRun(test);
  checkSystemName(name);
  const system = await loadSystem(name);
  if (options.replay !== undefined) {
    const counterexample = readCounterexample(readTextFile(options.replay));
    return replayCounterexample(system, counterexample, codeOf(name), recorded).result.run;
  }
  const seed = parseInteger("--seed", options.seed, 0, maxSeed);
  return runSystem(system, { ...readSettings(system, options), seed }, recorded).run;
}
