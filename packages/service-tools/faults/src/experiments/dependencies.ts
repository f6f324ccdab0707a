/** Experiments on a whole dependency, and on shutdown. They only record what happens; `verdicts/` interprets it. */
import { setTimeout as sleep } from "node:timers/promises";
import { getCallerTimeout, getHangWait } from "../config/config.ts";
import { formatTime } from "../format.ts";
import type { CallRecord, RequestRecord } from "../records.ts";
import { countFailed, getLatency, isDenied } from "../records.ts";
import { findLauncher } from "../run/launch.ts";
import { busyHint } from "../verdicts/conditions.ts";
import type { BulkheadObservation } from "../verdicts/isolation.ts";
import { burstSize } from "../verdicts/isolation.ts";
import type {
  PostFaultTraffic,
  HalfOpenObservation,
  OutageObservation,
  OverloadObservation,
} from "../verdicts/recovery.ts";
import { findRecovery, isStuck, overload } from "../verdicts/recovery.ts";
import type { ShutdownObservation } from "../verdicts/shutdown.ts";
import { exitTimeout, maxInFlight } from "../verdicts/shutdown.ts";
import type { Trial } from "./trial.ts";
import { explainControlFailure, findCapacity, holdCalls, Inconclusive, settleCalls, waitAtMost } from "./trial.ts";

const lightLoad = 5;

/**
 * Keeps sending requests until calls resume or `window` ends. Logs in again while requests are failing.
 *
 * @param stuckAfter The time after which a service that has stopped responding and calling gets no more time.
 */
async function observePostFault(
  trial: Trial,
  perSecond: number,
  window: number,
  stuckAfter = Infinity,
): Promise<PostFaultTraffic> {
  const { instance, link, sample, config } = trial;
  const timeout = getCallerTimeout(config);
  const firstCall = link.calls.length;
  const start = performance.now();
  let stuckFor: number | undefined;
  let nextCheck = 0;
  let loggedInAgain = false;
  let login: Promise<void> | undefined;
  const logInAgain = async (failure: RequestRecord): Promise<void> => {
    if (!isDenied(failure)) await instance.client.logIn(timeout);
    else if (await instance.client.replaceLostLogin(sample, timeout)) loggedInAgain = true;
    login = undefined;
  };
  const shouldStop = (requests: readonly RequestRecord[]): boolean | "now" => {
    if (performance.now() < nextCheck) return false;
    nextCheck = performance.now() + 500;
    const latest = instance.client.records.at(-1);
    if (config.login.length > 0 && latest?.ok === false && typeof latest.outcome === "number")
      login ??= logInAgain(latest);
    const calls = link.calls.slice(firstCall);
    if (performance.now() - start > stuckAfter && isStuck({ requests, calls, perSecond })) {
      stuckFor = performance.now() - start;
      return "now";
    }
    return instance.exit !== undefined || findRecovery({ requests, calls, perSecond }) !== undefined;
  };
  // The extra two seconds let a recovery at the end of the window complete its streak.
  const count = Math.ceil((window / 1000 + 2) * perSecond);
  const requests = await instance.client.load(sample, { count, perSecond, timeout, shouldStop });
  await login;
  return { requests, calls: structuredClone(link.calls.slice(firstCall)), perSecond, window, loggedInAgain, stuckFor };
}

/** The control for a recovery: without a fault, the same traffic has to count as recovered. */
async function assertSteady(trial: Trial): Promise<void> {
  const control = await observePostFault(trial, lightLoad, 1000);
  if (findRecovery(control) !== undefined) return;
  if (countFailed(control.requests) > 0)
    throw explainControlFailure(`at ${lightLoad} per second`, control.requests, trial);
  throw new Inconclusive("Even without a fault, few requests call the dependency.", "Disable any cache.");
}

export async function observeOutage(trial: Trial): Promise<OutageObservation> {
  const { instance, link, sample, config } = trial;
  const hasExited = (): boolean => instance.exit !== undefined;
  const probe = async (count: number): Promise<RequestRecord[]> =>
    config.liveness === undefined
      ? []
      : instance.client.load(config.liveness, {
          count,
          perSecond: 2,
          timeout: getCallerTimeout(config),
          shouldStop: hasExited,
        });
  const [control] = await Promise.all([probe(4), assertSteady(trial)]);
  if (countFailed(control) > 0) throw new Inconclusive("The liveness check fails even without a fault.", busyHint);
  const start = performance.now();
  await link.close();
  const timeout = Math.min(config.deadline ?? 4000, 10_000);
  const [during, probes] = await Promise.all([
    instance.client.load(sample, { count: 25, perSecond: lightLoad, timeout, isOneUser: true, shouldStop: hasExited }),
    probe(10),
    waitAtMost(hasExited, 5000),
  ]);
  await link.listen().catch((error: unknown) => {
    throw new Inconclusive(`The proxy couldn't reopen its port: ${(error as Error).message}.`, "Run it again.");
  });
  const duration = performance.now() - start;
  return { duration, during, probes, postFault: await observePostFault(trial, lightLoad, config.wait) };
}

