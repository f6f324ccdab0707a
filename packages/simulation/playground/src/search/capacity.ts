import { formatPercent } from "@fieldbook/kernel/internal";
import { applyEdits } from "../document/edit.ts";
import { formatNumber, rankBy } from "../numbers.ts";
import { listCallSites } from "../topology.ts";
import type { Limiter } from "./limiters.ts";
import { findLimiter } from "./limiters.ts";
import { findAmplification } from "./mechanisms.ts";
import type { Baseline, Bracket } from "./probe.ts";
import { keepsUp, estimateNewLimit, maxLoad, narrow, probe, findSustainableLoad } from "./probe.ts";
import type { Capacity } from "./report.ts";
import type { SteadyResult } from "./steady-run.ts";
import type { Task } from "./task.ts";
import { all, both, parseVersion } from "./task.ts";

interface Saturation {
  /** The highest multiple of today's load that it handles for the length of a fault. */
  readonly load: number;
  readonly capacity: Capacity;
  readonly limiter?: Limiter;
}

/** Finds the saturation point and the bottleneck. */
export function* findCapacity(baseline: Baseline): Task<Saturation> {
  const { version, rate, normal, baselineErrorRate } = baseline;
  const busiest = Math.max(...normal.usage.map(({ utilization }) => utilization));
  const bracket = keepsUp(normal, baselineErrorRate)
    ? yield* narrow(baseline, version, { low: 1, high: Infinity }, Math.max(1.05, 0.82 / busiest), 0.04)
    : yield* narrow(baseline, version, { low: 0, high: 1 }, 0.7, 0.04);
  const { low: load } = bracket;
  const limit = load * rate;
  if (load === 0) {
    const detail = `${formatPercent(normal.errorRate)} of requests fail, and less load doesn't help. Check the call ${normal.worstCall}.`;
    return { load, capacity: { limit, headline: "It fails at any load.", detail } };
  }
  const hasCache = listCallSites(version.graph).some(({ call }) => call.cache !== undefined);
  const today = `Today's load is ${formatNumber(rate)}.${hasCache ? " This assumes warm caches." : ""}`;
  if (load === maxLoad) {
    const headline = `It handles at least ${formatNumber(limit)} requests per second.`;
    return { load, capacity: { limit, headline, detail: `${today} Nothing saturates at ${maxLoad}× that.` } };
  }
  const [sustained, saturated] = yield* both(
    findSustainableLoad(baseline, load),
    probe(baseline, version, bracket.high),
  );
  const tipping =
    sustained < load ? ` It handles ${formatNumber(limit)} briefly, but can tip over even with no faults.` : "";
  const measured = {
    limit: sustained * rate,
    headline: `It saturates at ${formatNumber(sustained * rate)} requests per second.`,
  };
  const limiter = yield* findLimiter(baseline, bracket, saturated);
  if (limiter !== undefined) {
    const detail = `${today}${tipping} ${limiter.explanation} ${limiter.relief} raises the limit to about ${formatNumber(limiter.load * rate)}.`;
    return { load, limiter, capacity: { ...measured, bottleneck: limiter.service, detail } };
  }
  const { bottleneck, detail } = yield* findBottleneck(baseline, bracket, saturated);
  return { load, capacity: { ...measured, bottleneck, detail: `${today}${tipping} ${detail}` } };
}

/** The busiest service may only be waiting for another, so the bottleneck is the one that helps most when doubled. */
function* findBottleneck(
  baseline: Baseline,
  bracket: Bracket,
  { usage, calls }: SteadyResult,
): Task<Pick<Capacity, "bottleneck" | "detail">> {
  const { text, graph } = baseline.version;
  const { low, high } = bracket;
  const ranked = rankBy(usage, ({ utilization, working }) => utilization + working / 2);
  const suspects = ranked.filter(({ utilization }) => utilization >= 0.6 * ranked[0]!.utilization).slice(0, 3);
  const candidates = yield* all(
    suspects.map(function* ({ name }) {
      const { instances, shards = 1 } = graph.services[name]!;
      const edits = [
        [`services.${name}.instances`, Math.min(100_000 - (100_000 % shards), 2 * instances)],
        [`services.${name}.autoscaling`, undefined],
      ] as const;
      const version = parseVersion(applyEdits(text, edits));
      return { name, version, result: yield* probe(baseline, version, 1.3 * high) };
    }),
  );
  const { name, version, result } = rankBy(
    candidates,
    (candidate) =>
      -Math.round(200 * candidate.result.errorRate) -
      Math.max(...candidate.result.usage.map(({ utilization }) => utilization)),
  )[0]!;
  const next = yield* estimateNewLimit(baseline, version, bracket, result);
  if (next <= 1.1 * low) {
    return { detail: `The busiest service is ${ranked[0]!.name}, but doubling one service doesn't raise the limit.` };
  }
  const scaling = graph.services[name]!.autoscaling === undefined ? "" : ", before autoscaling";
  const doubled = `Doubling its capacity raises the limit to about ${formatNumber(next * baseline.rate)}.`;
  const amplified = findAmplification(graph, name, calls).map(({ explanation }) => explanation);
  return { bottleneck: name, detail: [`The bottleneck is ${name}${scaling}.`, ...amplified, doubled].join(" ") };
}
