import { count } from "@fieldbook/lab";
import type { Terminal } from "../../terminal.ts";
import { canRedraw, createProgressLine } from "../../terminal.ts";

/** The interval between progress lines in a log, in ms. */
const logInterval = 30_000;

interface CampaignStatus {
  readonly runs: number;
  readonly violated: number;
  readonly first: { readonly seed: number; readonly property: string } | undefined;
}

/** Reports campaign progress as one updating line on a terminal, or as periodic lines in a log. */
export function createCampaignProgress(
  terminal: Terminal,
  system: string,
  seeds: number,
): { show(status: CampaignStatus): void; clear(): void } {
  const line = createProgressLine(terminal);
  let loggedAt = Date.now();
  return {
    show({ runs, violated, first }) {
      const summary =
        first === undefined
          ? "no violations so far"
          : `violated in ${count(violated)}, first in seed ${first.seed}: ${first.property}`;
      const text = `${system}: ${count(runs)} of ${count(seeds)} runs; ${summary}`;
      line.show(text);
      if (canRedraw(terminal) || Date.now() - loggedAt < logInterval) return;
      loggedAt = Date.now();
      terminal.err(`${text}\n`);
    },
    clear: () => line.clear(),
  };
}
