import { groupBy } from "@fieldbook/kernel";
import type { Service, ServiceGraph } from "@fieldbook/load";
import { durationText } from "@fieldbook/load";
import { isDatabase } from "../document/defaults.ts";
import type { Edit } from "../document/edit.ts";
import { computeCallerTimeout } from "../experiment/normal-day.ts";
import type { CallSite } from "../topology.ts";
import { listBlockingCalls, listCalls, findUpstream } from "../topology.ts";
import type { Candidate, Family } from "./candidate.ts";
import { createCallFix, retryOnce, roundUp } from "./candidate.ts";
import { fixChapters } from "./chapters.ts";
import type { Diagnosis } from "./diagnose.ts";
import { findUpstreamBacklog } from "./explain.ts";
import type { WeakSpot } from "./report.ts";
import type { SteadyResult } from "./steady-run.ts";
import { listTargetedFixes, throttleJob } from "./targeted-fixes.ts";
import { listCapacityFixes, listReplicaFixes } from "./capacity-fixes.ts";

interface FixContext {
  readonly graph: ServiceGraph;
  readonly spot: WeakSpot;
  /** The calls to a faulty service that hold this service's workers. */
  readonly blocking: readonly CallSite[];
  readonly name: string;
  readonly service: Service;
  readonly workers: number;
  readonly sites: readonly CallSite[];
  readonly inbound: readonly CallSite[];
  /** The service's outbound calls that depend on a faulty service, directly or indirectly. */
  readonly outbound: readonly CallSite[];
  readonly latency: SteadyResult["latency"];
  /** The shortest timeout among the service's callers, in µs. */
  readonly callerTimeout: number;
}

function buildFixContext(
  graph: ServiceGraph,
  { spot, mechanisms, root }: Diagnosis,
  { latency }: SteadyResult,
  name: string,
): FixContext {
  const service = graph.services[name]!;
  const sites = listBlockingCalls(graph);
  const affected = findUpstream(
    sites,
    spot.faults.map(({ target }) => target),
  );
  return {
    graph,
    spot,
    blocking:
      root?.blockedOn === undefined
        ? mechanisms.flatMap((item) => (item.kind === "waiting" ? item.sites : []))
        : [root.blockedOn].filter(({ call }) => affected.has(call.to)),
    name,
    service,
    workers: service.concurrency === "processor-sharing" ? 1 : service.concurrency,
    sites,
    inbound: sites.filter(({ call }) => call.to === name),
    outbound: sites.filter(
      ({ from, call }) => from === name && affected.has(call.to) && (root?.blockedOn?.call.to ?? call.to) === call.to,
    ),
    latency,
    callerTimeout: computeCallerTimeout(graph, name),
  };
}

/** Picks the kinds of fix that can affect the place where requests fail. */
function pickGenerators({ spot: { kind }, root, mechanisms }: Diagnosis): ((context: FixContext) => Family[])[] {
  if (kind === "backlog" || kind === "fault-free" || root?.symptom === "full") return [listCapacityFixes];
  if (kind === "bad-instance") return [listBalancingFixes, listReplicaFixes];
  if (mechanisms[0]?.kind === "health-check") return [];
  if (root?.symptom === "down") return [listReplicaFixes];
  if (root?.symptom === "breaker" && kind === "slow-recovery") return [];
  return [listLoadLimitFixes, listIsolationFixes, listBulkheadFixes, listQueueingFixes, listCapacityFixes];
}

/** Lists the fixes that could apply to a weak spot. Their values are based on normal-day latencies. */
export function listCandidates(graph: ServiceGraph, diagnosis: Diagnosis, normal: SteadyResult): Family[] {
  const { spot, mechanisms, worst, root, triggers } = diagnosis;
  const context = buildFixContext(graph, diagnosis, normal, spot.service);
  const generators = pickGenerators(diagnosis);
  const targeted = [
    throttleJob(graph, spot),
    ...mechanisms.flatMap((mechanism) => listTargetedFixes(graph, mechanism, normal.latency)),
  ];
  // A caller with few workers holds the backlog for the saturated service, so its queue is the one to shorten.
  const backlog = worst.isSlowToRecover && root !== undefined ? findUpstreamBacklog(worst, root) : undefined;
  const upstream =
    backlog === undefined ? [] : listQueueingFixes(buildFixContext(graph, diagnosis, normal, backlog.name));
  // The call that started an outage may not be one that's blocked afterward, or even in the same service.
  const triggerTimeouts = [triggers, triggers.slice(0, 1)].map((outbound) =>
    listTimeoutFixes({ ...context, outbound }),
  );
  const families = [
    ...targeted,
    ...generators.flatMap((generate) => generate(context)),
    ...upstream,
    ...triggerTimeouts,
  ]
    .map((family) => family.filter(({ edits }) => edits.length > 0))
    .filter((family) => family.length > 0);
  const getKey = (family: Family): string => String(family[0]!.edits.map((edit) => JSON.stringify(edit)).toSorted());
  return [...groupBy(families, getKey).values()].map(([first]) => first!);
}

