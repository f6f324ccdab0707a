/** Converts the measured policy to a service graph that reproduces the recovery experiment. */
import { groupBy } from "@fieldbook/kernel";
import { percentileOfUnsorted } from "@fieldbook/kernel/internal";
import { Document, Scalar } from "yaml";
import type { CheckName } from "../catalog.ts";
import type { Edge, CheckFinding, Run } from "../finding.ts";
import { overload } from "../verdicts/recovery.ts";

const formatMs = (time: number): string => `${Math.max(1, Math.round(time))} ms`;

/** The time before the freeze, in seconds. */
const leadIn = 3;

/** Gives each string a distinct name that's valid in a graph. */
function createNamer(): (kind: string, text: string) => string {
  const names = new Map<string, string>();
  return (kind, text) => {
    const key = `${kind} ${text}`;
    if (names.has(key)) return names.get(key)!;
    const slug =
      text
        .replaceAll(/[^\w-]+/g, "-")
        .replaceAll(/^[^A-Za-z]+|-+$/g, "")
        .slice(0, 50) || kind;
    let name = slug;
    for (let suffix = 2; name in Object.prototype || [...names.values()].includes(name); suffix += 1)
      name = `${slug}-${suffix}`;
    names.set(key, name);
    return name;
  };
}

/** Marks a value that wasn't measured. `fieldbook simulate` lists these. */
const guess = (value: string | number, reason?: string): Scalar =>
  Object.assign(new Scalar(value), { comment: reason === undefined ? " guessed" : ` guessed: ${reason}` });

/** A time only counts as measured if it's this many times its noise. */
const minSignal = 4;
/** Handling an error and reconnecting can take this many ms without any backoff. */
const retryOverhead = 20;

function inferBackoff(backoffs: readonly number[], noise: number, jitter: CheckFinding | undefined): string | Scalar {
  const base =
    percentileOfUnsorted(
      backoffs.map((delay, index) => delay / 2 ** index),
      50,
    ) ?? 0;
  const max = formatMs(base * 2 ** backoffs.length);
  if (jitter?.result === "passed")
    return guess(`full-jitter ${formatMs(2 * base)} to ${max}`, "from one request's random pauses");
  if (Math.max(...backoffs) <= noise + retryOverhead) return guess("fixed 0 ms", "the pauses were within the noise");
  const grows = backoffs.at(-1)! > 1.5 * backoffs[0]! + 30;
  const first = grows ? base : (percentileOfUnsorted(backoffs, 50) ?? 0);
  const backoff = grows ? `exponential ${formatMs(first)} to ${max}` : `fixed ${formatMs(first)}`;
  if (first < Math.max(minSignal * noise, retryOverhead)) return guess(backoff, `± ${formatMs(noise + retryOverhead)}`);
  return jitter?.result === "unknown" ? guess(backoff, "it may have jitter") : backoff;
}

type Find = (check: CheckName) => CheckFinding | undefined;

const createFinder =
  (edge: Edge, findings: readonly CheckFinding[]): Find =>
  (check) =>
    findings.find(
      (finding) =>
        finding.check === check &&
        finding.dependency === edge.dependency &&
        (finding.request === undefined || (finding.request === edge.request && finding.call === edge.call)),
    );

/** Returns a call's timeout, unless there was none or it's smaller than its noise. */
function findTimeout(find: Find): number | undefined {
  const { timeoutMs = 0, noiseMs = 0 } = find("timeout")?.facts ?? {};
  return timeoutMs > Math.max(1, noiseMs) ? timeoutMs : undefined;
}

function inferTimeout(find: Find, callerTimeout: number): string | Scalar | undefined {
  const timeout = findTimeout(find);
  if (find("cancel")?.result === "passed" && (timeout ?? Infinity) > callerTimeout)
    return guess(formatMs(callerTimeout), "the call is canceled when its caller leaves");
  if (timeout === undefined) return undefined;
  const { result, facts: { noiseMs = 0 } = {} } = find("timeout")!;
  if (timeout < minSignal * noiseMs) return guess(formatMs(timeout), `± ${formatMs(noiseMs)}`);
  return result === "unknown" ? guess(formatMs(timeout), "the check was inconclusive") : formatMs(timeout);
}

function inferBudget(find: Find): string | Scalar | undefined {
  const budget = find("budget");
  if (budget?.result !== "passed") return undefined;
  const percent = Math.round(((budget.facts?.callsPerRequest ?? 1) - 1) * 100);
  if (percent >= 1) return `${percent}%`;
  // The check sends 503s, so it says nothing about a service that only retries timeouts.
  return find("retries")?.facts?.attempts === 1 ? undefined : guess("1%", "too few retries to measure");
}

