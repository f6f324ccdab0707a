import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs } from "@fieldbook/lab";
import { blackHole, grayFailure } from "../scenarios/gray-failure.scenario.ts";
import { timedOutOrders } from "../scenarios/partial-failure.scenario.ts";
import { brokenServerScene } from "../scenes/partial-failure.scene.ts";

const executedRate = { value: 49.7, formula: "(1 − p) / (2 − p) for p = 1%", seeds: 40 } as const;

const timeoutIsAmbiguous = claim({
  id: "half-of-the-unanswered-was-done",
  description: "When messages are being lost, half of the orders that time out were actually executed.",
  experiment: timedOutOrders,
  parameters: { cause: "loss" },
  expect: agrees("done", { ...executedRate, within: 1 }),
  label: "Messages are lost",
  control: {
    label: "The server crashes",
    description: "Requests that reach a dead server aren’t executed.",
    parameters: { cause: "crash" },
    expect: differs("done", { ...executedRate, by: 45 }),
  },
  figure: { kind: "bars", metrics: ["done"], runs: 40 },
  sources: ["waldo-1994"],
  leavesOut: "Retries.",
  breaksWhen:
    "The timeouts have a different cause. If the server pauses, for example, all of these orders are executed.",
});

/** Expected wait for three consecutive failures: (1 − q³) / (q³ (1 − q)) checks, 10 s apart, for q = 0.1. */
const expectedDetectionTime = { value: 185, formula: "1,110 checks × 10 s", seeds: 1_500 } as const;

const grayFailurePassesChecks = claim({
  id: "a-sick-server-passes-its-checks-for-hours",
  description: "A server that fails one request in ten passes its health checks for three hours.",
  experiment: grayFailure,
  parameters: { watches: "checks" },
  expect: agrees("minutes", { ...expectedDetectionTime, within: 15 }),
  label: "Health checks",
  control: {
    label: "Count user errors",
    description: "Five errors in the last hundred user requests are enough, and that only takes a second or two.",
    parameters: { watches: "errors" },
    expect: differs("minutes", { ...expectedDetectionTime, by: 150 }),
  },
  figure: { kind: "bars", metrics: ["minutes"], runs: 200 },
  knobs: ["watches", "fails", "requests"],
  sources: ["kubernetes-probe", "huang-2017"],
  leavesOut: "Health checks that do less than a real request and therefore never fail at all.",
  breaksWhen: "The server fails every request. Then it’s removed after three checks.",
});

const roundRobinErrorRate = { value: 10, formula: "one server out of ten", seeds: 30 } as const;

const fastErrorsAttractTraffic = claim({
  id: "one-broken-server-fails-two-thirds",
  scene: brokenServerScene,
  description:
    "At 500 requests per second with least-requests balancing, one broken server in ten fails two-thirds of all requests.",
  experiment: blackHole,
  parameters: { balance: "least-requests" },
  expect: differs("failed", { ...roundRobinErrorRate, by: 40 }),
  label: "Least connections",
  control: {
    label: "Round robin",
    description: "The broken server gets a tenth of the requests and fails only those.",
    parameters: { balance: "round-robin" },
    expect: agrees("failed", { ...roundRobinErrorRate, within: 1 }),
  },
  figure: { kind: "bars", metrics: ["failed"], runs: 3 },
  sources: ["sre-book-balancing"],
  leavesOut: "Load balancers that count recent errors, as Google’s do.",
  breaksWhen:
    "An error takes as long as a successful response (try 100 ms), or traffic is so light that the healthy " +
    "servers are usually idle too.",
});

export const claims: readonly Claim[] = [timeoutIsAmbiguous, grayFailurePassesChecks, fastErrorsAttractTraffic];
