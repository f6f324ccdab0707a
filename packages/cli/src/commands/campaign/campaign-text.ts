import { errorProperty, runSystem } from "@fieldbook/engine";
import type { System, SystemSettings } from "@fieldbook/engine";
import { groupBy } from "@fieldbook/kernel";
import { count, endless, meanInterval } from "@fieldbook/lab";
import type { SystemTally } from "@fieldbook/lab";
import { maxHungRuns, placeOf } from "@fieldbook/lab/node";
import { formatVerdict } from "../../terminal.ts";
import { summarizeRuns } from "../property-verdict.ts";
import { coverageLabels } from "./coverage-labels.ts";

/** The campaign's settings. */
export interface CampaignRequest {
  /** Only the ID is known if the system's file isn't available. */
  readonly system: System | string;
  readonly settings: SystemSettings;
  readonly seeds: number;
  /** The command-line arguments that reproduce these runs. */
  readonly rerunArgs?: string;
}

export function describeTally({ system, settings, seeds, rerunArgs }: CampaignRequest, tally: SystemTally): string {
  const { mutant } = settings;
  const { firstUnknown } = tally;
  const loadedSystem = typeof system === "string" ? undefined : system;
  const verdict = summarizeRuns(tally);
  const unknown = tally.unknown > 0 ? `, unknown in ${count(tally.unknown)}` : "";
  const lines = [
    `${typeof system === "string" ? system : system.title}${mutant === undefined ? "" : `, mutant ${mutant}`}`,
    `${formatVerdict(verdict)}${tally.violated > 0 ? "" : ": violated"} in ${count(tally.violated)} of ` +
      `${count(tally.runs)} runs${unknown}; ${count(tally.events)} events`,
    ...describeViolations(loadedSystem, settings, tally),
    ...(firstUnknown === undefined ? [] : [`  seed ${firstUnknown.seed} has no verdict. ${firstUnknown.message}`]),
    ...(tally.runs < seeds ? describeStop(tally.firstSeed + tally.runs, seeds - tally.runs) : []),
    "",
    ...describeRecovery(tally),
    "Coverage:",
    ...describeMarks(loadedSystem?.sometimes ?? [], tally),
    "",
  ];
  // Without a seed, `shrink` searches for the run that shrinks the most.
  const canShrink = tally.violations.some(({ kind }) => kind !== endless);
  if (canShrink && rerunArgs !== undefined) lines.push(`To minimize it: fieldbook shrink ${rerunArgs}`, "");
  if (loadedSystem !== undefined) lines.push(`What the model leaves out: ${loadedSystem.leavesOut}`);
  return `${lines.join("\n")}\n`;
}

const describeStop = (next: number, skipped: number): string[] => [
  `Stopped early with exit code 2: ${maxHungRuns} runs in a row didn't finish, so the other ${count(skipped)} were skipped.`,
  `To run them, add --from ${next} --runs ${skipped}. With --checkpoint, rerun the same command.`,
];

/** A handler usually throws the same error in every run, so report it once, with its line in the user's file. */
function describeViolations(
  system: System | undefined,
  settings: SystemSettings,
  { violations, endlessSeeds }: SystemTally,
): string[] {
  const groups = groupBy(violations, ({ seed, property, kind }) => (property === errorProperty ? kind : seed));
  const lines = [...groups.values()].map((group) => {
    const { seed, property, kind, message } = group[0]!;
    const seeds = `${group.length === 1 ? "seed" : "seeds"} ${group.map((item) => String(item.seed)).join(", ")}`;
    const isError = system !== undefined && property === errorProperty && kind !== endless;
    const error = isError ? runSystem(system, { ...settings, seed }).run.alarm?.error : undefined;
    return `  ${seeds}: ${property}. ${message}${placeOf(error)}`;
  });
  const unlisted = endlessSeeds.filter((seed) => violations.every((violation) => violation.seed !== seed));
  return unlisted.length === 0 ? lines : [...lines, `  Runs that didn't finish: seeds ${unlisted.join(", ")}`];
}

function describeRecovery({ recovery, longestRecovery }: SystemTally): string[] {
  if (recovery.count === 0) return [];
  const milliseconds = (time: number): string => `${(time / 1_000).toFixed(0)} ms`;
  const mean =
    recovery.count < 30
      ? milliseconds(recovery.mean)
      : `${milliseconds(recovery.mean)} (${milliseconds(meanInterval(recovery).low)} to ${milliseconds(meanInterval(recovery).high)}, 99% confidence)`;
  return [`Recovery time after the last fault: mean ${mean}, max ${milliseconds(longestRecovery)}.`, ""];
}

function describeMarks(sometimes: readonly string[], { marks, runs }: SystemTally): string[] {
  const labels = [...new Set([...sometimes, ...Object.keys(marks).toSorted()])];
  if (labels.length === 0) return ["  none reached (ctx.mark defines them)"];
  return labels.map((label) => {
    const mark = marks[label];
    const text = coverageLabels.get(label) ?? label;
    if (mark === undefined) return `  ✕ ${text}: never; no near misses reported`;
    if (mark.runs > 0) return `  ✓ ${text}: in ${count(mark.runs)} of ${count(runs)} runs`;
    return `  ✕ ${text}: never; closest: ${mark.reached} of ${mark.of}`;
  });
}
