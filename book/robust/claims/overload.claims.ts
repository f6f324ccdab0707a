import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, violated } from "@fieldbook/lab";
import { choices } from "./overload-choices.claims.ts";
import { cacheLoss, queueBound, retryAmplification } from "../scenarios/retry-amplification.scenario.ts";

const layers = 5;
const attempts = 3;

const retriesMultiply = claim({
  id: "retries-multiply",
  description: "Five layers making three attempts each turn one request into 243 requests to the failing service.",
  experiment: retryAmplification,
  parameters: { layers, attempts, where: "all" },
  expect: agrees("amplification", { value: attempts ** layers, formula: "3⁵", within: 0.001, seeds: 30 }),
  inFigure: "every layer retries",
  label: "Every layer retries",
  control: {
    inFigure: "only the top layer retries",
    label: "Only the top layer retries",
    description: "Three requests instead of 243.",
    parameters: { layers, attempts, where: "first" },
    expect: differs("amplification", { value: attempts ** layers, formula: "3⁵", by: 200, seeds: 30 }),
  },
  figure: { kind: "sweep", parameter: "layers", values: [1, 2, 3, 4, 5], metrics: ["amplification"], runs: 30 },
  sources: ["sre-book-cascading"],
  leavesOut: "This model has no randomness, so every seed gives the same result.",
  breaksWhen: "A layer that runs out of attempts says so, and the layers above it don't retry.",
});

const boundBelowTimeout = claim({
  id: "bound-below-patience",
  description: "At 150% load, no work is wasted if the maximum queue wait is half the client timeout.",
  experiment: queueBound,
  parameters: { boundMs: 500, deadlineMs: 1_000, load: 150 },
  expect: holds("useful", { seeds: 100 }),
  inFigure: "at most 0.5 s",
  label: "Queue of at most 0.5 s",
  control: {
    inFigure: "at most 2 s",
    label: "Queue of at most 2 s",
    description: "Every client times out before it's served, so all the work is wasted and no one gets a response.",
    parameters: { boundMs: 2_000, deadlineMs: 1_000, load: 150 },
    expect: violated("useful", { seeds: 100, atLeast: 100 }),
  },
  figure: { kind: "bars", metrics: ["wasted"] },
  sources: ["sre-book-cascading"],
  breaksWhen:
    "Rejecting a request costs as much as serving it, or service times vary so much that queue length is a poor predictor of wait time.",
});

const lostCache = claim({
  id: "lost-cache-stays-lost",
  description:
    "A database that can handle 30% of requests is enough behind a cache. Once the cache is emptied, the service doesn't recover: the database queue takes 20 s, callers time out after half a second, and no response arrives in time to refill the cache.",
  experiment: cacheLoss,
  parameters: { capacity: 30, waitMs: 20_000 },
  expect: violated("recovers", { seeds: 50, atLeast: 50 }),
  inFigure: "queue of 20 s",
  label: "A long queue",
  control: {
    inFigure: "queue of 0.3 s",
    label: "A short queue",
    description: "Every queued request is served in time, its response gets cached, and the load drops.",
    parameters: { capacity: 30, waitMs: 300 },
    expect: holds("recovers", { seeds: 50 }),
  },
  knobs: ["waitMs", "capacity", "retries", "singleFlight"],
  figure: { kind: "time", panel: "Successful requests", run: "successful", reference: "requests", loss: "below" },
  sources: ["huang-2022", "bronson-2021"],
  breaksWhen:
    "The database can handle all requests without the cache, or the callers' timeout is as long as the queue.",
});

export const claims: readonly Claim[] = [...choices, boundBelowTimeout, retriesMultiply, lostCache];
