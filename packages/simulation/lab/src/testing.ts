import { UserError } from "@fieldbook/kernel";
import { runSystem, searchSeeds, shrinkSmallest } from "@fieldbook/engine";
import type { System, SystemSettings } from "@fieldbook/engine";
import { afterVerdict, tellStory } from "./timeline/timeline.ts";

export interface TestOptions {
  /** The number of seeds. Default: 500. */
  readonly runs?: number;
  /** The first seed. Default: 1. */
  readonly from?: number;
  /** The file that exports the system, used in the command that reproduces a failure. */
  readonly file?: string;
  /** Faults, node count, and mutant, as for `runSystem`. */
  readonly settings?: SystemSettings;
  /** The shrinking budget, in replays of 250 events. Default: 500. */
  readonly budget?: number;
}

/** Thrown when a run violates a property. The message has the shrunk timeline and how to reproduce it. */
export class SystemFailure extends UserError {
  override readonly name = "SystemFailure";
  readonly seed: number;
  readonly property: string | undefined;

  constructor(message: string, seed: number, property?: string) {
    super(message);
    this.seed = seed;
    this.property = property;
  }
}

/** Returns a command that reproduces the run, or a function call if a setting has no CLI flag. */
function formatReplayHint(file: string, seed: number, settings: SystemSettings): string {
  const { config, retry, faults, kinds, schedule, ...numbers } = settings;
  if (config !== undefined || retry !== undefined || typeof faults === "object" || typeof schedule === "object") {
    return `the same call with { from: ${seed}, runs: 1 }`;
  }
  const flags = { ...numbers, faults: kinds?.join(",") ?? faults, schedule };
  const options = Object.entries(flags).flatMap(([name, value]) => (value === undefined ? [] : `--${name} ${value}`));
  return ["npx --no-install fieldbook shrink", file, `--seed ${seed}`, ...options].join(" ");
}

/**
 * Runs a system with many seeds and random faults, for use in your own tests.
 *
 * @throws SystemFailure with a minimal counterexample, or if a run is inconclusive or not reproducible.
 *
 * @example
 * test("no seat is sold twice", () => testSystem(tickets, { file: "tickets.ts" }));
 */
export function testSystem(system: System, options: TestOptions = {}): void {
  const { runs = 500, from = 1, settings = {}, budget = 500, file = "FILE" } = options;
  const before = runSystem(system, { ...settings, seed: from }).run.traceHash;
  const { found, unknown } = searchSeeds(system, settings, from, runs);
  if (runSystem(system, { ...settings, seed: from }).run.traceHash !== before) {
    const reason = "state is leaking between runs, for example through a module variable. Keep it in the node's state.";
    throw new SystemFailure(`Seed ${from} produced a different run the second time: ${reason}`, from);
  }
  if (found === undefined) {
    if (unknown === 0) return;
    throw new SystemFailure(`${unknown} of ${runs} runs couldn't be checked because they hit the event limit.`, from);
  }
  const { result } = shrinkSmallest(system, settings, found, { budget });
  const { lines, needed, control } = tellStory(system, result);
  const timeline = lines.map(
    ({ time, where: node, description: message }) =>
      `${(time / 1_000).toFixed(1).padStart(9)} ms  ${node.padEnd(3)} ${message}`,
  );
  const text = [
    `${result.property ?? "error"}: ${result.message}`,
    "",
    ...timeline,
    ...(needed.length > 0 ? ["", "Why each part is needed:", ...needed.map((item) => `  ${item}`)] : []),
    ...(control === undefined
      ? []
      : ["", `The correct system under the same faults: ${control.verdict}${afterVerdict(control)}`]),
    "",
    `To reproduce it: ${formatReplayHint(file, found.seed, settings)}`,
  ];
  throw new SystemFailure(text.join("\n"), found.seed, result.property);
}
