import type { Claim } from "@fieldbook/lab";
import { claim, retryStorm } from "@fieldbook/lab";
import {
  alwaysRecovers,
  goodputOverTime,
  manySeeds,
  neverRecovers,
  seeds,
  baseCase,
} from "./metastable-failure-shared.ts";

/** A complete ten-second stop, the worst possible dip of that length. */
const fullStop = { ...baseCase, dipCapacity: 0 } as const;

const lowLoad = claim({
  id: "low-load-is-stable",
  description: "At 20 requests/s, the same service with the same retries recovers from a complete 10 s stop.",
  experiment: retryStorm,
  parameters: { ...fullStop, offered: 20 },
  expect: alwaysRecovers(manySeeds),
  inFigure: "at 20 requests/s",
  label: "{offered} requests per second",
  control: {
    inFigure: "at 40 requests/s",
    label: "40 requests per second",
    description:
      "Forty requests with four attempts each make 160 attempts/s against a capacity of 100, so it stays down.",
    parameters: { ...fullStop, offered: 40 },
    expect: neverRecovers(manySeeds),
  },
  knobs: ["offered", "retries"],
  figure: goodputOverTime,
  sources: ["bronson-2021", "huang-2022"],
  breaksWhen:
    "Load exceeds capacity / (1 + retries), here 25 requests/s. Then a big enough fault keeps the service down. Just below that threshold, recovery takes longer than the run.",
});

const shortQueue = claim({
  id: "short-queue-recovers",
  description:
    "With a 50-request queue, which drains in 0.5 s, and a 1 s timeout, goodput recovers even though every client retries.",
  experiment: retryStorm,
  parameters: { ...baseCase, queueBound: 50 },
  expect: alwaysRecovers(manySeeds),
  inFigure: "with a queue of 50",
  label: "A queue of 50",
  control: {
    inFigure: "with a queue of 1,000",
    label: "A queue of 1,000",
    description: "A full queue takes 10 s to drain, so clients time out long before they're served.",
    parameters: { ...baseCase, queueBound: 1_000 },
    expect: neverRecovers(manySeeds),
  },
  knobs: ["queueBound", "timeoutMs"],
  figure: goodputOverTime,
  sources: ["sre-book-cascading"],
  leavesOut: "Rejections are free in this model.",
  breaksWhen:
    "A full queue takes longer to drain than the timeout, or rejecting a request costs as much as serving it.",
});

const newestFirst = claim({
  id: "newest-first-recovers",
  description: "With LIFO ordering, goodput recovers despite the same long queue and the same retries.",
  experiment: retryStorm,
  parameters: { ...baseCase, order: "lifo" },
  expect: alwaysRecovers(manySeeds),
  inFigure: "newest first",
  label: "Newest first (LIFO)",
  control: {
    inFigure: "oldest first",
    label: "Oldest first (FIFO)",
    description: "The oldest request is served first, and its client has always timed out already.",
    parameters: { ...baseCase, order: "fifo" },
    expect: neverRecovers(manySeeds),
  },
  knobs: ["order", "queueBound"],
  figure: goodputOverTime,
  sources: ["bronson-2021", "maurer-2015"],
  leavesOut: "On a normal day, LIFO makes some requests wait longer.",
  breaksWhen: "Requests have to be processed in order, or the timeout is so long that no client ever hits it.",
});

const deadlinesAlone = claim({
  id: "deadlines-alone-are-not-enough",
  description:
    "Dropping requests that are past their deadline isn't enough with a FIFO queue: goodput doesn't recover.",
  experiment: retryStorm,
  parameters: { ...baseCase, dropsExpired: true },
  expect: neverRecovers(seeds),
  inFigure: "oldest first",
  label: "Skip expired requests",
  control: {
    inFigure: "newest first",
    label: "Also serve newest first",
    description: "A request is served immediately or not at all, and goodput recovers.",
    parameters: { ...baseCase, dropsExpired: true, order: "lifo" },
    expect: alwaysRecovers(seeds),
  },
  knobs: ["dropsExpired", "order", "queueBound"],
  figure: goodputOverTime,
  sources: ["sre-book-cascading", "maurer-2015"],
  leavesOut: "Checking a deadline is free in this model.",
  breaksWhen:
    "The service also rejects requests it can't finish in time, so it never starts work that will expire partway through.",
});

export const claims: readonly Claim[] = [lowLoad, shortQueue, newestFirst, deadlinesAlone];
