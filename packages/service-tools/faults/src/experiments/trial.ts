import { percentileOfUnsorted } from "@fieldbook/kernel/internal";
import { setTimeout as sleep } from "node:timers/promises";
import type { Config, Sample } from "../config/config.ts";
import { getCallerTimeout, getHangWait } from "../config/config.ts";
import type { Edge } from "../finding.ts";
import { formatOutcome, formatTime } from "../format.ts";
import type { CallRecord, Exchange, RequestRecord } from "../records.ts";
import { countFailed, getLatency, isDenied } from "../records.ts";
import type { Instance } from "../run/instance.ts";
import type { Action, Link } from "../run/link.ts";
import { passThrough } from "../run/link.ts";
import type { WorkerWatch } from "../run/workers.ts";
import { busyHint } from "../verdicts/conditions.ts";

/** The subject of one experiment: a fresh instance of the service, and one of its calls. */
export interface Trial {
  readonly config: Config;
  readonly instance: Instance;
  readonly link: Link;
  readonly edge: Edge;
  readonly sample: Sample;
  /** The number of calls that the sample request makes to this dependency, on any path. */
  readonly callsPerRequest: number;
  /** A request that doesn't use the dependency. */
  readonly bystander: Sample | undefined;
  /** The median latency without a fault. */
  readonly baseline: number;
  readonly workers: WorkerWatch;
}

/** An experiment can't produce a result, usually because its control failed. */
export class Inconclusive extends Error {
  readonly hint: string;
  /** Whether a rerun might be conclusive. */
  readonly isTransient: boolean;

  constructor(summary: string, hint: string, isTransient = true) {
    super(summary);
    this.hint = hint;
    this.isTransient = isTransient;
  }
}

/** Waits until a condition holds or `limit` milliseconds pass. Either is a valid observation. */
export async function waitAtMost(condition: () => boolean, limit: number, interval = 10): Promise<void> {
  const end = performance.now() + limit;
  while (!condition() && performance.now() < end) await sleep(interval);
}

/** Waits until calls stop arriving, so that late calls from a control aren't attributed to the fault. */
export async function settleCalls({ link }: Trial): Promise<void> {
  const start = performance.now();
  await waitAtMost(() => performance.now() - Math.max(start, link.calls.at(-1)?.start ?? 0) > 250, 2000);
}

/** Applies a fault to the trial's call and returns the growing list of attempts. `attempt` starts at 0. */
export function inject({ link, edge }: Trial, action: (attempt: number, call: CallRecord) => Action): CallRecord[] {
  const calls: CallRecord[] = [];
  link.fault = (call) => (call.name === (edge.call ?? call.name) ? action(calls.push(call) - 1, call) : "pass");
  return calls;
}

/**
 * Sends one request under a fault. It's the only request in flight, so every matching call belongs to it.
 *
 * @param linger Keeps observing after the response, because a call can outlast its request.
 * @returns Undefined if no call reached the fault.
 */
export async function tryFault(
  trial: Trial,
  action: (attempt: number, call: CallRecord) => Action,
  linger: (exchange: Exchange) => Promise<void> = () => sleep(100),
  timeout = trial.config.wait,
): Promise<Exchange | undefined> {
  const { instance, sample, config, link } = trial;
  const calls = inject(trial, action);
  const request = await instance.client.send(sample, timeout);
  await waitAtMost(() => calls.length > 0, 500);
  if (calls.length > 0) await linger({ request, calls });
  link.fault = passThrough;
  const exchange = { request, calls: structuredClone(calls) };
  // Some services end the session when a dependency fails. If this login fails too, the next request will show it.
  if (!request.ok) await instance.client.logIn(getCallerTimeout(config));
  return calls.length === 0 ? undefined : exchange;
}

/** Like `tryFault`, but the call has to reach the fault. */
export async function requireFault(...args: Parameters<typeof tryFault>): Promise<Exchange> {
  const exchange = await tryFault(...args);
  if (exchange !== undefined) return exchange;
  throw new Inconclusive(
    "The request didn't make the call this time.",
    "Disable any cache, or put {id} in the request.",
  );
}

/** Like `requireFault`, for a fault that keeps every call after the first `passed` from finishing. */
export function blockCalls(
  trial: Trial,
  fault: "hang" | "trickle",
  { passed = 0, linger }: { readonly passed?: number; readonly linger?: (exchange: Exchange) => Promise<void> },
): Promise<Exchange> {
  const action = (attempt: number, call: CallRecord): Action => {
    if (attempt === passed) trial.workers.watch(call);
    return attempt < passed ? "pass" : fault;
  };
  return requireFault(trial, action, linger, getHangWait(trial.config));
}

