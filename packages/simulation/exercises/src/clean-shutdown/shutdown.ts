import type { KeyedRandom } from "@fieldbook/kernel";
import { drawArrivals } from "../scenarios/time.ts";

interface StoppingServer {
  /** The time since SIGTERM, in ms. */
  readonly elapsed: number;
  /** The number of requests that are still running. */
  readonly inFlight: number;
  /** The number of log records that aren't on disk yet. */
  readonly unflushed: number;
  failReadiness(): void;
  closePort(): void;
  /** Starts writing the log records that exist now. It takes 1 s. */
  flush(): void;
  exit(): void;
}

export interface CleanShutdownCode {
  shutdown(state: Record<string, unknown>, server: StoppingServer): void;
}

/** Times are in ms since SIGTERM. */
export interface Deployment {
  /** How long the load balancer takes to notice failing readiness checks. */
  readonly lag: number;
  readonly perSecond: number;
  /** One extra request. With infinite work, it hangs. */
  readonly slow?: { readonly at: number; readonly work: number };
}

/** A call by the reader's code. */
interface Action {
  readonly at: number;
  readonly location: Error;
}

export interface ShutdownRun {
  readonly actions: Partial<Record<"failReadiness" | "closePort" | "exit", Action>>;
  readonly flushes: readonly number[];
  /** When the load balancer stopped sending, the port closed, and the process ended. */
  readonly removedAt: number;
  readonly closedAt: number;
  readonly endedAt: number;
  readonly accepted: readonly { readonly at: number; readonly end: number }[];
  readonly refused: readonly { readonly at: number }[];
  readonly lostRecords: number;
}

export const startAt = -1_000;
export const maxLag = 5_000;
export const flushTime = 1_000;
export const killAt = 30_000;
const tick = 100;

export function runShutdown(
  code: CleanShutdownCode,
  { lag, perSecond, slow }: Deployment,
  random: KeyedRandom,
): ShutdownRun {
  const requests = drawArrivals(random.series(1, 0), perSecond, startAt, killAt + maxLag)
    .map((at, index) => ({ at, end: at + 50 + random.below(200, 2, index) }))
    .concat(slow === undefined ? [] : [{ at: slow.at, end: slow.at + slow.work }])
    .toSorted((a, b) => a.at - b.at);
  const state = {};
  const actions: ShutdownRun["actions"] = {};
  const flushes: number[] = [];
  let now = 0;
  const record = (name: keyof typeof actions) => (): void =>
    void (actions[name] ??= { at: now, location: new Error("called here") });
  const methods = {
    failReadiness: record("failReadiness"),
    closePort: record("closePort"),
    exit: record("exit"),
    flush: (): void => void (flushes.at(-1) === now || flushes.push(now)),
  };
  const observe = (): ShutdownRun => {
    const closedAt = actions.closePort?.at ?? now;
    // A closed port fails the readiness checks too.
    const removedAt = Math.min(actions.failReadiness?.at ?? Infinity, closedAt) + lag;
    const sent = requests.filter(({ at }) => at < removedAt);
    const accepted = sent.filter(({ at }) => at <= closedAt);
    const flushedUntil = flushes.findLast((at) => at + flushTime <= now) ?? -Infinity;
    const lostRecords = accepted.filter(({ end }) => end > flushedUntil && end <= now).length;
    return {
      actions,
      flushes,
      removedAt,
      closedAt,
      endedAt: now,
      accepted,
      refused: sent.slice(accepted.length),
      lostRecords,
    };
  };
  for (; now < killAt; now += tick) {
    const { accepted, lostRecords, endedAt } = observe();
    const inFlight = accepted.filter(({ end }) => end > endedAt).length;
    code.shutdown(state, { elapsed: now, inFlight, unflushed: lostRecords, ...methods });
    if (actions.exit !== undefined) break;
  }
  return observe();
}
