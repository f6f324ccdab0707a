import { percentileOfUnsorted } from "@fieldbook/kernel/internal";
import { setTimeout as sleep } from "node:timers/promises";
import { addAdvice } from "../advice/advise.ts";
import type { Config, Dependency, Sample } from "../config/config.ts";
import { getCallerTimeout, getDependency, matchesRoute } from "../config/config.ts";
import { experiments } from "../experiments/experiments.ts";
import type { Trial } from "../experiments/trial.ts";
import { explainControlFailure, Inconclusive, waitAtMost } from "../experiments/trial.ts";
import type { Bar, Timeline, Verdict } from "../finding.ts";
import type { RequestRecord } from "../records.ts";
import { countFailed, getLatency, isDenied } from "../records.ts";
import type { Conditions } from "../verdicts/conditions.ts";
import { discardIfStarved } from "../verdicts/conditions.ts";
import { reportWorkerExit } from "../verdicts/timeouts.ts";
import type { Discovery } from "./discover.ts";
import type { Instance } from "./instance.ts";
import type { Job } from "./plan.ts";
import type { StallMonitor } from "./stall-monitor.ts";
import { WorkerWatch } from "./workers.ts";

export interface JobResult {
  readonly verdicts: readonly Verdict[];
  readonly timeline?: Timeline;
}

function isWrite({ reads }: Dependency, callName: string): boolean {
  const [method = "", path = ""] = callName.split(" ");
  return (method === "POST" || method === "PATCH") && !reads.some((route) => matchesRoute(route, method, path));
}

const maxBars = 300;

function recordTimeline({ instance, link }: Trial, origin: number): Timeline {
  const now = performance.now();
  const toBars = (spans: readonly { start: number; end?: number; ok: boolean }[]): Bar[] => {
    const recent = spans.filter(({ start }) => start >= origin).toSorted((a, b) => a.start - b.start);
    const step = Math.ceil(recent.length / maxBars);
    return recent
      .filter((_, index) => index % step === 0)
      .map(({ start, end = now, ok }) => [Math.round(start - origin), Math.round(end - origin), ok]);
  };
  const calls = link.calls.map((call) => ({ ...call, ok: call.outcome === "served" }));
  return { requests: toBars(instance.client.records), calls: toBars(calls) };
}

export interface JobContext {
  readonly config: Config;
  readonly discovery: Discovery;
  readonly monitor: StallMonitor;
}

/** Sends a few requests without a fault. The login may have expired while the other instances started. */
async function runControl({ client }: Instance, sample: Sample, config: Config): Promise<RequestRecord[]> {
  const send = () => client.load(sample, { count: 3, perSecond: 10, timeout: config.wait });
  const control = await send();
  const mayBeLoggedOut = config.login.length > 0 && control.some(isDenied);
  return mayBeLoggedOut && (await client.logIn(config.wait)) === undefined ? send() : control;
}

/** How long a worker may take to exit after its last response. */
const workerExitTime = 3000;

/** Corrects the main verdict if the blocked call's worker was killed. */
async function accountForWorkers(verdicts: Verdict[], { workers, instance }: Trial): Promise<Verdict[]> {
  const [main, ...rest] = verdicts;
  if (main === undefined || !workers.isWatching) return verdicts;
  if (main.result !== "failed") await waitAtMost(() => workers.hasExited(), workerExitTime, 250);
  if (instance.exit !== undefined || !workers.hasExited() || (workers.isRecycling && main.result === "failed"))
    return verdicts;
  return [reportWorkerExit(main, workers.isRecycling), ...rest];
}

/** Runs the basic control, then the experiment. */
export async function runJob({ experiment, edge }: Job, instance: Instance, context: JobContext): Promise<JobResult> {
  const { config, discovery, monitor } = context;
  const dependency = getDependency(config, edge.dependency);
  const sample = config.requests.find(({ name }) => name === edge.request)!;
  const link = instance.links.get(edge.dependency)!;
  const siblings = discovery.edges.filter(
    (item) => item.request === edge.request && item.dependency === edge.dependency,
  );
  const candidates = [...config.requests, config.liveness ?? []].flat();
  const origin = performance.now();
  const pids = instance.listPids();
  const control = await runControl(instance, sample, config);
  await sleep(100);
  const trial: Trial = {
    config,
    instance,
    link,
    edge,
    sample,
    callsPerRequest: siblings.reduce((sum, { times }) => sum + times, 0),
    bystander: candidates.find(({ name }) => !discovery.uses.get(name)!.has(edge.dependency)),
    baseline: percentileOfUnsorted(control.map(getLatency), 50) ?? 0,
    workers: new WorkerWatch(() => instance.listPids(), pids),
  };
  const measureCpuWait = instance.watchCpuWait();
  const start = performance.now();
  const measureConditions = (): Conditions => ({
    ...monitor.measureSince(start),
    wait: config.wait,
    deadline: config.deadline,
    callerTimeout: getCallerTimeout(config),
    baseline: trial.baseline,
    exit: instance.exit,
    countable: edge.protocol === "http" && edge.times === 1,
    protocol: edge.protocol,
    writes: isWrite(dependency, edge.call ?? link.calls.at(-1)?.name ?? ""),
    optional: dependency.optional,
  });
  const { run, mainCheck: check } = experiments[experiment];
  try {
    if (countFailed(control) > 0) throw explainControlFailure("at a light load", control, trial);
    const observed = await accountForWorkers(await run(trial, measureConditions), trial);
    // A killed worker's replacement waits for a CPU as it starts, which can't explain the kill.
    const cpuWait = trial.workers.hasExited() && !trial.workers.isRecycling ? 0 : measureCpuWait();
    const agent = link.calls.findLast(
      (call) => call.agent !== undefined && call.name === (edge.call ?? call.name),
    )?.agent;
    const caller = { packages: discovery.packages, dependency, agent, crashed: instance.exit !== undefined };
    const verdicts = observed.map((verdict) => addAdvice(discardIfStarved(verdict, cpuWait), caller));
    return { verdicts, timeline: recordTimeline(trial, origin) };
  } catch (error) {
    if (!(error instanceof Inconclusive)) throw error;
    const verdict: Verdict = { check, result: "unknown", summary: error.message, hint: error.hint };
    return { verdicts: [error.isTransient ? { ...verdict, rerun: true } : verdict] };
  }
}
