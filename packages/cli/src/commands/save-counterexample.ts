import { writeCounterexample } from "@fieldbook/engine";
import type { Counterexample, System, SystemRun } from "@fieldbook/engine";
import { codeOf } from "@fieldbook/lab/node";
import { writeFile } from "../files.ts";
import type { Terminal } from "../terminal.ts";

/** @param name The system's ID or file path. */
export const toCounterexample = (system: System, name: string, result: SystemRun): Counterexample =>
  writeCounterexample(system, result, codeOf(name));

/** Saves a run and prints the command that replays it. */
export function saveCounterexample(
  counterexample: Counterexample,
  name: string,
  { save, force }: { readonly save: string; readonly force: boolean },
  terminal: Terminal,
): void {
  writeFile(save, `${JSON.stringify(counterexample, null, 2)}\n`, force);
  const systemFlag = name === counterexample.system ? "" : ` --system ${name}`;
  terminal.err(`Wrote ${save}. To replay it: fieldbook replay ${save}${systemFlag}\n`);
}
