// Finds attempt counters by experiment. A call that never arrives can't be applied twice, so a column that rises by one
// when a call is dropped counts attempts.
import type { Trap } from "../backend.ts";
import { isHttp } from "../calls.ts";
import type { Call } from "../calls.ts";
import { forgive, listRaisedColumns, listTotals } from "../checks/bookkeeping.ts";
import type { Baseline } from "../checks/runs.ts";
import type { Counters } from "../checks/weigh.ts";
import { differ } from "../data/effects.ts";
import type { References } from "./references.ts";
import { runFault } from "./run-fault.ts";

export async function findCounters(references: References, { step, once, twice }: Baseline): Promise<Counters> {
  const { normalizer } = references;
  const [ofService, ofClient] = [new Set<string>(), new Set<string>()];
  const traps = references.listOwnCalls(once).flatMap((call): (Trap & { call: Call })[] => {
    const canReject = call.decoded.kind === "http" && call.isWrite;
    return [{ action: "drop", call }, ...(canReject ? [{ action: "reject", call } as const] : [])];
  });
  for (const trap of traps) {
    const { value: run } = await references.attempt((tools) => runFault(tools, { references, step, once }, trap));
    if (run === undefined) continue;
    if (run.response.status === "hung" || run.retry?.response.status === "hung") await references.close();
    const expected = normalizer.apply(once.effect);
    // Between two writes to a database, a transaction was possible, so a rise may be a half-finished increment.
    const isUnavoidable = isHttp(trap.call) || trap.call.decoded.kind === "mail";
    const totals = isUnavoidable ? [] : listTotals(expected);
    for (const column of listRaisedColumns(expected, normalizer.apply(run.effect), 1))
      if (!totals.includes(column)) ofService.add(column);
    if (run.retry === undefined) continue;
    const retried = normalizer.apply(run.retry.effect);
    const raised = listRaisedColumns(expected, retried, 1);
    const isSecondRequest = twice !== undefined && differ(normalizer.apply(twice.effect), retried).length === 0;
    const isOnlyDifference = differ(expected, forgive(expected, retried, new Set(raised))).length === 0;
    const counts = isUnavoidable || (isSecondRequest && isOnlyDifference);
    for (const column of counts ? raised : listRaisedColumns(expected, retried, 0)) ofClient.add(column);
  }
  return { ofService, ofAnyone: ofService.union(ofClient) };
}
