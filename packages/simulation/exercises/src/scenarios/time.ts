import { drawSample, exponential } from "@fieldbook/kernel";
import type { DrawSeries } from "@fieldbook/kernel";

/** Returns Poisson arrival times in whole ms. */
export function drawArrivals(draws: DrawSeries, perSecond: number, from: number, until: number): number[] {
  if (perSecond === 0) return [];
  const gap = exponential(Math.round(1_000_000 / perSecond));
  const times: number[] = [];
  for (let time = from; ;) {
    time += drawSample(gap, draws, times.length) / 1_000;
    if (time >= until) return times;
    times.push(Math.floor(time));
  }
}

/** Formats ms as seconds, such as "1.5 s". */
export const formatSeconds = (ms: number): string => `${Math.round(ms / 100) / 10} s`;
