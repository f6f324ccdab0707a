// Waits out leases, sweepers, and TTLs, for work that isn't finished when a case first looks.
import type { Tools } from "../backend.ts";
import { mayTouch } from "../calls.ts";
import { forgive, listRecounts } from "../checks/counts.ts";
import { succeedsLike } from "../checks/runs.ts";
import type { FaultRun } from "../checks/runs.ts";
import { readChange, subtract } from "../data/effects.ts";
import type { Effect } from "../data/effects.ts";
import { isServerError, readRetryAfterMs } from "../responses.ts";
import type { Response } from "../types.ts";
import type { Subject } from "./case.ts";

export type Request = Pick<Subject, "service" | "step" | "once">;

/** A round is two minutes of virtual time, so these outlast an hourly job. */
const maxRounds = 32;
/** A rejected client tries again after 2, 6, and 18 minutes. */
const retryRounds = new Set([1, 3, 9]);
/** Polls cost CPU time, so they end the wait too. It ends sooner if none of them reads what the request left. */
const maxCalls = { related: 2000, unrelated: 200 };

/** Sends a request again, after a new sign-in if it needs one. */
type Resend = () => Promise<Response>;

/** Yields the run as it stands after each wait. */
async function* follow(tools: Tools, { service, once }: Request, first: FaultRun, resend: Resend) {
  let { response } = first.retry ?? first;
  const isRejected = (): boolean =>
    first.retry !== undefined &&
    response.status !== "hung" &&
    !succeedsLike(response, once) &&
    !isServerError(response);
  const describe = (effect: Effect): FaultRun =>
    first.retry ? { ...first, retry: { ...first.retry, response, effect } } : { ...first, effect };
  const retryAfterMs = readRetryAfterMs(response) || readRetryAfterMs(first.response);
  if (isRejected() && retryAfterMs > 0) {
    for await (const _ of tools.backOff(retryAfterMs)) {
      response = await resend();
      if (!isRejected()) break;
    }
    yield describe(await tools.settle());
  }
  for (let round = 1; service.hasVirtualTime && round <= maxRounds; round++) {
    yield describe(await tools.settle("redelivery"));
    if (!isRejected() || !retryRounds.has(round)) continue;
    response = await resend();
    yield describe(await tools.settle());
  }
}

/**
 * Returns the run once its work is done. If it never is, the first look stands, because by the end the passing time may
 * have changed other data too.
 */
export async function awaitLateWork(tools: Tools, request: Request, run: FaultRun, resend: Resend): Promise<FaultRun> {
  const { normalizer, background } = request.service;
  const expected = normalizer.apply(request.once.effect);
  const compare = (given: FaultRun) => {
    const changes = normalizer.apply((given.retry ?? given).effect);
    const actual = forgive(changes, listRecounts(expected, changes));
    return { missing: subtract(expected, actual), extra: subtract(actual, expected) };
  };
  const { missing, extra } = compare(run);
  // A row that expires on its own mustn't hide a lost delete.
  const isLostDelete = extra.length === 0 && missing.every((change) => readChange(change)[0] === "-");
  const left = normalizer.listChangedTables((run.retry ?? run).effect);
  const isPolled = background.polls.some((call) => left.some((table) => mayTouch(call, table)));
  const mayBeSwept = run.retry !== undefined && isPolled;
  if (isLostDelete || (missing.length === 0 && !mayBeSwept) || (run.retry ?? run).response.status === "hung")
    return run;
  const { calls } = tools.watch();
  for await (const later of follow(tools, request, run, resend)) {
    const now = compare(later);
    if (now.missing.length === 0 && (missing.length > 0 || now.extra.length === 0)) return { ...later, early: run };
    if (calls.length > maxCalls[isPolled ? "related" : "unrelated"]) break;
  }
  return run;
}
