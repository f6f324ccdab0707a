import type { QueueReading, QueueValues } from "@fieldbook/book/stages";
import { drawExponential, keyedRandom } from "@fieldbook/kernel";
import type { AttemptEvent, SceneEvent } from "@fieldbook/lab/internal";

/**
 * A queue whose values can change while it runs. A change never affects what came before it, so running a longer
 * history gives the same past. Times are in ms.
 */

/** The values from each time on, in time order, starting at 0. */
export type History = readonly (QueueValues & { readonly at: number })[];

export interface QueueOptions {
  /** Attempts that end before this aren't reported. */
  readonly from: number;
  readonly until: number;
  readonly seed: number;
  /** The names for `load` and `background`. */
  readonly groups?: readonly [string, string] | undefined;
}

interface Arrival {
  readonly at: number;
  readonly lane: number;
  readonly retry: number;
}

const retryDelay = 100;

/** Returns when `amount` has accumulated, starting at `from`, at a rate per second that follows the history. */
function accumulate(history: History, getRate: (values: QueueValues) => number, from: number, amount: number): number {
  let [time, left] = [from, amount];
  for (let index = history.findLastIndex(({ at }) => at <= from); ; index += 1) {
    const rate = getRate(history[index]!) / 1_000;
    const end = history[index + 1]?.at ?? Infinity;
    if (time + left / rate <= end) return time + left / rate;
    left -= (end - time) * rate;
    time = end;
  }
}

const rates = [({ load }: QueueValues) => load, ({ background = 0 }: QueueValues) => background];
const getWorkerRate = ({ capacity, workers }: QueueValues): number => capacity / workers;

/** Yields new requests and the retries that the caller adds to `retries`, in time order. */
function* listArrivals(history: History, retries: Arrival[], { until, seed }: QueueOptions): Generator<Arrival> {
  const random = keyedRandom(seed);
  const lanes = rates.map((getRate, lane) => {
    const gaps = random.series(1, lane);
    let count = 0;
    return (after: number) => accumulate(history, getRate, after, drawExponential(gaps, count++));
  });
  const next = lanes.map((getNext) => getNext(0));
  for (;;) {
    const at = Math.min(...next, retries[0]?.at ?? Infinity);
    if (at > until) return;
    const lane = next.indexOf(at);
    if (lane >= 0) next[lane] = lanes[lane]!(at);
    yield lane >= 0 ? { at, lane, retry: 0 } : retries.shift()!;
  }
}

/** Runs the queue, and returns its capacity changes and then its attempts. */
export function simulateQueue(history: History, options: QueueOptions): SceneEvent[] {
  const work = keyedRandom(options.seed).series(2, 0);
  const freeAt = Array.from({ length: history[0]!.workers }, () => 0);
  const events = history
    .filter(({ capacity }, index) => capacity !== history[index - 1]?.capacity)
    .map(({ at, capacity }): SceneEvent => ({ kind: "state", of: "capacity", at, value: capacity }));
  const retries: Arrival[] = [];
  const starts: number[] = [];
  let started = 0;
  for (const { at, lane, retry } of listArrivals(history, retries, options)) {
    const values = history.findLast((change) => change.at <= at)!;
    const { queueBound = Infinity, backgroundBound = Infinity, timeoutMs = Infinity } = values;
    while (started < starts.length && starts[started]! <= at) started += 1;
    const earliest = Math.min(...freeAt);
    const bound = lane === 0 ? queueBound : Math.min(queueBound, backgroundBound);
    const isRejected = earliest > at && starts.length - started >= bound;
    const start = isRejected ? at : Math.max(at, earliest);
    let end = at;
    if (!isRejected) {
      end = accumulate(history, getWorkerRate, start, values.isUniform ? 1 : drawExponential(work, starts.length));
      freeAt[freeAt.indexOf(earliest)] = end;
      starts.push(start);
    }
    const outcome = isRejected ? "rejected" : end > at + timeoutMs ? "late" : "ok";
    if (outcome !== "ok" && retry < (values.retries ?? 0)) {
      const next = { at: at + (isRejected ? 0 : timeoutMs) + retryDelay, lane, retry: retry + 1 };
      retries.splice(retries.findLastIndex((other) => other.at <= next.at) + 1, 0, next);
    }
    if (end >= options.from)
      events.push({ kind: "attempt", at, start, end, outcome, retry, group: options.groups?.[lane] });
  }
  return events;
}

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;

/** Measures a period. A reading is NaN if nothing in the period counts toward it. */
export function measureQueue(
  events: readonly SceneEvent[],
  { from, until, groups }: Omit<QueueOptions, "seed">,
  timeoutMs = Infinity,
): Record<QueueReading, number> {
  const attempts = events.filter((event) => event.kind === "attempt");
  const isWithin = (time: number): boolean => time > from && time <= until;
  const known = attempts.filter(({ at, end }) => isWithin(Math.min(end, at + timeoutMs)));
  const getServed = (isCounted: (attempt: AttemptEvent) => boolean): number =>
    mean(known.filter(isCounted).map(({ outcome }) => (outcome === "ok" ? 100 : 0)));
  const started = attempts.filter(({ start = 0, outcome }) => outcome !== "rejected" && isWithin(start));
  return {
    served: getServed(({ group }) => group === groups?.[0]),
    backgroundServed: getServed(({ group }) => group !== groups?.[0]),
    wait: mean(started.map(({ at, start = at }) => start - at)),
  };
}
