// Compares the simulator with stored runs of real servers, or with new runs of the named scenarios. See bench/README.md.
//
// Usage: node bench/src/real-servers/main.ts [SCENARIO...] [--store] [--stretch 4]
//
// New runs need nginx, HAProxy, gunicorn, Redis, and Python's `redis` package. `--store` keeps them, and `--stretch`
// slows time for a busy machine. The request queues, thread pools, load balancing, health checks, and kills are real.
// The work, the in-process cache, the consumers, and the client's retries are ours. The stored runs used nginx 1.22.1,
// HAProxy 2.6.12, and gunicorn 20.1.0 or 27.0.1.
import { parseArgs } from "node:util";
import { Clock } from "./clock.ts";
import { compare, metricNames, summarize } from "./compare.ts";
import { record } from "./record.ts";
import { scenarios, specialCases } from "./scenarios.ts";
import type { RealRun } from "./stored-runs.ts";
import { readRuns, storeRun } from "./stored-runs.ts";

const { values, positionals: names } = parseArgs({
  allowPositionals: true,
  options: { stretch: { type: "string", default: "1" }, store: { type: "boolean", default: false } },
});

const print = (line: string): void => void process.stdout.write(`${line}\n`);
const format = (value: number): string => (value === Infinity ? "never" : String(Number(value.toPrecision(3))));

function reject(message: string): [] {
  process.stderr.write(`${message}\n`);
  process.exitCode = 2;
  return [];
}

async function recordAll(): Promise<RealRun[]> {
  const unknown = names.find((name) => !Object.hasOwn(scenarios, name));
  if (unknown !== undefined)
    return reject(`Unknown scenario "${unknown}". Scenarios: ${Object.keys(scenarios).join(", ")}.`);
  if (!/^[1-9]\d?$/.test(values.stretch)) return reject("--stretch takes an integer from 1 to 99.");
  // Every server starts before any load does.
  const clock = new Clock(Date.now() + 8_000 + 2_500 * names.length, Number(values.stretch));
  const runs = await Promise.all(names.map((name) => record(name, scenarios[name]!, clock)));
  return runs.flatMap((run) => {
    if (run.clientDelay > 0.1)
      return reject(`${run.scenario}: discarded, because the client ran ${run.clientDelay} s late. Raise --stretch.`);
    if (values.store) storeRun(run);
    return [run];
  });
}

const comparisons = compare(names.length === 0 ? readRuns() : await recordAll(), 100);
for (const [scenario, rows] of Map.groupBy(comparisons, (row) => row.scenario)) {
  print(scenario in specialCases ? `${scenario}: not in the summary. ${specialCases[scenario]!}` : scenario);
  for (const { metric, real, low, median, high } of rows) {
    print(
      `  ${metric.padEnd(9)} real ${real.map(format).join(", ").padEnd(22)} simulated ${format(median)} (${format(low)} to ${format(high)})`,
    );
  }
}
for (const metric of metricNames) {
  const { runs, inRange, sameOutcome, measured, medianError, worstError } = summarize(comparisons, metric);
  if (runs === 0) continue;
  const unit = metric === "recovery" ? " s" : "%";
  print(`\n${metric}: ${inRange} of ${runs} real runs are within the 5th to 95th percentile of 100 seeds.`);
  if (measured > 0)
    print(
      `  Median error ${medianError.toFixed(1)}${unit}, worst ${worstError === Infinity ? "an unpredicted collapse" : worstError.toFixed(1) + unit} (${measured} runs).`,
    );
  if (metric === "recovery") print(`  Recovery or collapse was predicted in ${sameOutcome} of ${runs}.`);
}
