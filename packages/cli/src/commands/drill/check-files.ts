import {
  checkDrill,
  describePlan,
  computeFingerprint,
  readDrill,
  countMatchingSeeds,
  pickVariant,
} from "@fieldbook/drills";
import type { Drill, Fairness, StoredOutcomes, PlanResult } from "@fieldbook/drills";
import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { readTextFile, writeFile } from "../../files.ts";
import { formatTable } from "../../table.ts";
import type { Terminal } from "../../terminal.ts";
import { createProgressLine, UserError } from "../../terminal.ts";

interface CheckOptions {
  readonly seeds: number;
  readonly write: boolean;
  readonly json: boolean;
}

interface DrillResult extends Fairness {
  readonly file: string;
  readonly drill: Drill;
  /** The number of seeds that gave the same outcome. */
  readonly same: number;
}

const extension = ".drill.yaml";

/** Checks each drill file and returns whether all of them are fair. */
export function checkFiles(files: readonly string[], options: CheckOptions, terminal: Terminal): boolean {
  const misnamed = files.find((file) => options.write && !file.endsWith(extension));
  if (misnamed !== undefined) {
    throw new UserError(`--write needs file names that end in ${extension}. Rename ${misnamed}.`);
  }
  // Parse every file first, so that an error in the last one is reported before the slow checks start.
  const drills = files.map((file) => ({ file, drill: readDrillFile(file) }));
  const checked = drills.map(({ file, drill }) => {
    const result = checkFile(file, drill, options.seeds, terminal);
    if (!options.json) terminal.out(describe(result, options.seeds));
    if (options.write && isFair(result, options.seeds)) storeOutcomes(result, options.seeds);
    if (!options.write && isOutdated(result)) {
      terminal.err(`${toOutcomesPath(file)} is out of date. Regenerate it with --write.\n`);
    }
    return result;
  });
  if (options.json)
    terminal.out(
      `${JSON.stringify(
        checked.map((result) => toJson(result, options.seeds)),
        undefined,
        2,
      )}\n`,
    );
  return checked.every((result) => isFair(result, options.seeds));
}

const readDrillFile = (file: string): Drill =>
  readDrill(readTextFile(file), file, (graph) => readTextFile(join(dirname(file), graph)));

const isFair = ({ problems, same }: Pick<DrillResult, "problems" | "same">, seeds: number): boolean =>
  problems.length === 0 && same === seeds;

function checkFile(file: string, drill: Drill, seeds: number, terminal: Terminal): DrillResult {
  const progress = createProgressLine(terminal);
  const fairness = checkDrill(drill, (done, total) => progress.show(`${basename(file)}: ${done} of ${total} plans`));
  const same = countMatchingSeeds(drill, fairness, seeds, (done) =>
    progress.show(`${basename(file)}: seed ${done} of ${seeds}`),
  );
  progress.clear();
  return { ...fairness, file, drill, same };
}

function storeOutcomes({ file, drill, same, outcomes }: DrillResult, seeds: number): void {
  const stored: StoredOutcomes = {
    fingerprint: computeFingerprint(drill),
    seeds: { same, all: seeds },
    outcomes,
  };
  writeFile(toOutcomesPath(file), `${JSON.stringify(stored)}\n`, true);
}

const toOutcomesPath = (file: string): string => file.replace(/\.yaml$/, ".json");

/** Reports whether the stored outcomes no longer match the drill. */
function isOutdated({ file, drill, outcomes: current }: DrillResult): boolean {
  if (!file.endsWith(extension) || !existsSync(toOutcomesPath(file))) return false;
  const { fingerprint, outcomes } = readStored(toOutcomesPath(file));
  return fingerprint !== computeFingerprint(drill) || JSON.stringify(outcomes) !== JSON.stringify(current);
}

/** Reads stored outcomes. A corrupt file is treated as out of date. */
function readStored(file: string): Partial<StoredOutcomes> {
  try {
    return JSON.parse(readTextFile(file)) as StoredOutcomes;
  } catch (error) {
    if (error instanceof SyntaxError) return {};
    throw error;
  }
}

const toJson = ({ file, drill, results, problems, same, sweeps }: DrillResult, seeds: number): unknown => ({
  file,
  fair: isFair({ problems, same }, seeds),
  problems,
  seeds: { same, all: seeds },
  sweeps,
  tried: results.map(({ plan, impact, ends }) => ({ does: describePlan(drill, plan), lost: impact, ends })),
});

/** Lists the best plans and the do-nothing plan, plus a palette's worst plans or each custom action's earliest use. */
function describe(result: DrillResult, seeds: number): string {
  const { file, drill, results, problems, same, sweeps } = result;
  const first = Math.min(...results.flatMap(({ plan }) => plan.map(({ at }) => at)));
  const isListed = ({ plan }: PlanResult, index: number): boolean => {
    if (index < 3 || plan.length === 0) return true;
    return drill.palette ? index < 8 || index >= results.length - 2 : plan.length === 1 && plan[0]!.at === first;
  };
  const rows = results
    .filter(isListed)
    .map(({ plan, impact, ends }) => [describePlan(drill, plan), String(impact), ends ? "yes" : "no"]);
  const unstable = `The outcome changes with ${seeds - same} of ${seeds} seeds. Make the effects larger.`;
  const messages = [
    ...problems.map(({ message, hint }) => `${message} ${hint}`),
    ...(same === seeds ? [] : [unstable]),
  ];
  const verdict =
    messages.length === 0
      ? `✓ Fair: tried ${results.length} plans${seeds === 1 ? "" : `, with the same outcome for all ${seeds} seeds`}`
      : messages.map((problem) => `✕ ${problem}`).join("\n");
  const sweepLines = sweeps.map(({ winners, actions }, index) => {
    const winRate = `${winners.length} of ${actions} single actions win (${Math.round((100 * winners.length) / actions)}%)`;
    const names = pickVariant(drill, index).waits
      ? ", because they don't make the incident worse"
      : winners.length > 0
        ? `: ${winners.join("; ")}`
        : "";
    return `${sweeps.length > 1 ? `Variant ${index + 1}: ` : ""}${winRate}${names}\n`;
  });
  return `${file}: ${drill.name}\n\n${formatTable(["Actions", "Impact", "Recovered"], rows).join("\n")}\n\n${sweepLines.join("")}${verdict}\n\n`;
}
