/** Experiments on one call. They only record what happens; `verdicts/` interprets it. */
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { Exchange } from "../records.ts";
import { getLatency, computeBackoffs } from "../records.ts";
import type { Action } from "../run/link.ts";
import { passThrough } from "../run/link.ts";
import type { LostReplyObservation } from "../verdicts/duplicates.ts";
import type { BudgetObservation, RetriesObservation, RetryDetails, Throttling } from "../verdicts/retries.ts";
import { checkBackoffs, maxAttempts, retriedEarly } from "../verdicts/retries.ts";
import type { CancelObservation, SlowBodyObservation } from "../verdicts/timeouts.ts";
import { isFastSuccess } from "../verdicts/timeouts.ts";
import type { Trial } from "./trial.ts";
import {
  blockCalls,
  findCapacity,
  Inconclusive,
  inject,
  requireFault,
  settleCalls,
  tryFault,
  waitAtMost,
} from "./trial.ts";

/** Waits until no attempt has started for 1.5 s, to catch retries that run after the response. */
const waitUntilQuiet = ({ request, calls }: Exchange): Promise<void> =>
  waitAtMost(() => performance.now() - Math.max(request.end, calls.at(-1)!.start) > 1500, 10_000);

export const observeHang = (trial: Trial): Promise<Exchange> =>
  blockCalls(trial, "hang", {
    async linger(exchange) {
      const { request, calls } = exchange;
      if (request.outcome === "timeout") return;
      if (isFastSuccess(request, trial.baseline))
        await waitAtMost(() => calls[0]!.end !== undefined, trial.config.wait);
      await waitUntilQuiet(exchange);
    },
  });

export async function observeSlowBody(trial: Trial): Promise<SlowBodyObservation> {
  const exchange = await blockCalls(trial, "trickle", { linger: () => sleep(0) });
  return { ...exchange, bodyTime: trial.link.bodyTime };
}

/** Fails only the first attempt. If the result looks suspect, repeats the test to confirm it. */
async function failFirstAttempt(
  trial: Trial,
  action: Action,
  isSuspect: (exchange: Exchange) => boolean,
): Promise<Exchange[]> {
  const run = () => tryFault(trial, (attempt) => (attempt === 0 ? action : "pass"));
  const first = await run();
  if (first === undefined || !isSuspect(first)) return first === undefined ? [] : [first];
  const second = await run();
  return second === undefined ? [first] : [first, second];
}

/** Returns ten fault-free latencies. The successes also refill a retry budget and keep a circuit breaker closed. */
async function sendControls({ instance, sample, config }: Trial): Promise<number[]> {
  const latencies: number[] = [];
  for (let sent = 0; sent < 10; sent += 1) latencies.push(getLatency(await instance.client.send(sample, config.wait)));
  return latencies;
}

async function observeThrottling(trial: Trial, usualBackoff = 0): Promise<Throttling[]> {
  // Retry-After has to be well above the usual backoff, or ignoring it would look the same.
  const retryAfterSeconds = Math.max(2, Math.ceil(usualBackoff / 500));
  const results: Throttling[] = [];
  for (const form of [{ status: 503 }, { status: 429 }, { status: 503, asDate: true }]) {
    await sendControls(trial);
    const error = { ...form, retryAfterSeconds };
    const exchanges = await failFirstAttempt(trial, error, (exchange) => retriedEarly(exchange, retryAfterSeconds));
    results.push({ ...error, exchanges });
  }
  return results;
}

async function observeRetryDetails(trial: Trial, usualBackoffs: readonly number[]): Promise<RetryDetails> {
  // Waiting for long backoffs would leave too few samples.
  const retries = Math.max(1, usualBackoffs.slice(0, 3).filter((backoff) => backoff < 2500).length);
  const controls = await sendControls(trial);
  const rejected = await failFirstAttempt(trial, { status: 400 }, ({ calls }) => calls.length > 1);
  const backoffs: number[][] = [];
  const end = performance.now() + 40_000;
  const isClear = (): boolean => backoffs.length >= 12 && checkBackoffs(backoffs, controls, 0).result !== "unknown";
  while (backoffs.length < 24 && performance.now() < end && !isClear()) {
    controls.push(...(await sendControls(trial)));
    const exchange = await tryFault(trial, (attempt) => (attempt < retries ? { status: 503 } : "pass"));
    backoffs.push(computeBackoffs(exchange?.calls ?? []));
  }
  return { rejected, backoffs, controls };
}