function listBalancingFixes({ graph, inbound }: FixContext): Family[] {
  const greedy = inbound.filter(({ call }) => ["least-requests", "choices"].includes(call.balance?.kind ?? ""));
  const roundRobin = [
    "Use round-robin balancing",
    "Slow instances get their full share. Outlier detection is better, but isn't simulated.",
  ] as const;
  return [
    [createCallFix(greedy, ["balance", "round-robin"], roundRobin, fixChapters.balancing)],
    [retryOnce(graph, inbound, fixChapters.retry)],
  ];
}

function listLoadLimitFixes({ sites, name, inbound, outbound }: FixContext): Family[] {
  const upstream = findUpstream(sites, [name]);
  const related = sites.filter((site) => upstream.has(site.call.to) || outbound.includes(site));
  const retried = related.filter(
    ({ call: { retry } }) => (retry?.attempts ?? 1) > 1 && (retry?.budget?.share ?? 1) > 0.2,
  );
  const hedged = related.filter(({ call: { hedge } }) => hedge !== undefined && (hedge.limit ?? 1) > 0.1);
  const cached = inbound.filter(({ call: { cache } }) => cache !== undefined && cache.singleFlight !== true);
  const budget = ["Add a 10% retry budget", "Some transient errors reach users."] as const;
  const cap = ["Hedge at most 5% of requests", "Some slow requests aren't hedged."] as const;
  const coalesce = ["Coalesce cache misses for the same key", "One slow call delays everyone waiting on it."] as const;
  return [
    [{ ...createCallFix(retried, ["retry.budget", "10%"], budget, fixChapters.retryBudget), removes: "amplification" }],
    [{ ...createCallFix(hedged, ["hedge.limit", "5%"], cap, fixChapters.hedging), removes: "amplification" }],
    [{ ...createCallFix(cached, ["cache.singleFlight", true], coalesce, fixChapters.singleFlight), effort: "code" }],
  ];
}

function listTimeoutFixes({ outbound, latency, callerTimeout }: FixContext): Family {
  return [5, 2].map((multiple): Candidate => {
    const chooseTimeout = ({ call }: CallSite): number => {
      const { p99 } = latency[call.to]!;
      return roundUp(Math.max(50_000, 2 * p99, Math.min(multiple * p99, callerTimeout / 2)));
    };
    const long = outbound.filter((site) => chooseTimeout(site) < (site.call.timeout ?? Infinity) / 1.5);
    const parts = long.map((site) => `${listCalls([site])} after ${durationText(chooseTimeout(site))}`);
    return {
      title: `Time out ${[...new Set(parts)].join(", ")}`,
      tradeoff: "The slowest responses become errors.",
      chapter: fixChapters.timeout,
      effort: "config",
      edits: long.map((site) => [`${site.path}.timeout`, durationText(chooseTimeout(site))]),
      scope: long.map(({ path }) => path),
      removes: "waiting",
    };
  });
}

function listIsolationFixes(context: FixContext): Family[] {
  const { graph, inbound, outbound, workers } = context;
  const breaker = { failureShare: "50%", minimum: 20, window: "10 s", openFor: "5 s" };
  const breakerText = ["Add a circuit breaker", "While it's open, all of these calls fail."] as const;
  const breakers = [outbound, inbound].map((sites) => {
    const unguarded = sites.filter(({ from, call }) => Object.hasOwn(graph.services, from) && !call.breaker);
    return createCallFix(unguarded, ["breaker", breaker], breakerText, fixChapters.breaker);
  });
  const unpooled = outbound.filter(({ call }) => call.pool === undefined);
  const sizes = [2, 4].map((divisor) => Math.floor(workers / divisor)).filter((size) => size > 0);
  const bulkheads = sizes.map((size) => {
    const text = [`Limit concurrent calls to ${size} per instance`, "Calls over the limit fail immediately."] as const;
    return createCallFix(unpooled, ["pool", { size, wait: "0 s" }], text, fixChapters.bulkhead);
  });
  return [listTimeoutFixes(context), breakers, bulkheads];
}

