// Says what a run didn't try.
import { pluralize } from "@fieldbook/kernel/internal";
import type { Result } from "../types.ts";

export function formatCounts({ coverage }: Pick<Result, "coverage">): string {
  const sum = (key: "tried" | "total"): number => coverage.reduce((total, counts) => total + counts[key], 0);
  const groups = coverage.flatMap(({ unlisted = [] }) => unlisted).length;
  const requests = coverage.filter(
    ({ total, unknown, unlisted }) => total === 0 && unknown.length > 0 && !unlisted,
  ).length;
  const rest = [
    ...(groups > 0 ? [`${pluralize(groups, "more group")} of cases`] : []),
    ...(requests > 0 ? [pluralize(requests, "request")] : []),
  ];
  return `Tried ${sum("tried")} of ${pluralize(sum("total"), "case")}${rest.length > 0 ? `, and left out ${rest.join(" and ")}` : ""}.`;
}

export const describeQuickRun = ({ quick }: Pick<Result, "quick">): string[] =>
  quick
    ? [
        "Left out by --quick: faults in reads, resets, kills, disconnects, read-backs, early deliveries, some overlaps with an exact copy, and every other kind of race. Run without it to try them.",
      ]
    : [];
