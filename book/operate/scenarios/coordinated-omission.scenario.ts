import { milliseconds, seconds } from "@fieldbook/kernel";
import { decimal, defineGraphExperiment, flag, integer, timeText } from "@fieldbook/lab";
import type { ServedAttempt } from "@fieldbook/load";
import { recordLoadTest } from "./record-load-test.ts";

const runSeconds = 100;

const getInterval = (rate: number): number => Math.round(seconds(1) / rate);

/** A load generator that waits for each response can't measure the requests it never sent. */
export const coordinatedOmission = defineGraphExperiment({
  id: "coordinated-omission",
  title: "Coordinated omission",
  summary:
    "A service responds in 1 ms but stalls once for several seconds. A load generator is meant to send requests at a steady rate, 100 per second by default. It either sends them on schedule or waits for each response before sending the next request.",
  leavesOut: "There's one connection, one stall, and no randomness, so the stall alone determines the result.",
  parameters: {
    waits: flag(
      "load generator waits for each response",
      false,
      "On: while the service is stalled, nothing is sent and nothing is measured.",
    ),
    stopSeconds: integer("stall duration", { unit: "s", min: 0, max: 20, default: 10 }, "How long the service stalls."),
    rate: integer(
      "request rate",
      { unit: "requests/s", min: 10, max: 500, step: 10, default: 100 },
      "The rate that the load generator is meant to send at.",
    ),
  },
  properties: {
    seen: { description: "The measured p99 reveals the stall: it's at least a tenth of the stall's duration." },
  },
  metrics: {
    p99: { label: "measured p99", unit: "ms", digits: 0 },
    requests: { label: "measured requests", unit: "", digits: 0 },
  },
  graph: ({ waits: isClosedLoop, stopSeconds: stallSeconds, rate }) => ({
    name: "A load generator",
    duration: seconds(runSeconds + 30),
    sources: {
      tester: {
        arrivals: isClosedLoop
          ? { kind: "closed", users: 1, think: { kind: "constant", value: getInterval(rate) - milliseconds(1) } }
          : {
              kind: "trace",
              times: Array.from({ length: runSeconds * rate }, (_, index) => index * getInterval(rate)),
            },
        calls: { to: "service" },
      },
    },
    services: {
      service: {
        instances: 1,
        concurrency: 1,
        steps: [{ kind: "work", time: { kind: "constant", value: milliseconds(1) } }],
      },
    },
    // Model the stall as one very slow request that everything else queues behind.
    incidents:
      stallSeconds === 0
        ? []
        : [
            {
              kind: "slow",
              service: "service",
              factor: stallSeconds * 1_000,
              at: seconds(40),
              until: seconds(40) + getInterval(rate),
              description: "the service stalls",
            },
          ],
  }),
  record(_values, simulate, record) {
    const attempts: ServedAttempt[] = [];
    const run = simulate({ onServed: (attempt) => void attempts.push(attempt) });
    recordLoadTest(record, attempts, run.sources["tester"]!.totals.latency.p99 / 1_000);
    return run;
  },
  findings: ({ stopSeconds: stallSeconds }, run) => {
    const { latency, successes } = run.sources["tester"]!.totals;
    const message = `${successes} requests measured: p99 ${timeText(latency.p99)}, max ${timeText(latency.max)}.`;
    return {
      verdicts: { seen: { verdict: latency.p99 >= seconds(stallSeconds) / 10 ? "holds" : "violated", message } },
      metrics: { p99: latency.p99 / 1_000, requests: successes },
      description: message,
    };
  },
});

/** A tail sampler with a bounded buffer. */
export const traceSampling = defineGraphExperiment({
  id: "trace-sampling",
  title: "Trace sampling",
  summary:
    "Every request produces a trace. A tail sampler buffers each trace for a while before deciding whether to keep it. When the buffer is full, new traces are dropped, including those with errors.",
  leavesOut: "All traces are the same size and finish instantly. Sampling decisions are free.",
  parameters: {
    rate: decimal(
      "trace rate",
      { unit: "/s", min: 1, max: 600, step: 10, default: 150 },
      "Number of traces per second.",
    ),
    room: integer(
      "buffer size",
      { unit: "traces", min: 100, max: 20_000, step: 500, default: 5_000 },
      "Number of traces the sampler can buffer; 50,000 is a common default.",
    ),
    waitSeconds: integer(
      "decision wait",
      { unit: "s", min: 1, max: 60, default: 30 },
      "How long a trace is buffered before the decision; 30 s is a common default.",
    ),
  },
  properties: { complete: { description: "No trace is lost before the decision." } },
  metrics: { lost: { label: "traces lost before the decision", unit: "%", digits: 2 } },
  graph: ({ rate, room: bufferSize, waitSeconds }) => ({
    name: "A tail sampler",
    duration: seconds(waitSeconds * 8),
    warmUp: seconds(waitSeconds * 2),
    sources: { requests: { arrivals: { kind: "poisson", rate }, calls: { to: "sampler" } } },
    services: {
      sampler: {
        instances: 1,
        concurrency: bufferSize,
        queue: { bound: 0 },
        steps: [{ kind: "work", time: { kind: "constant", value: seconds(waitSeconds) } }],
      },
    },
  }),
  findings: (_, run) => {
    const { requests, failures } = run.services["sampler"]!.totals;
    const lost = (failures.rejected / requests) * 100;
    const message = `${lost.toFixed(2)}% of traces are dropped before the sampler decides.`;
    return {
      verdicts: { complete: { verdict: lost === 0 ? "holds" : "violated", message } },
      metrics: { lost },
      description: message,
    };
  },
});
