// Compares a run that has a fault with the clean run, in the terms that the fault rules share.
import { listTables, subtract, tableOf } from "../data/effects.ts";
import type { Change } from "../data/effects.ts";
import type { Normalizer, View } from "../data/normalizer.ts";
import type { Response, Step } from "../types.ts";
import { nameTables } from "./alarm.ts";
import { overshoots } from "./bookkeeping.ts";
import { forgive, listRecounts } from "./counts.ts";
import type { Leeway, Recount } from "./counts.ts";
import { dropOrphanedKeys } from "./harmless.ts";
import { succeedsLike } from "./runs.ts";
import type { Baseline, FaultRun } from "./runs.ts";

export interface FaultFacts {
  /** The changes without the fault, and with it. */
  readonly expected: readonly Change[];
  readonly actual: readonly Change[];
  readonly missing: readonly Change[];
  readonly extra: readonly Change[];
  /** The extra changes that repeat expected work. */
  readonly copies: readonly Change[];
  /** The rows that are only missing because the copies pushed a number past them: a total of 3 instead of 2. */
  readonly overshot: readonly Change[];
  /** Whether a resent write left another value in the same row, as a repeated increment does. */
  readonly isReapplied: boolean;
  readonly isOk: boolean;
  readonly wasResent: boolean;
  /** The client's retry. Its changes include the first attempt's. */
  readonly retry?: { readonly response: Response; readonly isOk: boolean; readonly changes: readonly Change[] };
}

/** Fills in the missing writes that the user declared best effort. A wrong or repeated one still counts. */
function addBestEffort({ bestEffort = [] }: Step, expected: Change[], actual: Change[], isOk: boolean): Change[] {
  if (bestEffort.length === 0 || (!isOk && actual.length === 0)) return actual;
  const excused = subtract([...new Set(bestEffort)], listTables(subtract(actual, expected)));
  return [...actual, ...subtract(expected, actual).filter((change) => excused.includes(tableOf(change)))];
}

export function gatherFacts(
  normalizer: Normalizer,
  { step, once }: Baseline,
  run: FaultRun,
  view: View,
  leeway: Leeway,
): FaultFacts {
  const { retry, wasResent } = run;
  const expected = normalizer.apply(once.effect, view);
  const hasOutsideCall = listTables(expected).some((table) => normalizer.hints.outsideHosts.has(table));
  // With no outside call, a total or a replayed increment has no attempts to count.
  const mayCountAttempts = ({ isTotal }: Recount): boolean => hasOutsideCall || !(isTotal || run.wasReplayed);
  const read = (given: Pick<FaultRun, "effect" | "response">): Change[] => {
    const isOk = succeedsLike(given.response, once);
    const changes = addBestEffort(step, expected, normalizer.apply(given.effect, view), isOk);
    const recounts = leeway === "counts" ? listRecounts(expected, changes) : [];
    return forgive(changes, given === retry ? recounts : recounts.filter(mayCountAttempts));
  };
  const actual = read(run);
  const missing = subtract(expected, actual);
  const extra = subtract(actual, expected);
  const [known, tables] = [new Set(expected), listTables(expected)];
  const copies = extra.filter(
    (change) => known.has(change) || (missing.length === 0 && tables.includes(tableOf(change))),
  );
  const isOvershot = (wanted: Change): boolean => extra.some((change) => overshoots(change, wanted, expected));
  return {
    expected,
    actual,
    missing,
    extra,
    copies,
    overshot: copies.length === 0 ? [] : missing.filter(isOvershot),
    isReapplied: wasResent && missing.length > 0 && nameTables(missing) === nameTables(extra),
    isOk: succeedsLike(run.response, once),
    wasResent,
    retry: retry && {
      response: retry.response,
      isOk: succeedsLike(retry.response, once),
      changes: dropOrphanedKeys([expected, read(retry)], run.effect, normalizer),
    },
  };
}
