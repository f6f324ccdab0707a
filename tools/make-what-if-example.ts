// Generates a day of sign-in metrics for a fictional company.
// node tools/make-what-if-example.ts            writes the records
// node tools/make-what-if-example.ts --truth    prints the same service's results with 5% more load
import { seconds } from "@fieldbook/kernel";
import type { Retry, Service, ServiceGraph } from "@fieldbook/load";
import { simulateGraph } from "@fieldbook/load";
import { writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { repoPath } from "./shared/paths.mjs";

const file = "editions/beacon-wireless/objectives/radius.csv";
const startTime = Date.UTC(2026, 10, 30);
const minute = seconds(60);
const milliseconds = (time: number): string => (time / 1_000).toFixed(0);

const retry: Retry = {
  attempts: 2,
  backoff: { kind: "full-jitter", base: seconds(0.1), cap: seconds(1) },
};

/** Three instances, each holding a thread while it queries the customer directory. */
const radius: Service = {
  instances: 3,
  concurrency: 4,
  steps: [
    { kind: "work", time: { kind: "log-normal", median: 150_000, p99: 500_000 } },
    { kind: "call", call: { to: "directory" } },
  ],
};

/** @param load A multiple of the recorded load. */
const buildSignInGraph = (minutes: number, load = 1, service = radius, retryPolicy = retry): ServiceGraph => ({
  name: "radius",
  duration: minutes * minute,
  sources: {
    devices: {
      arrivals: { kind: "daily", mean: 11.5 * load, swing: 0.6, period: 1440 * minute, peakAt: 840 * minute },
      calls: { to: "radius", timeout: seconds(2), retry: retryPolicy, balance: { kind: "least-requests" } },
    },
  },
  services: {
    radius: service,
    directory: {
      instances: 1,
      concurrency: 100,
      steps: [{ kind: "work", time: { kind: "log-normal", median: 300_000, p99: 1_200_000 } }],
    },
  },
});

/** Generates reproducible records for the first minutes of the day. */
export function makeWhatIfExample(minutes: number): string {
  const run = simulateGraph(buildSignInGraph(minutes), 27, { slice: minute });
  const users = run.sources["devices"]!.series;
  const service = run.services["radius"]!.series;
  const directory = run.services["directory"]!.series;
  const rows = Array.from({ length: minutes }, (_, index) => {
    const time = new Date(startTime + index * 60_000).toISOString().slice(0, 16).replace("T", " ");
    const latency = [users.latency.p50, users.latency.p90, users.latency.p99].map((series) =>
      milliseconds(series[index]!),
    );
    const calls = [directory.latency.p50, directory.latency.p99].map((series) => milliseconds(series[index]!));
    const requests = users.successes[index]! + users.failures[index]!;
    return [time, requests, users.failures[index], service.requests[index], ...latency, ...calls, 3].join(",");
  });
  return [
    "# Generated for the example: sign-ins at a made-up company, minute by minute.",
    "time,requests,errors,attempts,p50_ms,p90_ms,p99_ms,directory_p50_ms,directory_p99_ms,instances",
    ...rows,
    "",
  ].join("\n");
}

/** Returns the success rate of a day's sign-ins. */
function measureSuccessRate(graph: ServiceGraph): string {
  const { successes, failures } = simulateGraph(graph, 5).sources["devices"]!.totals;
  const failed = Object.values(failures).reduce((sum, count) => sum + count, 0);
  return `${((100 * successes) / (successes + failed)).toFixed(3)}%`;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  if (process.argv[2] === "--truth") {
    const budget = { share: 0.1, burst: 10 };
    console.log(`5% more load: ${measureSuccessRate(buildSignInGraph(1440, 1.05))}`);
    console.log(
      `and a retry budget of 10%: ${measureSuccessRate(buildSignInGraph(1440, 1.05, radius, { ...retry, budget }))}`,
    );
    console.log(
      `and a queue limit of 7: ${measureSuccessRate(buildSignInGraph(1440, 1.05, { ...radius, queue: { bound: 7 } }))}`,
    );
    console.log(
      `and one more instance: ${measureSuccessRate(buildSignInGraph(1440, 1.05, { ...radius, instances: 4 }))}`,
    );
  } else {
    writeFileSync(repoPath(file), makeWhatIfExample(1440));
  }
}
