/** Experiments on a database's queries. They only record what happens; `verdicts/` interprets it. */
import { setTimeout as sleep } from "node:timers/promises";
import { getHangWait } from "../config/config.ts";
import type { CallRecord } from "../records.ts";
import { getLatency } from "../records.ts";
import type { Action } from "../run/link.ts";
import type { LostCommitObservation, SlowQueryObservation } from "../verdicts/queries.ts";
import { delayShare, totalDelayShare } from "../verdicts/queries.ts";
import type { Trial } from "./trial.ts";
import { Inconclusive, requireFault, restore } from "./trial.ts";

async function delayRoundTrips(trial: Trial, delay: number): Promise<SlowQueryObservation> {
  const delayed: CallRecord[] = [];
  const action = (attempt: number, call: CallRecord): Action => {
    if (attempt === 0) trial.workers.watch(call);
    // The rest of a large or pipelined write belongs to the same round trip.
    if (delayed.some(({ connection, outcome }) => connection === call.connection && outcome === "open")) return "pass";
    delayed.push(call);
    return { after: sleep(delay, undefined, { ref: false }) };
  };
  const { request } = await requireFault(trial, action, undefined, getHangWait(trial.config));
  // A goodbye message gets no reply, so it isn't a round trip.
  const roundTrips = delayed.filter(({ end = Infinity, outcome }) => outcome === "served" && end <= request.end).length;
  return { request, delay, roundTrips };
}

/** A timeout on one query or on connecting can end the first round in time, so a second spreads the delay thinner. */
export async function observeSlowQueries(trial: Trial): Promise<SlowQueryObservation> {
  const deadline = trial.config.deadline!;
  const first = await delayRoundTrips(trial, delayShare * deadline);
  const shortDelay = (totalDelayShare * deadline) / trial.edge.times;
  const gaveUp = !first.request.ok || first.roundTrips === 0;
  if (!gaveUp || getLatency(first.request) > deadline || shortDelay >= first.delay) return first;
  await restore(trial);
  return trial.instance.exit !== undefined || trial.workers.hasExited() ? first : delayRoundTrips(trial, shortDelay);
}

/** Loses the reply to the request's last COMMIT, so that any later one is extra. */
export async function observeLostCommit({
  instance,
  link,
  sample,
  edge,
  config,
}: Trial): Promise<LostCommitObservation> {
  const commits = link.commits!;
  const lost = commits.length + edge.commits! - 1;
  link.lostCommit = lost;
  const request = await instance.client.send(sample, getHangWait(config));
  link.lostCommit = undefined;
  if ((commits[lost] ?? Infinity) > request.end)
    throw new Inconclusive(
      "The request didn't commit before it responded.",
      "Use a request that waits for its transaction.",
    );
  // A retry can run after the response.
  if (request.outcome !== "timeout") await sleep(1500);
  return { request, laterCommits: commits.length - lost - 1 };
}
