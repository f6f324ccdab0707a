import { pluralize } from "@fieldbook/kernel/internal";
import type { Coverage, DatabaseMode, Summary } from "../api.ts";
import type { Fault, RunResult } from "../model.ts";
import { faultKinds } from "../options.ts";
import type { Settings } from "../options.ts";
import { formatReplay } from "../search/replay-string.ts";
import { optionFor } from "../search/single-faults.ts";
import { tailLog } from "../world/service.ts";
import { drawDiagram, formatMs } from "./diagram.ts";

export const chapters: Readonly<Record<Fault["kind"] | "none" | "race", string>> = {
  reset: "robust/timeouts-retries-idempotency",
  delay: "robust/timeouts-retries-idempotency",
  "slow-commit": "physics/transactions-and-sagas",
  partition: "physics/partial-failure",
  pause: "physics/leases-locks-and-fencing",
  crash: "physics/durable-execution",
  race: "physics/transactions-and-sagas",
  none: "robust/testing",
};

/** Returns a line to append to any result that relied on an emulated database clock. */
export const formatMode = (mode: DatabaseMode | undefined): string =>
  mode === "portable"
    ? "\nDatabases ran in portable mode, which emulates their clocks and has gaps. Confirm the result on Linux x64."
    : "";

export function formatEvidence(result: RunResult): string {
  const logs = [...result.logs].flatMap(([name, log]) => (log === "" ? [] : `Output of ${name}:\n${tailLog(log, 12)}`));
  return [drawDiagram(result), ...logs, ...result.warnings.map((warning) => `Warning: ${warning}`)].join("\n\n");
}

/** @param originalFaults The number of faults before shrinking. */
export function formatFailure(message: string, result: RunResult, rerun: RunResult, originalFaults: number): string {
  const { seed, faults, traceHash, timingHash } = result;
  const count = faults.length === 0 ? "no faults" : pluralize(faults.length, "fault");
  const shrunk = originalFaults > faults.length ? ` (shrunk from ${originalFaults})` : "";
  const difference = timingHash === rerun.timingHash ? "the same timing but some different bytes" : "different timing";
  const fidelity = traceHash === rerun.traceHash ? "It replays byte for byte." : `It fails again, with ${difference}.`;
  const isSqlRace = result.trace.some(
    (entry) => "to" in entry && entry.protocol === "postgres" && entry.fault?.kind === "delay",
  );
  const chapter = chapters[isSqlRace ? "race" : (faults[0]?.kind ?? "none")];
  return [
    message.trimEnd(),
    `Seed ${seed} fails with ${count}${shrunk}. ${fidelity}${formatMode(result.databaseMode)}`,
    formatEvidence(result),
    `Replay: simulate(test, { replay: "${formatReplay(result)}" })\n` +
      `Chapter: http://localhost:4321/${chapter}/ (npx --no-install fieldbook docs ${chapter.split("/")[1]})`,
  ].join("\n\n");
}

const formatCoverage = ({ tried, total }: Coverage, noun: string): string =>
  `${tried === total ? "" : `${tried} of `}${pluralize(total, noun)}`;

/** The part of a search that didn't fit in the budget. */
export interface Shortfall {
  readonly faults: readonly Fault[];
  readonly seeds: number;
  /** The estimated real time for the whole search. */
  readonly fullSearchMs: number;
}

export function formatShortfall({ faults, seeds, fullSearchMs }: Shortfall, budgetMs: number): string {
  const leftOut = [
    ...[...Map.groupBy(faults, optionFor)].map(([kind, { length }]) => pluralize(length, `${kind} fault`)),
    ...(seeds > 0 ? [pluralize(seeds, "seed")] : []),
  ];
  const seconds = Math.max(1, Math.ceil(fullSearchMs / 1000));
  return (
    `The ${formatMs(budgetMs)} budget left out ${leftOut.join(", ")}. The full search would take about ${seconds} s. ` +
    `Raise "budget" and the test's timeout.`
  );
}

export function formatPass(summary: Omit<Summary, "text">, settings: Settings, shortfall?: Shortfall): string {
  const { messages, repeats, shielded, singleFaults, seeds, warmRuns, warnings } = summary;
  const disabled = faultKinds.filter((kind) => !settings.faults.includes(kind));
  return [
    `Passed with no faults, with ${formatCoverage(singleFaults, "single fault")} at ${pluralize(messages, "message")}, ` +
      `and with ${formatCoverage(seeds, "random seed")}.${formatMode(summary.databaseMode)}`,
    `Faults: ${settings.faults.join(", ") || "none"}.${disabled.length > 0 ? ` Not enabled: ${disabled.join(", ")}.` : ""}`,
    repeats > 0 && `Skipped ${pluralize(repeats, "repeated message")}. Pass "skipRepeats: false" to include them.`,
    shielded > 0 &&
      `sim.settle() shielded ${pluralize(shielded, "message")} from faults. Call sim.sleep() first to expose background work.`,
    warmRuns > 0 && `${pluralize(warmRuns, "run")} reused running hosts.`,
    shortfall && formatShortfall(shortfall, settings.budget),
    ...warnings.map((warning) => `Warning: ${warning}`),
  ]
    .filter(Boolean)
    .join("\n");
}
