import type { Column } from "../promql/time-series.ts";
import { absent } from "../promql/time-series.ts";
import type { Span } from "../objectives/pages.ts";
import type { AlertingRule } from "./rule.ts";

/** Returns the ranges of evaluations in which an alert fires for one series. */
export function findFiringSpans({ values }: Column, { wait, keep }: AlertingRule, step: number): readonly Span[] {
  const spans: { from: number; to: number }[] = [];
  let activeSince = -1;
  let keepFiringSince = -1;
  let isFiring = false;
  for (let index = 0; index < values.length; index += 1) {
    if (values[index] === absent) {
      // `keep_firing_for` keeps an alert firing after its condition clears.
      if (isFiring && keepFiringSince < 0) keepFiringSince = index;
      if (!isFiring || (index - keepFiringSince) * step >= keep) {
        isFiring = false;
        activeSince = -1;
        keepFiringSince = -1;
      }
    } else {
      keepFiringSince = -1;
      if (activeSince < 0) activeSince = index;
      isFiring ||= (index - activeSince) * step >= wait;
    }
    if (!isFiring) continue;
    const last = spans.at(-1);
    if (last?.to === index - 1) last.to = index;
    else spans.push({ from: index, to: index });
  }
  return spans;
}
