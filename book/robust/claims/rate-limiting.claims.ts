import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs } from "@fieldbook/lab";
import { costlyRejections, hungLimiter, localLimits, windowBoundary } from "../scenarios/rate-limiting.scenario.ts";
import { fixedWindowScene } from "../scenes/rate-limiting.scene.ts";

const twoWindows = { value: 1_200, formula: "2 windows × 600 requests", seeds: 30 } as const;

const fixedWindowBurst = claim({
  id: "fixed-windows-admit-double-bursts",
  scene: fixedWindowScene,
  description: "A fixed window of 600 requests per minute admits 1,200 in ten seconds when a burst spans the reset.",
  experiment: windowBoundary,
  parameters: { bucket: false },
  expect: agrees("admitted", { ...twoWindows, within: 1 }),
  label: "Fixed window",
  control: {
    label: "Token bucket",
    description: "The client gets the 100 tokens in the bucket, plus ten per second, no matter when it starts.",
    parameters: { bucket: true },
    expect: differs("admitted", { ...twoWindows, by: 990 }),
  },
  figure: { kind: "sweep", parameter: "start", values: [45, 50, 51, 53, 55, 57, 59], metrics: ["admitted"], runs: 3 },
  sources: ["stripe-rate-limiters"],
  leavesOut: "Sliding windows, which also prevent the double burst.",
  breaksWhen: "The whole burst falls within one window.",
});

const fleetWideRate = { value: 500, formula: "20 servers × 25 per second", seeds: 30 } as const;

const localLimitsGrowWithFleet = claim({
  id: "local-limits-grow-with-the-fleet",
  description: "A limit of 100 per second that was divided among four servers admits 500 once there are 20.",
  experiment: localLimits,
  parameters: { shared: false },
  expect: agrees("admitted", { ...fleetWideRate, within: 1 }),
  label: "A bucket per server",
  control: {
    label: "One shared bucket",
    description: "All servers draw on the same tokens, so the size of the fleet doesn’t matter.",
    parameters: { shared: true },
    expect: differs("admitted", { ...fleetWideRate, by: 395 }),
  },
  figure: { kind: "sweep", parameter: "servers", values: [1, 4, 8, 12, 20, 30], metrics: ["admitted"], runs: 30 },
  sources: ["sre-book-overload"],
  leavesOut: "The round trip to the shared bucket.",
  breaksWhen: "Each customer is routed to one server, or the servers recompute their share as the fleet changes.",
});

const erlangLoss = {
  value: 81.06,
  formula: "Erlang B for 40 workers and a load of 200/s × 1.05 s",
  seeds: 30,
} as const;

const failOpenStillFails = claim({
  id: "failing-open-slowly-is-an-outage",
  description:
    "A service that fails open after a one-second timeout still fails 81% of requests while its limiter hangs.",
  experiment: hungLimiter,
  parameters: { timeout: 1_000 },
  expect: agrees("failed", { ...erlangLoss, within: 0.5 }),
  label: "Fail open after 1 s",
  control: {
    label: "Fail open after 20 ms",
    description: "Requests take a little longer, and there are enough spare workers to cover it.",
    parameters: { timeout: 20 },
    expect: differs("failed", { ...erlangLoss, by: 80 }),
  },
  figure: {
    kind: "sweep",
    parameter: "timeout",
    values: [20, 100, 200, 400, 700, 1_000],
    metrics: ["failed"],
    runs: 30,
  },
  sources: ["stripe-rate-limiters"],
  leavesOut: "Asynchronous servers, which have no workers to run out of but often limit requests in flight.",
  breaksWhen: "The store refuses connections, so calls fail immediately instead of hanging.",
});

const remainingThroughput = { value: 22.22, formula: "(1,000 ms − 800 × 1 ms) / (10 ms − 1 ms)", seeds: 30 } as const;

const rejectionsCostCapacity = claim({
  id: "rejections-use-up-the-server",
  description:
    "If a rejection costs a tenth of a request, a server at eight times its capacity serves only 22% of that capacity.",
  experiment: costlyRejections,
  parameters: { throttle: false },
  expect: agrees("served", { ...remainingThroughput, within: 0.5 }),
  label: "Only the server rejects",
  control: {
    label: "Clients throttle too",
    description:
      "Clients drop most of the excess themselves, so the server only rejects about one request for each it serves.",
    parameters: { throttle: true },
    expect: differs("served", { ...remainingThroughput, by: 60 }),
  },
  figure: {
    kind: "sweep",
    parameter: "offered",
    values: [50, 100, 200, 400, 600, 800, 1_000],
    metrics: ["served"],
    runs: 30,
  },
  sources: ["sre-book-overload"],
  leavesOut: "A proxy that rejects requests before they reach the server.",
  breaksWhen: "Rejecting a request costs almost nothing compared with serving it.",
});

export const claims: readonly Claim[] = [
  fixedWindowBurst,
  localLimitsGrowWithFleet,
  failOpenStillFails,
  rejectionsCostCapacity,
];