function inferPolicy(find: Find, callerTimeout: number): Record<string, unknown> {
  const hang = find("timeout")?.facts;
  const timeout = hang?.timeoutMs;
  // A graph has one retry policy. Use the policy for timeouts, since that's the one a freeze triggers.
  const { pausesMs = [], noiseMs = 0, attempts = 0 } = (timeout === undefined ? find("retries")?.facts : hang) ?? {};
  let backoffs = pausesMs.slice(0, 20);
  const isCutShort = attempts > backoffs.length + 1 || (timeout !== undefined && hang?.responseMs === undefined);
  if (find("cancel")?.result === "passed") {
    // A service that cancels its calls stops retrying when its caller leaves.
    let elapsed = 0;
    backoffs = backoffs.filter((delay) => (elapsed += (timeout ?? Infinity) + delay) < callerTimeout);
  }
  const retry = {
    attempts: isCutShort ? guess(backoffs.length + 1, "at least this many") : backoffs.length + 1,
    backoff: inferBackoff(backoffs, noiseMs, find("jitter")),
    budget: inferBudget(find),
  };
  return {
    timeout: inferTimeout(find, callerTimeout),
    retry: backoffs.length === 0 ? undefined : retry,
    pool: find("concurrency")?.facts?.connections,
    optional: find("fallback")?.facts?.soft === true || undefined,
  };
}

/** Lists the settings that the service may have, although the graph doesn't. */
function listUnmeasured(find: Find): string[] {
  const hang = find("timeout");
  const hasNoTimeout = hang?.result === "failed" && hang.facts?.timeoutMs === undefined;
  return [
    ...(findTimeout(find) === undefined && !hasNoTimeout ? ["timeout"] : []),
    ...(find("budget")?.result === "unknown" ? ["retry budget"] : []),
    ...(find("concurrency")?.result === "unknown" ? ["pool"] : []),
    ...(find("fallback")?.result === "unknown" ? ["fallback"] : []),
  ];
}

/** An HTTP call can repeat within a request. TCP writes can't be mapped to calls, so they count as one. */
const getRepeatCount = ({ protocol, times }: Edge): number => (protocol === "http" ? times : 1);

/** Returns the graph as YAML, or undefined if the run didn't measure timeouts. */
export function formatGraph(run: Run, callerTimeout: number): string | undefined {
  const awaited = run.edges.filter(({ background }) => background === undefined);
  if (!run.experiments.includes("timeout") || awaited.length === 0) return undefined;
  const getName = createNamer();
  const service = getName("service", run.service);
  const frozen = awaited[0]!;
  const requests: Record<string, unknown> = {};
  const sources: Record<string, unknown> = {};
  const dependencies: Record<string, unknown> = {};
  const notes: string[] = [];
  for (const [request, edges] of groupBy(awaited, (edge) => edge.request)) {
    const name = getName("request", request.toLowerCase());
    const calls = edges.flatMap((edge) => {
      const find = createFinder(edge, run.findings);
      const call = { to: getName("dependency", edge.dependency), ...inferPolicy(find, callerTimeout) };
      const unmeasured = listUnmeasured(find);
      if (unmeasured.length > 0) notes.push(` Not measured for ${name} → ${call.to}: ${unmeasured.join(", ")}.`);
      const total = edges
        .filter((item) => item.dependency === edge.dependency)
        .reduce((sum, item) => sum + getRepeatCount(item), 0);
      const work = edge.protocol === "http" ? `${Math.round(1e6 / overload.capacity / total)} us` : guess("1 ms");
      dependencies[call.to] ??= { instances: 1, concurrency: 1, steps: [{ work }] };
      return Array.from({ length: getRepeatCount(edge) }, () => ({ call }));
    });
    requests[name] = [{ work: guess("1 ms") }, ...calls];
    // Other traffic to the frozen dependency wasn't part of the experiment.
    if (request !== frozen.request && edges.some(({ dependency }) => dependency === frozen.dependency)) continue;
    const arrivals = `constant ${request === frozen.request ? overload.perSecond : 1}/s`;
    sources[name] = { arrivals, calls: { to: service, request: name, timeout: formatMs(callerTimeout) } };
  }
  const graph = {
    name: run.service,
    summary:
      "fieldbook faults measured the timeouts, retries, and pools. Comments mark the exceptions. The load, capacity, and freeze are the experiment's, " +
      "so replace them with yours. Thread limits, load shedding, and circuit breakers aren't modeled.",
    duration: `${leadIn + overload.freeze / 1000 + 35} s`,
    sources,
    services: { [service]: { instances: 1, concurrency: guess(10_000), requests }, ...dependencies },
    incidents: [
      { speed: getName("dependency", frozen.dependency), factor: 0, at: `${leadIn} s`, for: formatMs(overload.freeze) },
    ],
  };
  const document = new Document(graph, { aliasDuplicateObjects: false });
  if (notes.length > 0) document.commentBefore = notes.join("\n");
  return document.toString();
}
