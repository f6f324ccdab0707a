// A real run also has calls that open connections, load the schema, or poll. A trap on one of those would miss.
import { isHttp } from "../calls.ts";
import type { Call } from "../calls.ts";
import type { CleanRun, Run } from "../checks/runs.ts";

const identify = ({ nth, label }: Call): string => `${nth} ${label}`;

const changesData = ({ decoded }: Call): boolean =>
  decoded.isWrite && (!("statements" in decoded) || decoded.statements.some(({ targets }) => targets.length > 0));

/**
 * Keeps the calls that the other runs make too, except for reads that also happen with no request.
 *
 * @param restarted A run on a fresh service. The writes and outside calls that it shares with `run` are kept too.
 */
export function keepRepeatedCalls(
  run: CleanRun,
  others: readonly Run[],
  background: ReadonlySet<string>,
  restarted?: Run,
): CleanRun {
  const repeats = others.map(({ calls }) => new Set(calls.map(identify)));
  const cold = new Set(restarted?.calls.filter((call) => isHttp(call) || changesData(call)).map(identify));
  const isOwn = (call: Call): boolean => {
    const isRepeated = repeats.every((calls) => calls.has(identify(call)));
    return background.has(call.label) ? isRepeated && call.isWrite : isRepeated || cold.has(identify(call));
  };
  const foregroundCalls = run.calls.slice(0, run.foregroundCalls).filter(isOwn).length;
  return { ...run, foregroundCalls, calls: run.calls.filter(isOwn) };
}