/**
 * Unfreezes the dependency and waits until two requests in a row reach it. Every round then starts with a warm
 * connection, so the same position means the same write.
 */
export async function restore({ instance, link, sample, config }: Trial): Promise<void> {
  link.release?.();
  const end = performance.now() + 2 * config.wait;
  for (let streak = 0; streak < 2 && instance.exit === undefined;) {
    if (performance.now() > end) {
      const summary = "Calls didn't resume after the first fault, so the rest weren't tested.";
      throw new Inconclusive(summary, "If a circuit breaker stays open longer, raise --wait.");
    }
    const firstCall = link.calls.length;
    const { ok } = await instance.client.send(sample, config.wait);
    if (!ok) await instance.client.logIn(config.wait);
    await sleep(100);
    streak = ok && link.calls.length > firstCall ? streak + 1 : 0;
  }
}

/** Explains a failed control: the same load without the fault. */
export function explainControlFailure(load: string, requests: readonly RequestRecord[], trial: Trial): Inconclusive {
  const failed = requests.filter(({ ok }) => !ok);
  const rejected = failed.find(({ outcome }) => outcome === 429);
  const denied = failed.find(isDenied);
  const example = formatOutcome(rejected ?? denied ?? failed[0]!);
  const summary = `Even without a fault, ${failed.length} of ${requests.length} requests fail ${load} (${example}).`;
  if (rejected !== undefined) return new Inconclusive(summary, "Raise the service's rate limit for this test.", false);
  if (denied !== undefined) {
    const hint =
      "Check that the login or token stays valid. Some services also deny access when their session store is slow.";
    return new Inconclusive(summary, hint);
  }
  if (trial.baseline < 25) return new Inconclusive(summary, busyHint);
  const hint = `One request takes ${formatTime(trial.baseline)}. Use a cheaper one (an API key is faster than a password check) or more workers.`;
  return new Inconclusive(summary, hint);
}

/** Returns the first of the descending rates, per second, that the service sustains without a fault. */
export async function findCapacity(trial: Trial, rates: readonly number[]): Promise<number> {
  const { instance, sample, config, baseline } = trial;
  const timeout = getCallerTimeout(config) / 2;
  let requests: RequestRecord[] = [];
  // The first attempt may only warm the service up.
  for (const perSecond of [rates[0]!, ...rates]) {
    requests = await instance.client.load(sample, { count: 2 * perSecond, perSecond, timeout });
    // A growing queue shows in the latency long before a request fails.
    const finalLatency = percentileOfUnsorted(requests.slice(-Math.ceil(perSecond / 2)).map(getLatency), 50) ?? 0;
    const keepsUp = countFailed(requests) === 0 && finalLatency < 2 * baseline + 200;
    if (requests.some(isDenied)) await instance.client.logIn(config.wait);
    // This request waits behind the backlog, which would otherwise count against the next rate.
    if (!keepsUp) await instance.client.send(sample, config.wait);
    await settleCalls(trial);
    if (keepsUp) return perSecond;
  }
  const load = `at ${rates.at(-1)!} per second`;
  if (countFailed(requests) > 0) throw explainControlFailure(load, requests, trial);
  throw new Inconclusive(`Even without a fault, requests queue up ${load}.`, "Use a cheaper request or more workers.");
}

/** Sends requests concurrently and holds their calls until no more arrive and `whileHeld` is done. */
export async function holdCalls(
  { instance, link, sample, config }: Trial,
  count: number,
  whileHeld: (held: number) => Promise<void> = () => sleep(0),
): Promise<RequestRecord[]> {
  let release!: () => void;
  const after = new Promise<void>((resolve) => (release = resolve));
  const calls: CallRecord[] = [];
  link.fault = (call) => {
    calls.push(call);
    return { after };
  };
  const requests = instance.client.load(sample, { count, perSecond: Infinity, timeout: Math.max(config.wait, 10_000) });
  // Counting polls rather than time keeps a stall from looking like a pause in the calls.
  let lastCount = 0;
  let quietPolls = 0;
  const isQuiet = (): boolean => {
    quietPolls = calls.length === lastCount && lastCount > 0 ? quietPolls + 1 : 0;
    lastCount = calls.length;
    return quietPolls >= 15;
  };
  await waitAtMost(() => calls.length >= count || isQuiet(), 3000);
  await whileHeld(calls.filter(({ outcome }) => outcome === "open").length);
  link.fault = passThrough;
  release();
  return requests;
}
