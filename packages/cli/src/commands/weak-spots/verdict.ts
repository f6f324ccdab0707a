import { decideVerdict } from "@fieldbook/kernel/verdict";
import type { ToolVerdict } from "@fieldbook/kernel/verdict";
import type { Report } from "@fieldbook/playground";
import { describeGuesses, isLoadOrCapacity } from "@fieldbook/playground";

export interface SearchVerdict {
  readonly verdict: ToolVerdict;
  /** Advice on how to get a verdict, unless the report's summary already says so. */
  readonly toSettle?: string;
}

function describeTimelineGap({ isTimelineSkipped, timeline }: Report): string | undefined {
  if (isTimelineSkipped === true) return 'To get a verdict, shorten "duration" to cover only the incidents.';
  if (timeline?.recovery !== "unknown") return undefined;
  return 'To get a verdict, give each incident an end, and lengthen "duration" to at least 30 s past the last one. If requests hang, give their source a timeout under 15 s.';
}

export function decideSearchVerdict(report: Report): SearchVerdict {
  const { status, weakSpots, timeline, guesses = [] } = report;
  // With a guessed load or capacity, a weak spot says as little about the real system as a pass does.
  const guessedSizes = guesses.filter(isLoadOrCapacity);
  if (guessedSizes.length > 0) {
    const toSettle = `To get a verdict, enter real values for ${describeGuesses(guessedSizes)}, and remove their "# guessed" comments.`;
    return { verdict: "unknown", toSettle };
  }
  const toSettle = describeTimelineGap(report);
  const verdict = decideVerdict([
    weakSpots.length > 0 || status === "overloaded" || timeline?.recovery === "slow" ? "failed" : "passed",
    status === "complete" && toSettle === undefined ? "passed" : "unknown",
  ]);
  return verdict === "unknown" ? { verdict, toSettle } : { verdict };
}
