import { naturalLogarithm } from "@fieldbook/kernel";
import type { Balancing, Work } from "./queue-latency.ts";
import { computeLatencyTail, meanWork, shapes, zQuantile, fitServiceTime } from "./queue-latency.ts";
import type { Level } from "./traffic.ts";

/** The queueing model that best fits a service's latencies at all loads. */
export interface FittedServers {
  readonly work: Work;
  /** The total concurrency. Infinity if no request ever queued. */
  readonly servers: number;
  readonly dealing: Balancing;
  /** The range of concurrency that fits. `most` is Infinity if the data shows no limit. */
  readonly least: number;
  readonly most: number;
}

/** A load level, with the factor by which a slower dependency stretches the service time. */
export interface LoadedLevel extends Level {
  readonly slowness: number;
}

/** Errors smaller than this are ignored, since the model is only an approximation. */
const precision = 0.02;

/** The 95% critical value of chi-squared with one degree of freedom. */
const criticalValue = 3.84;

/** Below this fraction of peak load, latency is almost all service time. */
const lowLoadFraction = 0.7;

interface Candidate {
  readonly servers: number;
  readonly balancing: Balancing;
  readonly work: Work;
  readonly squares: number;
}

const pickBetterFit = (a: Candidate, b: Candidate): Candidate => (b.squares < a.squares ? b : a);

const scaleWork = (work: Work, { slowness }: LoadedLevel): Work => ({ ...work, median: work.median * slowness });

/** Fits the service time to the lower-load levels for a given concurrency, then scores the fit on all levels. */
function fitCandidate(levels: readonly LoadedLevel[], start: Work, servers: number, balancing: Balancing): Candidate {
  const half = levels.slice(0, Math.max(1, Math.ceil(levels.length / 2)));
  // With long queues, latency is very sensitive to service time, and the iteration below would oscillate.
  const lowLoad = half.filter(({ rate }) => rate <= lowLoadFraction * levels.at(-1)!.rate);
  const lowLoadLevels = lowLoad.length === 0 ? half : lowLoad;
  const zAtQuantile = (quantile: number): number => zQuantile(start.shape, quantile);
  let work = start;
  for (let round = 0; round < 6; round += 1) {
    // Shift each point by its residual against the latency that includes queueing.
    const points = lowLoadLevels.flatMap((level) => {
      const tail = computeLatencyTail(scaleWork(work, level), servers, level.rate * level.attempts, balancing);
      return level.points.map(({ time, share: quantile }) => {
        const unqueuedZ = naturalLogarithm(time / (work.median * level.slowness)) / work.sigma;
        const z = unqueuedZ + Math.max(-1, Math.min(1, zAtQuantile(quantile) - zAtQuantile(1 - tail(time))));
        return { time: time / level.slowness, share: quantile, z };
      });
    });
    work = fitServiceTime(points, start.shape) ?? work;
  }
  let squares = 0;
  for (const level of levels) {
    const tail = computeLatencyTail(scaleWork(work, level), servers, level.rate * level.attempts, balancing);
    for (const { time, share: quantile } of level.points) {
      squares += (work.sigma * (zAtQuantile(quantile) - zAtQuantile(1 - tail(time)))) ** 2 + precision ** 2;
    }
  }
  return { servers, balancing, work, squares };
}

/** Yields candidate concurrencies in multiples of `step`, from below the peak load to ten times it. */
function* generateServerCounts(load: number, step: number): Generator<number> {
  let servers = Math.max(step, Math.floor((0.7 * load) / step) * step);
  for (
    ;
    servers <= Math.max(10 * load, 4 * step);
    servers += Math.max(step, Math.round((0.02 * servers) / step) * step)
  ) {
    yield servers;
  }
  yield Infinity;
}

/**
 * Estimates a service's concurrency and service time from how its latency grows with load.
 *
 * @param levels Sorted by load, lowest first.
 * @param step The instance count. All instances have the same concurrency.
 * @param knownServers The total concurrency, if the user supplied it.
 * @returns Undefined if there's too little data on the latency distribution.
 */
export function fitServers(
  levels: readonly LoadedLevel[],
  step: number,
  knownServers?: number,
): FittedServers | undefined {
  const starts = shapes.flatMap((shape) => fitServiceTime(levels[0]?.points ?? [], shape) ?? []);
  const [start] = starts;
  if (start === undefined) return undefined;
  const load = Math.max(
    ...levels.map((level) => (level.rate * level.attempts * meanWork(start) * level.slowness) / 1_000_000),
  );
  const serverOptions = knownServers === undefined ? [...generateServerCounts(load, step)] : [knownServers];
  const balances = step === 1 ? (["least-requests"] as const) : (["least-requests", "round-robin", "random"] as const);
  const candidates = balances.flatMap((balance) =>
    serverOptions.flatMap((servers) =>
      starts.map((work) => fitCandidate(levels, work, servers, { instances: step, balance })),
    ),
  );
  const closest = candidates.reduce(pickBetterFit);
  const fitting = candidates.filter(
    ({ squares, work: { shape } }) =>
      shape === closest.work.shape && levels.length * naturalLogarithm(squares / closest.squares) <= criticalValue,
  );
  // Prefer the simplest model, a shared queue, and only use per-instance queues if it doesn't fit.
  const balance = balances.find((candidate) => fitting.some(({ balancing }) => balancing.balance === candidate))!;
  const chosen = fitting.filter(({ balancing }) => balancing.balance === balance);
  const { work, servers, balancing } = chosen.reduce(pickBetterFit);
  const counts = chosen.map((candidate) => candidate.servers);
  return { work, servers, dealing: balancing, least: Math.min(...counts), most: Math.max(...counts) };
}
