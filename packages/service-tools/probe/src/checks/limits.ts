// Different requests generate different IDs, so these rules only compare the number of rows.
import { describeRuns } from "../data/describe-changes.ts";
import { listRows, tableOf } from "../data/effects.ts";
import type { Normalizer } from "../data/normalizer.ts";
import type { Alarm } from "./alarm.ts";
import { formatStatuses } from "./runs.ts";
import type { Baseline, Run } from "./runs.ts";

export type LimitRun = Pick<Run, "responses" | "effect">;

const countAdded = (normalizer: Normalizer, { effect }: LimitRun, table: string): number =>
  listRows(normalizer.apply(effect), "+", table).length;

/** Lists the tables that the request writes, and that an exact copy adds nothing to. */
export const listGuardedTables = (normalizer: Normalizer, { once, twice = once }: Baseline): string[] =>
  normalizer.listChangedTables(once.effect).filter((table) => {
    const count = countAdded(normalizer, once, table);
    return count > 0 && countAdded(normalizer, twice, table) === count;
  });

/** Two requests got the last slot. Example: a team of three has four members. With no extra row, it's for review. */
export function describeOverflow(
  normalizer: Normalizer,
  baseline: Baseline,
  size: number,
  serial: LimitRun,
  run: LimitRun,
): Alarm {
  const tables = listGuardedTables(normalizer, baseline).filter(
    (table) => countAdded(normalizer, run, table) > countAdded(normalizer, serial, table),
  );
  const read = ({ effect }: LimitRun) =>
    normalizer.apply(effect).filter((change) => tables.length === 0 || tables.includes(tableOf(change)));
  const describe = (label: string, given: LimitRun) => [`${label} (${formatStatuses(given)})`, read(given)] as const;
  const alarm: Alarm = {
    check: "race",
    pair: [baseline.step, baseline.step],
    summary: `races with itself: ${size + 1} requests succeed, although only ${size} can in series`,
    detail: `with itself (${tables.join(", ") || "responses"})`,
    states: describeRuns([describe("One after the other", serial), describe("Overlapping", run)]),
  };
  const hasExtraRow = tables.length > 0;
  if (hasExtraRow) return { ...alarm, changes: read(run) };
  return { ...alarm, topic: "both-succeed", needsReview: true };
}
