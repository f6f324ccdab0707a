import { count } from "@fieldbook/lab";
import type { SideEvidence } from "@fieldbook/lab";
import { uiText } from "../../shared/i18n/ui-text.ts";
import type { Pair, SideResult } from "./measure-sides.ts";

/** Whether every run had exactly the same result, in which case there's no confidence interval. */
function isDeterministic({ metrics, violated, runs }: SideEvidence): boolean {
  const estimates = Object.values(metrics);
  if (violated !== undefined && violated !== 0 && violated !== runs) return false;
  return (
    estimates.length > 0 && estimates.every(({ mean, interval }) => interval?.low === mean && interval.high === mean)
  );
}

/** Says how many runs the figure's numbers come from. Without evidence, the page runs each side once. */
export function formatBasis(results: Pair<SideResult> | undefined): string {
  const [runs, controlRuns] = [results?.[0].runs ?? 1, results?.[1].runs ?? 1];
  if (runs !== controlRuns) return uiText.simulatedSides(count(runs), count(controlRuns));
  return runs === 1 ? uiText.simulatedOnce : uiText.simulated(count(runs));
}

/** Formats a result such as "violated in all 200 runs (98.2% to 100%)", omitting the interval if there isn't one. */
export const formatResult = (side: SideEvidence): string =>
  isDeterministic(side) ? side.message.replaceAll(/ \([^()]*(?:%|runs)\)/g, "") : side.message;