export async function observeRetries(trial: Trial): Promise<RetriesObservation> {
  const firstCall = trial.link.calls.length;
  let otherCalls = 0;
  const unavailable = await requireFault(
    trial,
    (attempt) => (attempt < maxAttempts ? { status: 503 } : "pass"),
    async (exchange) => {
      await waitUntilQuiet(exchange);
      // A login follows a failed request, and its calls don't count.
      otherCalls = trial.link.calls.length - firstCall - exchange.calls.length;
    },
  );
  const diverted = Math.max(0, otherCalls - (trial.callsPerRequest - trial.edge.times));
  // Attempts from an unfinished request would be mistaken for a later request's.
  if (unavailable.request.outcome === "timeout") return { unavailable, diverted, throttled: [], details: undefined };
  const backoffs = computeBackoffs(unavailable.calls);
  const throttled = await observeThrottling(trial, backoffs[0]);
  const details = backoffs.length > 0 ? await observeRetryDetails(trial, backoffs) : undefined;
  return { unavailable, diverted, throttled, details };
}

/** Returns a function that measures the calls per request, from now on, to the dependency's other routes. */
function watchOtherRoutes({ instance: { client }, link, edge }: Trial): () => number {
  const [firstCall, firstRequest] = [link.calls.length, client.records.length];
  return () => {
    const others = link.calls.slice(firstCall).filter(({ name }) => name !== (edge.call ?? name));
    return others.length / (client.records.length - firstRequest);
  };
}

export async function observeBudget(trial: Trial): Promise<BudgetObservation> {
  const { instance, sample, config, edge } = trial;
  const count = 300;
  const measureControl = watchOtherRoutes(trial);
  const perSecond = await findCapacity(trial, [50, 25, 12, 6]);
  const usual = measureControl();
  const measureFault = watchOtherRoutes(trial);
  // Hanging the rest bounds the load from a service that retries forever.
  const calls = inject(trial, (attempt) => (attempt < 20 * count * edge.times ? { status: 503 } : "hang"));
  const requests = await instance.client.load(sample, { count, perSecond, timeout: config.wait });
  if (calls.length === 0) throw new Inconclusive("No request made the call.", "Disable any cache.");
  await waitUntilQuiet({ request: requests.at(-1)!, calls });
  const diverted = Math.max(0, Math.round((measureFault() - usual) * count));
  return { requests, calls: calls.length, diverted, times: edge.times, perSecond };
}

export async function observeLostReply(trial: Trial): Promise<LostReplyObservation> {
  const { instance, sample, config } = trial;
  const headers = Object.entries(sample.headers ?? {});
  const hasKey = headers.some(([name, value]) => /idempoten/i.test(name) && value.includes("{id}"));
  const repeated = inject(trial, passThrough);
  const id = randomUUID();
  if (hasKey) {
    for (let sent = 0; sent < 2; sent += 1) await instance.client.send(sample, config.wait, { id });
    await settleCalls(trial);
  }
  const lost = await requireFault(trial, (attempt) => (attempt === 0 ? "lose-reply" : "pass"), waitUntilQuiet);
  return { lost, repeated: repeated.length === 0 ? undefined : repeated };
}

export async function observeCancel(trial: Trial): Promise<CancelObservation> {
  const { instance, sample, link } = trial;
  const window = 3000;
  const measure = async (disconnects: boolean): Promise<number> => {
    let release!: () => void;
    const after = new Promise<void>((resolve) => (release = resolve));
    const calls = inject(trial, () => ({ after }));
    const caller = new AbortController();
    const request = instance.client.send(sample, 10 * window, { signal: caller.signal });
    await waitAtMost(() => calls.length > 0, window);
    const start = performance.now();
    if (disconnects) caller.abort();
    await sleep(window);
    const end = Math.max(...calls.map((call) => call.end ?? performance.now()));
    link.fault = passThrough;
    release();
    if (!(await request).ok) await instance.client.logIn(window);
    if (calls.length === 0) throw new Inconclusive("The request didn't make the call.", "Disable any cache.");
    return Math.max(0, end - start);
  };
  const afterDisconnect = await measure(true);
  await sleep(200);
  return { afterDisconnect, control: await measure(false) };
}
