// The other checks take a 2xx with an error in its body for a rejection. But a client that only reads the status, such
// as a webhook's sender, takes it for success and never retries. These checks only add a note, never a finding.
import { listTables, subtract } from "../data/effects.ts";
import type { Normalizer } from "../data/normalizer.ts";
import { isAcknowledged } from "../responses.ts";
import type { Response, Step } from "../types.ts";
import { gatherFacts } from "./fault-facts.ts";
import type { Overlap, Race } from "./races.ts";
import type { Baseline, FaultRun } from "./runs.ts";

const mentionsError = ({ body }: Response): boolean => /error|fail|exception/i.test(JSON.stringify(body ?? ""));

function isErrorBehind2xx(response: Response, good: Response): boolean {
  const { status } = response;
  if (typeof status !== "number" || status < 200 || status >= 300) return false;
  // Only the bodies are compared, even if the fault-free response is a redirect.
  if (!isAcknowledged(response, { status, body: good.body })) return true;
  return mentionsError(response) && !mentionsError(good);
}

/**
 * Whether a request or its retry got a 2xx with an error body, and its work wasn't done. Example:
 * `200 {"error":"No database"}`.
 */
export function isLostBehindError(normalizer: Normalizer, baseline: Baseline, run: FaultRun): boolean {
  const { step, once } = baseline;
  return [run, ...(run.retry ? [run.retry] : [])].some(({ response, effect }) => {
    if (!isErrorBehind2xx(response, once.responses[0]!)) return false;
    const facts = gatherFacts(normalizer, baseline, { ...run, response, effect }, "data", "counts");
    const tables = listTables(subtract(facts.missing, facts.overshot));
    return !facts.isReapplied && tables.some((table) => step.bestEffort?.includes(table) !== true);
  });
}

/**
 * Returns the request that only got a 2xx with an error body because of an overlap, if a write is missing from either
 * order.
 */
export function findLostInOverlap(
  normalizer: Normalizer,
  { pair, alone, orders }: Race,
  run: Overlap,
): Step | undefined {
  const listErrors = ({ responses }: Overlap): Step[] =>
    pair.filter((_step, index) => isErrorBehind2xx(responses[index]!, alone[index]!.responses[0]!));
  const errors = listErrors(run);
  // A request that's also rejected in series, such as a second booking of one seat, had nothing to write.
  if (orders.some((order) => listErrors(order).length >= errors.length)) return undefined;
  const lacksWrite = ({ effect }: Overlap) =>
    subtract(normalizer.apply(effect), normalizer.apply(run.effect)).length > 0;
  return orders.every(lacksWrite) ? errors[0] : undefined;
}