/** Splitting the existing workers rejects calls on a busy day if there are few, so this bulkhead adds workers. */
function listBulkheadFixes({ name, service: { concurrency }, blocking }: FixContext): Family[] {
  const sites = blocking.filter(({ call }) => call.pool === undefined);
  if (concurrency === "processor-sharing" || sites.length === 0) return [];
  const countWorkers = (size: number): number => concurrency + size * sites.length;
  const proposeBulkhead = (size: number): Candidate => {
    const text = [
      `Add a bulkhead with ${size} extra workers per instance`,
      "Calls over the limit fail immediately. The model assumes that each instance has CPU and memory for more workers.",
    ] as const;
    const { edits, scope, ...pool } = createCallFix(sites, ["pool", { size, wait: "0 s" }], text, fixChapters.bulkhead);
    const grow: Edit = [`services.${name}.concurrency`, countWorkers(size)];
    return { ...pool, effort: "code", edits: [...edits, grow], scope: [...scope, name] };
  };
  return [[concurrency, 2 * concurrency].filter((size) => countWorkers(size) <= 1_000_000).map(proposeBulkhead)];
}

function listQueueingFixes({ graph, name, service, workers, inbound, latency, callerTimeout }: FixContext): Family[] {
  const path = `services.${name}`;
  const scope = [name];
  // The queue should drain well before callers time out.
  // A database tries the stricter limit first, so that one limit covers all of its weak spots.
  const isDb = isDatabase(graph, name);
  const bounds = (isDb ? [5, 2] : [2, 5]).map((divisor) => (workers * callerTimeout) / divisor / latency[name]!.mean);
  const shorter = bounds.map((bound) => Math.max(1, Math.min(1_000_000, Number(bound.toPrecision(1)))));
  if (service.concurrency === "processor-sharing") return [listConcurrencyLimitFixes(name, service, shorter)];
  const queues = [...new Set(shorter)]
    .filter((bound) => bound < (service.queue?.bound ?? 1e8))
    .map((bound): Candidate => ({
      title: `Limit the ${name} queue to ${bound} per instance`,
      tradeoff: `Bursts are rejected sooner.${isDb ? " Set the limit in its connection pooler or proxy." : ""}`,
      chapter: fixChapters.shortQueue,
      effort: "config",
      edits: [[service.queue?.order === undefined ? `${path}.queue` : `${path}.queue.bound`, bound]],
      scope,
      removes: "unbounded-queue",
    }));
  const cancels = inbound
    .filter(({ call }) => call.cancels !== true)
    .map((site): Edit => [`${site.path}.cancels`, true]);
  const dropAbandoned: Candidate = {
    title: `Drop abandoned requests in ${name}`,
    tradeoff: "Callers have to propagate cancellation.",
    chapter: fixChapters.cancellation,
    effort: "code",
    edits: service.dropsExpired === true ? cancels : [[`${path}.dropsExpired`, true], ...cancels],
    scope,
  };
  const isFifo = (service.queue?.order?.kind ?? "fifo") === "fifo";
  const lifo: Candidate = {
    title: `Serve the newest requests first in ${name}`,
    tradeoff: "Few frameworks offer a LIFO queue, and the oldest requests starve under overload.",
    chapter: fixChapters.lifo,
    effort: "redesign",
    edits: isFifo && !isDb ? [[`${path}.queue.order`, "lifo"]] : [],
    scope,
  };
  return [queues, [dropAbandoned], [lifo]];
}

/** A processor-sharing service has no queue, so the equivalent of a short one is a concurrency limit. */
const listConcurrencyLimitFixes = (name: string, { shedding }: Service, limits: readonly number[]): Family =>
  [...new Set(limits)]
    .filter((above) => above < (shedding?.kind === "queue-length" ? shedding.above : Infinity))
    .map((above) => ({
      title: `Limit ${name} to ${above} concurrent requests per instance`,
      tradeoff: "Bursts are rejected sooner.",
      chapter: fixChapters.concurrencyLimit,
      effort: "config",
      edits: [[`services.${name}.shedding`, { kind: "queue-length", above }]],
      scope: [name],
    }));
