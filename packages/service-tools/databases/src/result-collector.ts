import { getErrorMessage } from "./recorder.ts";
import { hasControl, getCellId, countOperations } from "./report/report.ts";
import type { Cell, RunVerdict, Result, Run } from "./report/report.ts";

export const toInconclusiveRun = (error: unknown): Run => ({
  outcome: "no verdict",
  detail: getErrorMessage(error),
  timeline: [],
});

/** One proof outweighs any number of runs without one. */
const precedence: readonly RunVerdict[] = ["observed", "not observed", "no verdict"];

function isBetterExample(run: Run, best: Run): boolean {
  if (run.outcome !== best.outcome) return precedence.indexOf(run.outcome) < precedence.indexOf(best.outcome);
  return run.outcome === "observed" && countOperations(run.history!) < countOperations(best.history!);
}

/** Combines runs into one result per test and setting. */
export class ResultCollector {
  readonly #results = new Map<string, Result>();
  readonly #onRun: ((cell: Cell) => void) | undefined;

  constructor(onRun?: (cell: Cell) => void) {
    this.#onRun = onRun;
  }

  add(cell: Cell, run: Run): void {
    const existing = this.#results.get(getCellId(cell));
    const runs = { observed: 0, "not observed": 0, "no verdict": 0, ...existing?.runs };
    runs[run.outcome] += 1;
    const example = existing === undefined || isBetterExample(run, existing) ? { ...cell, ...run } : existing;
    const anomalies = [...new Set([...(existing?.anomalies ?? []), ...(run.anomalies ?? [])])];
    this.#results.set(getCellId(cell), { ...example, runs, ...(anomalies.length > 0 && { anomalies }) });
    this.#onRun?.(cell);
  }

  /** A test whose control showed nothing may be unable to show anything, so its other results get no verdict. */
  get results(): readonly Result[] {
    const collected = [...this.#results.values()];
    return collected.map((result) => {
      if (result.outcome !== "not observed" || hasControl(result, collected)) return result;
      const runs = {
        observed: 0,
        "not observed": 0,
        "no verdict": result.runs["not observed"] + result.runs["no verdict"],
      };
      return { ...result, outcome: "no verdict", detail: "The control didn't show the anomaly.", runs };
    });
  }
}
