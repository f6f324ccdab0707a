import type { Property } from "@fieldbook/engine";
import type { TestSettings, Workload } from "../workload.ts";
import { integer, readAnswer, withSchemaCheck } from "./responses.ts";
import { checkAllNodesRead, collectFinalReads, read } from "./final-reads.ts";

/** @param minDelta The smallest number that a client adds. */
const counter = (name: string, description: string, minDelta: number): Workload => ({
  name,
  description,
  call(_settings, _turn, draws) {
    if (draws.below(2, 0) === 0) return read;
    const delta = minDelta + draws.below(5 - minDelta, 1);
    return { f: "add", input: delta, body: { type: "add", delta } };
  },
  lastCall: () => read,
  complete: ({ f }, reply) =>
    f === "add" ? readAnswer(reply, "add_ok") : readAnswer(reply, "read_ok", "value", integer),
  properties: (settings) => withSchemaCheck(settings, [correctTotal(settings)]),
});

export const gCounter = counter("g-counter", "clients increment a counter, and every node converges to the total", 0);

export const pnCounter = counter(
  "pn-counter",
  "clients increment and decrement a counter, and every node converges to the total",
  -5,
);

/** The maximum number of adds to list for an incorrect total. More wouldn't help the reader. */
const maxListedAdds = 5;

const correctTotal = (settings: TestSettings): Property<unknown> => ({
  id: "right-total",
  description:
    "Ten seconds after the last fault, every node has the sum of all acknowledged adds. Unacknowledged adds may or may not count.",
  judge({ history }) {
    const adds = history.filter(({ f }) => f === "add");
    const acknowledgedSum = sum(adds.filter(({ outcome }) => outcome === "ok").map(({ input }) => Number(input)));
    const open = adds.filter(({ outcome }) => outcome === "open").map(({ input }) => Number(input));
    const possible = computeSubsetSums(open);
    const reads = collectFinalReads(settings, history);
    for (const { node, at, output } of reads) {
      if (possible.has(Number(output) - acknowledgedSum)) continue;
      const range = open.length === 0 ? "" : ` (${describeRange(acknowledgedSum, open)} with the unacknowledged ones)`;
      const message = `${node} has a total of ${Number(output)}, but the acknowledged adds sum to ${acknowledgedSum}${range}.`;
      const added = history.flatMap(({ f, outcome }, index) => (f === "add" && outcome !== "fail" ? [index] : []));
      const operations = added.length <= maxListedAdds ? [...added, at].toSorted((a, b) => a - b) : [at];
      return { verdict: "violated", message, operations };
    }
    return checkAllNodesRead(settings, reads, `Every node has a total of ${acknowledgedSum}.`);
  },
});

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

const minSum = (numbers: readonly number[]): number => sum(numbers.filter((number) => number < 0));

function describeRange(acknowledgedSum: number, open: readonly number[]): string {
  const min = acknowledgedSum + minSum(open);
  return `${min} to ${acknowledgedSum + sum(open) - minSum(open)}`;
}

/**
 * Returns the sums of all subsets, in O(range × distinct numbers) time.
 *
 * Leaving out a negative number adds its absolute value to the lowest sum, so only positive amounts are ever added.
 */
export function computeSubsetSums(numbers: readonly number[]): ReadonlySet<number> {
  const base = minSum(numbers);
  const multiplicities = new Map<number, number>();
  for (const number of numbers)
    if (number !== 0) multiplicities.set(Math.abs(number), (multiplicities.get(Math.abs(number)) ?? 0) + 1);
  const range = sum(numbers.map(Math.abs));
  const reached = new Uint8Array(range + 1);
  reached[0] = 1;
  for (const [amount, count] of multiplicities) {
    // How many copies of this amount it takes to reach each sum.
    const used = new Int32Array(range + 1);
    for (let total = amount; total <= range; total += 1) {
      if (reached[total] === 1 || reached[total - amount] === 0 || used[total - amount]! >= count) continue;
      reached[total] = 1;
      used[total] = used[total - amount]! + 1;
    }
  }
  return new Set([...reached.keys()].filter((total) => reached[total] === 1).map((total) => base + total));
}