export async function observeHalfOpen(trial: Trial): Promise<HalfOpenObservation> {
  await assertSteady(trial);
  // Concurrent requests fill the connection pool.
  await holdCalls(trial, 20);
  await settleCalls(trial);
  const connections = trial.link.silence();
  const { declinedHttp2 } = trial.link;
  if (connections === 0) return undefined;
  const [wait, hangWait] = [trial.config.wait, getHangWait(trial.config)];
  // With a long deadline, these callers give up before the real ones would.
  const isBrief = hangWait < wait && getCallerTimeout(trial.config) === trial.config.deadline;
  const postFault = await observePostFault(trial, lightLoad, wait, isBrief ? hangWait : Infinity);
  return { connections, declinedHttp2, postFault };
}

/** An HTTP dependency gets a queue and twice the capacity it needs. Like most servers, it serves abandoned calls too. */
export async function observeOverload(trial: Trial): Promise<OverloadObservation> {
  const { instance, link, sample, config, edge, callsPerRequest } = trial;
  const { freeze } = overload;
  const capacity = await findCapacity(trial, [overload.capacity, 20, 10]);
  const perSecond = (capacity * overload.perSecond) / overload.capacity;
  const work = edge.protocol === "http" ? 1000 / capacity / callsPerRequest : 0;
  let idleAt = performance.now() + freeze;
  link.fault = () => {
    idleAt = Math.max(idleAt, performance.now()) + work;
    return { after: sleep(Math.max(0, idleAt - performance.now()), undefined, { ref: false }) };
  };
  const timeout = getCallerTimeout(config);
  const during = instance.client.load(sample, { count: (perSecond * freeze) / 1000, perSecond, timeout });
  await sleep(freeze);
  // Draining the queue takes as long as the freeze, so a short --wait can't shorten this window.
  const postFault = await observePostFault(trial, perSecond, Math.min(Math.max(config.wait, 30_000), 120_000));
  return { during: await during, postFault, backlog: Math.max(0, idleAt - performance.now()) };
}

export async function observeBulkhead(trial: Trial): Promise<BulkheadObservation> {
  const { instance, link, sample, config, bystander, edge, baseline } = trial;
  const { client } = instance;
  const timeout = getCallerTimeout(config);
  const perSecond = await findCapacity(trial, [20, 10, 5]);
  const sendBurst = (limit: number) => client.load(sample, { count: burstSize, perSecond: Infinity, timeout: limit });
  // The steady stream refills any workers that a timeout frees, including while the burst settles.
  const probeUnderLoad = async (delay: number): Promise<[probes: RequestRecord[], stream: RequestRecord[]]> => {
    if (bystander === undefined) return [[], []];
    const stream = client.load(sample, {
      count: Math.ceil(((delay + 2000) * perSecond) / 1000),
      perSecond,
      timeout: timeout + 2000,
    });
    await sleep(delay);
    return Promise.all([client.load(bystander, { count: 10, perSecond: 5, timeout }), stream]);
  };
  const healthy = await sendBurst(Math.max(20_000, (2000 * burstSize) / perSecond));
  if (healthy.some(({ outcome }) => outcome === "timeout")) throw explainControlFailure("in a burst", healthy, trial);
  const settle = Math.max(1000, ...healthy.map(getLatency));
  const [control] = await probeUnderLoad(0);
  await settleCalls(trial);
  const calls: CallRecord[] = [];
  link.fault = (call) => {
    calls.push(call);
    return "hang";
  };
  const pending = sendBurst(settle + (bystander === undefined ? 1000 : timeout + 2000));
  const [probes, stream] = await probeUnderLoad(settle);
  const burst = await pending;
  // A held TCP connection doesn't show when the service gives up on it, but the first slow response does.
  const slow = burst.filter(
    (request) => getLatency(request) > 2 * baseline + 200 && (edge.protocol === "tcp" || request.outcome === "timeout"),
  );
  const until = Math.min(performance.now(), ...slow.map(({ end }) => end));
  return { calls, burst, stream, until, bystander: bystander && { name: bystander.name, control, probes } };
}

/** How long calls stay held after the signal, so that the service handles it while requests are in flight. */
const signalDelay = 250;

/** Finds how many concurrent requests succeed with no signal sent. The service's limit may be below 20. */
async function findSafeConcurrency(trial: Trial): Promise<number> {
  let control: RequestRecord[] = [];
  for (const count of [maxInFlight, maxInFlight, 5, 1]) {
    control = await holdCalls(trial, count, () => sleep(signalDelay));
    if (countFailed(control) === 0) return count;
  }
  throw explainControlFailure(`when their calls take ${formatTime(signalDelay)}`, control, trial);
}

export async function observeShutdown(trial: Trial): Promise<ShutdownObservation> {
  const { instance, config } = trial;
  const count = await findSafeConcurrency(trial);
  // A goodbye message from the control would count as a request that the service has started.
  await settleCalls(trial);
  let signaledAt = 0;
  let waitingCalls = 0;
  const requests = await holdCalls(trial, count, async (held) => {
    [signaledAt, waitingCalls] = [performance.now(), held];
    instance.signal(config.stopSignal);
    await sleep(signalDelay);
  });
  await waitAtMost(() => instance.exit !== undefined, exitTimeout);
  const inFlight = requests.filter(({ end }) => end > signaledAt);
  return { signal: config.stopSignal, inFlight, waitingCalls, launcher: findLauncher(config) };
}
