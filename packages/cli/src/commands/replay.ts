import { readCounterexample, replayCounterexample } from "@fieldbook/engine";
import { runEdited, tellStory } from "@fieldbook/lab";
import type { TimelineLine } from "@fieldbook/lab";
import { codeOf, loadSystem } from "@fieldbook/lab/node";
import { systems } from "@fieldbook/systems";
import type { Command } from "commander";
import { readTextFile } from "../files.ts";
import type { ExitStatus } from "../command-line.ts";
import type { Terminal } from "../terminal.ts";
import { UserError, formatVerdict } from "../terminal.ts";
import type { ReplayEdits } from "./edit-replay.ts";
import { readSavedTest } from "./test/saved-test.ts";
import { applyEdits, listFaults, buildComparisonPlan, formatComparison } from "./edit-replay.ts";
import { getExitCode } from "./property-verdict.ts";

interface ReplayOptions extends ReplayEdits {
  readonly system?: string;
  readonly bin?: string;
  readonly clock?: string;
  readonly html?: string;
  readonly force?: true;
  readonly json?: true;
}

const collect = (text: string, previous: readonly string[] = []): readonly string[] => [...previous, text];

const formatLine = ({ time, where: node, description: text }: TimelineLine): string =>
  `${(time / 1_000).toFixed(1).padStart(9)} ms  ${node.padEnd(3)} ${text}`;

/** `fieldbook replay FILE`: replays a saved counterexample, optionally with edited faults. */
export function addReplay(program: Command, terminal: Terminal, exitStatus: ExitStatus): void {
  program
    .command("replay")
    .argument("<file>", "a run saved by `fieldbook shrink --save` or `fieldbook test --save`")
    .option("--system <path>", "the file that exports the system, if it isn't built in")
    .option("--without <number>", "remove a fault and keep the rest (repeatable)", collect)
    .option("--move <number=from-to>", "reschedule a fault, with times in ms (repeatable)", collect)
    .option("--beside <version>", "compare with the correct system or a mutant, using the same faults and requests")
    .option("--bin <file>", "for `test` runs: the program's current path (default: the saved path)")
    .option("--clock <kind>", "for `test` runs: virtual, real, or auto (default: the saved clock)")
    .option("--html <file>", "for `test` runs: write an HTML report with each node's log")
    .option("--force", "overwrite an existing file")
    .option("--json", "print the result as JSON")
    .action(async (path: string, options: ReplayOptions) => {
      const test = readSavedTest(path);
      if (test !== undefined) {
        if (options.beside !== undefined)
          throw new UserError("--beside works only with simulated systems, not with `test` runs.");
        const { replayTest } = await import("./test/replay-test.ts");
        await replayTest(test, terminal, exitStatus, { ...options, shrink: false }, (plan) =>
          applyEdits(plan, options),
        );
        return;
      }
      for (const option of ["bin", "clock", "html"] as const) {
        if (options[option] !== undefined)
          throw new UserError(`--${option} works only with \`test\` runs, not with simulated systems.`);
      }
      const counterexample = readCounterexample(readTextFile(path));
      if (options.system === undefined && !systems.some(({ id }) => id === counterexample.system)) {
        throw new UserError(`"${counterexample.system}" isn't a built-in system. Pass its file with --system PATH.`);
      }
      const system = await loadSystem(options.system ?? counterexample.system);
      const code = codeOf(options.system ?? counterexample.system);
      const { result: saved, match, message } = replayCounterexample(system, counterexample, code, { record: true });
      const plan = applyEdits(saved.plan, options);
      const result = plan === saved.plan ? saved : runEdited(system, plan, saved.seed);
      const comparison =
        options.beside === undefined
          ? undefined
          : system.run(buildComparisonPlan(system, plan, options.beside), saved.seed, { record: true });
      exitStatus.code = getExitCode(result.verdict);
      const timeline = result.verdict === "violated" ? tellStory(system, result) : undefined;
      if (options.json === true) {
        const { verdict, property, run } = result;
        const report = {
          system: system.id,
          match,
          verdict,
          property,
          message,
          traceHash: run.traceHash,
          ...timeline,
          beside: comparison && { version: options.beside, verdict: comparison.verdict },
        };
        terminal.out(`${JSON.stringify(report, null, 2)}\n`);
        return;
      }
      const lines = timeline?.lines.map(formatLine);
      const faults = listFaults(plan);
      const parts = [
        `${formatVerdict(saved.verdict)}. ${message}`,
        ...(result === saved ? [] : [formatComparison("With the changed faults", saved, result)]),
        ...(comparison === undefined ? [] : [formatComparison(labelVersion(options.beside!), result, comparison)]),
        ...(lines === undefined ? [] : [lines.join("\n")]),
        ...(faults.length === 0 ? [] : [`Faults\n${faults.map((fault) => `  ${fault}`).join("\n")}`]),
      ];
      terminal.out(`${parts.join("\n\n")}\n`);
    });
}

/** Returns the heading for a `--beside` comparison. */
function labelVersion(version: string): string {
  return version === "correct" ? "With the correct system" : `With mutant ${version}`;
}
