// A real run also has calls that open connections, load the schema, or poll. A trap on one of those would miss.
import { changesData, isHttp } from "../calls.ts";
import type { Call } from "../calls.ts";
import type { CleanRun, Run } from "../checks/runs.ts";

const identify = ({ nth, label }: Call): string => `${nth} ${label}`;

/**
 * Keeps the calls that the other runs make too. A call that also happens with no request only counts if it
 * came before the response each time.
 *
 * @param restarted A run on a fresh service. The writes and outside calls that it shares with `run` are kept too.
 */
export function keepRepeatedCalls(
  run: CleanRun,
  others: readonly CleanRun[],
  background: ReadonlySet<string>,
  restarted?: Run,
): CleanRun {
  const repeats = others.map(({ calls }) => new Set(calls.map(identify)));
  const cold = new Set(restarted?.calls.filter((call) => isHttp(call) || changesData(call)).map(identify));
  const foregrounds = [run, ...others].map(
    (given) => new Set(given.calls.slice(0, given.foregroundCalls).map(identify)),
  );
  const isOwn = (call: Call): boolean => {
    const has = (calls: ReadonlySet<string>): boolean => calls.has(identify(call));
    if (background.has(call.label)) return !call.isFromWorker && foregrounds.every(has);
    return repeats.every(has) || has(cold);
  };
  const foregroundCalls = run.calls.slice(0, run.foregroundCalls).filter(isOwn).length;
  return { ...run, foregroundCalls, calls: run.calls.filter(isOwn) };
}
