import type { KeyedRandom } from "@fieldbook/kernel";
import { drawArrivals } from "../scenarios/time.ts";
import { validateResult } from "../with-code.ts";

/** The most important comes first. */
export const kinds = ["login", "search", "report"] as const;

export type RequestKind = (typeof kinds)[number];

interface ServerLoad {
  /** The number of requests that are waiting for a worker. */
  readonly queued: number;
  /** The number of busy workers. */
  readonly busy: number;
  readonly workers: number;
  /** The mean time that a worker needs for a request, in ms. */
  readonly workTime: number;
}

export interface LoadSheddingCode {
  admit(
    state: Record<string, unknown>,
    request: { readonly kind: RequestKind; readonly now: number; readonly random: number },
    server: ServerLoad,
  ): boolean;
}

export interface Traffic {
  readonly perSecond: Readonly<Record<RequestKind, number>>;
  readonly workTime: number;
  /** The size of a burst of logins that arrives every three seconds. */
  readonly burst?: number;
}

export interface Job {
  readonly kind: RequestKind;
  readonly at: number;
  readonly start: number;
  readonly end: number;
  /** The length of the queue when it arrived. */
  readonly queued: number;
  readonly outcome: "ok" | "late" | "rejected";
}

export const workers = 20;
/** In ms, like all times here. */
export const timeout = 2_000;
export const duration = 12_000;

/** Runs a pool of workers behind an unbounded FIFO queue. */
export function runServer(
  code: LoadSheddingCode,
  { perSecond, workTime, burst = 0 }: Traffic,
  random: KeyedRandom,
): Job[] {
  const arrivals = kinds.flatMap((kind, index) =>
    drawArrivals(random.series(1, index), perSecond[kind], 0, duration).map((at) => ({ kind, at })),
  );
  for (let at = 1_000; at < duration; at += 3_000)
    for (let index = 0; index < burst; index += 1) arrivals.push({ kind: "login", at: at + index });
  const state = {};
  const freeAt = Array.from({ length: workers }, () => 0);
  const starts: number[] = [];
  let started = 0;
  return arrivals
    .toSorted((a, b) => a.at - b.at)
    .map(({ kind, at }, index): Job => {
      while ((starts[started] ?? Infinity) <= at) started += 1;
      const queued = starts.length - started;
      const busy = freeAt.filter((time) => time > at).length;
      const request = { kind, now: at, random: random.unit(2, index) };
      const result = code.admit(state, request, { queued, busy, workers, workTime });
      if (!validateResult("admit", result, typeof result === "boolean", "true or false"))
        return { kind, at, start: at, end: at, queued, outcome: "rejected" };
      const worker = freeAt.indexOf(Math.min(...freeAt));
      const start = Math.max(at, freeAt[worker]!);
      const end = start + Math.round(workTime * (0.8 + 0.4 * random.unit(3, index)));
      freeAt[worker] = end;
      starts.push(start);
      return { kind, at, start, end, queued, outcome: end - at > timeout ? "late" : "ok" };
    });
}
