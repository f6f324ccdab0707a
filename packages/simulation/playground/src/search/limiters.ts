import { microsecondsPerSecond } from "@fieldbook/kernel";
import type { Edit } from "../document/edit.ts";
import { applyEdits } from "../document/edit.ts";
import { isLookup, listCallSites } from "../topology.ts";
import type { Mechanism } from "./mechanisms.ts";
import type { Baseline, Bracket } from "./probe.ts";
import { explainHotKeys, explainPool, isRoutedByKey } from "./mechanisms.ts";
import { keepsUp, estimateNewLimit, probe } from "./probe.ts";
import type { SteadyResult } from "./steady-run.ts";
import type { Task } from "./task.ts";
import { all, parseVersion } from "./task.ts";

/** A connection pool or a hot key that saturates the graph while the service behind it still has idle workers. */
export interface Limiter extends Mechanism {
  /** The service where requests pile up. */
  readonly service: string;
  /** The change that was tested, such as "Doubling the pool". */
  readonly relief: string;
  /** The limit after that change, as a multiple of today's load. */
  readonly load: number;
}

type Suspect = Omit<Limiter, "load"> & { readonly edit: Edit };

function listSuspects({ version: { graph } }: Baseline, { usage, latency }: SteadyResult): Suspect[] {
  return listCallSites(graph).flatMap((site): Suspect[] => {
    const { path, from, call } = site;
    const { rate, utilization } = usage.find(({ name }) => name === call.to)!;
    if (utilization > 0.7) return [];
    const caller = graph.services[from];
    // By Little's law, this many calls are in progress.
    const inProgress = (rate * latency[call.to]!.mean) / microsecondsPerSecond;
    if (call.pool !== undefined && inProgress > 0.6 * call.pool.size * (caller?.instances ?? 1)) {
      const edit = [`${path}.pool.size`, Math.min(1_000_000, 2 * call.pool.size)] as const;
      const service = caller === undefined ? call.to : from;
      return [{ ...explainPool(site), service, relief: "Doubling the pool", edit }];
    }
    const { maxInFlight = Infinity } = typeof call.async === "object" ? call.async : {};
    if (inProgress > 0.6 * maxInFlight) {
      const explanation = `The queue delivers at most ${maxInFlight} messages at a time to ${call.to}.`;
      const edit = [`${path}.async.maxInFlight`, Math.min(1_000_000, 2 * maxInFlight)] as const;
      return [{ kind: "backlog", sites: [site], explanation, service: call.to, relief: "Doubling that", edit }];
    }
    // An even load would also take away a cache server's hits, so it would prove nothing.
    if (!isRoutedByKey(graph, site) || isLookup(site)) return [];
    const edit: Edit =
      graph.services[call.to]!.shards === undefined
        ? [`${path}.balance`, "random"]
        : [`services.${call.to}.shards`, undefined];
    return [{ ...explainHotKeys(site), service: call.to, relief: "Even load", edit }];
  });
}

/** Finds a limiter, which is confirmed only if relieving it raises the limit by at least 30%. */
export function* findLimiter(baseline: Baseline, bracket: Bracket, saturated: SteadyResult): Task<Limiter | undefined> {
  const tested = yield* all(
    listSuspects(baseline, saturated).map(function* ({ edit, ...suspect }) {
      const version = parseVersion(applyEdits(baseline.version.text, [edit]));
      return { suspect, version, result: yield* probe(baseline, version, 1.3 * bracket.high) };
    }),
  );
  const confirmed = tested.find(({ result }) => keepsUp(result, baseline.baselineErrorRate));
  return (
    confirmed && {
      ...confirmed.suspect,
      load: yield* estimateNewLimit(baseline, confirmed.version, bracket, confirmed.result),
    }
  );
}
