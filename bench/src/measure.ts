import { percentile } from "@fieldbook/kernel/internal";

/** Summary statistics over the repetitions of one measurement. */
export interface Summary {
  readonly median: number;
  readonly min: number;
  readonly max: number;
}

/** One row of the results table. */
export interface Row {
  /** The benchmark's name, as passed to `run.ts`. */
  readonly bench: string;
  /** A short description of the measurement. */
  readonly description: string;
  readonly unit: string;
  readonly ours: Summary;
  /** The peer's result, interleaved with ours. Absent if there's no peer. */
  readonly peer?: { readonly name: string; readonly measured: Summary };
  /** The ratio of our result to the peer's, per repetition. */
  readonly ratio?: Summary;
  /** The target for the ratio if there is one, and otherwise for our median. Absent for informational rows. */
  readonly bar?: { readonly kind: "min" | "max"; readonly value: number };
}

/** @throws RangeError if `values` is empty */
export function summarize(values: readonly number[]): Summary {
  const sorted = values.toSorted((a, b) => a - b);
  const min = sorted[0];
  const max = sorted.at(-1);
  if (min === undefined || max === undefined) throw new RangeError("A summary needs at least one value.");
  return { median: percentile(sorted, 50)!, min, max };
}

/** A repeatable measurement. `repetition` counts from 0 and can be used as a seed. */
export type Measurement = (repetition: number) => number | Promise<number>;

/**
 * Interleaves two measurements and alternates their order, so slow drift on the machine affects both, and
 * each repetition yields one ratio.
 */
export async function compare(
  repetitions: number,
  ours: Measurement,
  peer: Measurement,
): Promise<{ readonly ours: Summary; readonly peer: Summary; readonly ratio: Summary }> {
  const measured: { ours: number; peer: number }[] = [];
  for (let repetition = 0; repetition < repetitions; repetition += 1) {
    const oursFirst = repetition % 2 === 0;
    const first = oursFirst ? await ours(repetition) : await peer(repetition);
    const second = oursFirst ? await peer(repetition) : await ours(repetition);
    measured.push(oursFirst ? { ours: first, peer: second } : { ours: second, peer: first });
  }
  return {
    ours: summarize(measured.map((pair) => pair.ours)),
    peer: summarize(measured.map((pair) => pair.peer)),
    ratio: summarize(measured.map((pair) => pair.ours / pair.peer)),
  };
}

/** Repeats a measurement and summarizes the results. */
export async function repeat(repetitions: number, measurement: Measurement): Promise<Summary> {
  const values: number[] = [];
  for (let repetition = 0; repetition < repetitions; repetition += 1) values.push(await measurement(repetition));
  return summarize(values);
}

/** Returns the result of `work` and its wall time in seconds. */
export async function measureTime<Result>(
  work: () => Result | Promise<Result>,
): Promise<{ readonly seconds: number; readonly result: Result }> {
  const startedAt = performance.now();
  const result = await work();
  return { seconds: (performance.now() - startedAt) / 1_000, result };
}

/** Whether the target is met, or undefined if there's no target. */
export function meetsTarget({ ours, ratio, bar }: Row): boolean | undefined {
  if (bar === undefined) return undefined;
  const { median } = ratio ?? ours;
  return bar.kind === "min" ? median >= bar.value : median <= bar.value;
}

/** Workload size and repetition counts. */
export interface BenchOptions {
  readonly repetitions: number;
  /** Uncounted runs that warm up the JIT. */
  readonly warmUp: number;
  /** All sizes are divided by this. */
  readonly divisor: number;
}

/** Receives a benchmark's progress reports. */
export interface Listener {
  /** Reports the next step. */
  progress(text: string): void;
  /** Reports a skipped measurement and the reason. */
  missing(text: string): void;
}

/** Runs a benchmark and returns its table rows. */
export type Bench = (options: BenchOptions, listener: Listener) => Promise<readonly Row[]>;
