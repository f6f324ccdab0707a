import type { ServiceGraph } from "@fieldbook/load";
import { durationText } from "@fieldbook/load";
import type { Candidate, Family } from "./candidate.ts";
import { createCallFix, retryOnce, roundUp } from "./candidate.ts";
import { fixChapters } from "./chapters.ts";
import type { Mechanism } from "./mechanisms.ts";
import type { WeakSpot } from "./report.ts";
import type { SteadyResult } from "./steady-run.ts";
import { isAsync } from "@fieldbook/load/internal";
import type { Edit } from "../document/edit.ts";
import { findFanOut, isLookup, listCalls } from "../topology.ts";

/** Lists the fixes that only make sense once a mechanism has been measured. Most of them loosen a limit. */
export function listTargetedFixes(
  graph: ServiceGraph,
  mechanism: Mechanism,
  latency: SteadyResult["latency"],
): Family[] {
  const { kind, sites } = mechanism;
  const markRemovesCause = (candidates: readonly Candidate[]): Family =>
    candidates.map((candidate) => ({ ...candidate, removes: kind }));
  if (kind === "breaker") {
    const long = sites.filter(({ call }) => call.breaker!.openFor > 5_000_000);
    const sensitive = sites.filter(({ call }) => call.breaker!.failureShare < 0.5);
    const shorten = ["Keep the circuit breaker open for only 5 s", "A broken service gets more trial calls."] as const;
    const raise = ["Open the circuit breaker only at 50% errors", "It ignores smaller outages."] as const;
    return [
      markRemovesCause([createCallFix(long, ["breaker.openFor", "5 s"], shorten, fixChapters.breaker)]),
      markRemovesCause([createCallFix(sensitive, ["breaker.failureShare", "50%"], raise, fixChapters.breaker)]),
    ];
  }
  if (kind === "pool") {
    const sizes = [2, 4].map((multiple) => Math.min(1_000_000, multiple * sites[0]!.call.pool!.size));
    const grow = (size: number): Candidate => {
      const text = [`Grow the connection pool to ${size}`, "The callee has to accept more connections."] as const;
      return createCallFix(sites, ["pool.size", size], text, fixChapters.pool);
    };
    return [markRemovesCause(sizes.map(grow))];
  }
  if (kind === "hot-key") {
    const uncached = sites.filter((site) => site.call.cache === undefined && !isLookup(site) && !isAsync(site.call));
    const cache = { capacity: 100, timeToLive: "1 s", singleFlight: true };
    const text = ["Cache the hottest keys for 1 s", "It only works for reads that can be 1 s stale."] as const;
    return [
      markRemovesCause([{ ...createCallFix(uncached, ["cache", cache], text, fixChapters.hotKey), effort: "code" }]),
    ];
  }
  if (kind !== "errors") return listStructuralFixes(graph, mechanism).map(markRemovesCause);
  const limit = roundUp(2 * Math.max(0, ...sites.map(({ call }) => latency[call.to]!.p99)));
  const tight = sites.filter(({ call }) => (call.timeout ?? Infinity) < limit);
  const text = [`Raise the timeout to ${durationText(limit)}`, "Callers wait longer during an outage."] as const;
  return [
    markRemovesCause([createCallFix(tight, ["timeout", durationText(limit)], text, fixChapters.timeout)]),
    [retryOnce(graph, sites, fixChapters.retry)],
  ];
}

function listStructuralFixes(
  graph: ServiceGraph,
  { kind, sites, service = sites[0]?.call.to ?? "" }: Mechanism,
): Family[] {
  const change = (
    title: string,
    tradeoff: string,
    chapter: Candidate["chapter"],
    edit: Edit,
    effort: Candidate["effort"] = "config",
  ): Candidate => ({
    title,
    tradeoff,
    chapter,
    effort,
    edits: [edit],
    scope: [service, ...sites.map(({ path }) => path)],
  });
  const path = `services.${service}`;
  if (kind === "cpu-scaling") {
    const tradeoff = "More instances put more load on a dependency that's already slow.";
    return [
      [
        change(`Autoscale ${service} on busy workers instead of CPU`, tradeoff, fixChapters.autoscaling, [
          `${path}.autoscaling.metric`,
          "workers",
        ]),
      ],
    ];
  }
  if (kind === "health-check") {
    const tradeoff = "A brief pause can take a healthy instance out of rotation.";
    return [
      [
        change(`Make ${service} health checks react within 2 s`, tradeoff, fixChapters.healthCheck, [
          `${path}.healthCheck`,
          { unhealthyAfter: "2 s", healthyAfter: "2 s" },
        ]),
      ],
      [retryOnce(graph, sites, fixChapters.retry)],
    ];
  }
  if (kind === "fan-out") {
    const { count } = findFanOut(graph, sites[0]!)!;
    const step = sites[0]!.path.replace(/\.call$/, "");
    const spares = new Set([1, 2].map((multiple) => multiple * Math.ceil(count / graph.services[service]!.instances)));
    const acceptPartial = (needed: number): Candidate =>
      change(
        `Respond after ${needed} of ${count} calls (${listCalls(sites)})`,
        "Results are incomplete, which suits a search but not a balance.",
        fixChapters.fanOut,
        [`${step}.needed`, needed],
        "code",
      );
    return [[...spares].filter((spare) => spare <= count / 2).map((spare) => acceptPartial(count - spare))];
  }
  return kind === "backlog" ? listBacklogFixes(sites) : [];
}

function listBacklogFixes(sites: Mechanism["sites"]): Family[] {
  const queue = sites[0]!.call.async;
  if (typeof queue !== "object") return [];
  const raise = (key: "bound" | "maxInFlight", action: string, tradeoff: string): Family =>
    [2, 4, 16]
      .map((multiple) => multiple * (queue[key] ?? Infinity))
      .filter((limit) => limit <= 1_000_000)
      .map((limit) =>
        createCallFix(
          sites,
          [`async.${key}`, limit],
          [`${action} ${limit} messages at a time`, tradeoff],
          fixChapters.backlog,
        ),
      );
  return [
    raise("maxInFlight", "Process", "More partitions change which messages stay in order."),
    raise("bound", "Store up to", "Messages can be older when they're processed."),
  ];
}

/** Lists lower concurrency limits for the background job behind a weak spot. */
export function throttleJob({ sources }: ServiceGraph, { faults }: WeakSpot): Family {
  const { kind, target } = faults[0]!;
  const arrivals = kind === "job" ? sources[target]!.arrivals : undefined;
  if (arrivals?.kind !== "job") return [];
  const limits = new Set([2, 4, 8, 16].map((divisor) => Math.ceil(arrivals.together / divisor)));
  const start = durationText(arrivals.startsAt);
  return [...limits]
    .filter((limit) => limit < arrivals.together)
    .map((limit) => ({
      title: `Limit the ${target} job's concurrency to ${limit} instead of ${arrivals.together}`,
      tradeoff: "The job takes longer.",
      chapter: fixChapters.job,
      effort: "config",
      edits: [
        [`sources.${target}.arrivals`, `job of ${arrivals.requests} requests with ${limit} at a time from ${start}`],
      ],
      scope: [],
      removes: "job",
    }));
}
