import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, retryStorm } from "@fieldbook/lab";
import { claims as fixes } from "./metastable-failure-fixes.claims.ts";
import {
  alwaysRecovers,
  goodputOverTime,
  manySeeds,
  neverRecovers,
  retries,
  seeds,
  baseCase,
} from "./metastable-failure-shared.ts";
import { retryStormScene } from "../scenes/metastable-failure.scene.ts";

/** When every attempt fails, each request is sent once and then retried the maximum number of times. */
const attemptsPerRequest = 1 + retries;

const dipWithNaiveRetries = claim({
  id: "dip-with-naive-retries",
  scene: retryStormScene,
  description:
    "At 80 requests/s against a capacity of 100, goodput doesn't recover from a 10 s dip to 40 if every failure is retried up to three times. With a 10% retry budget, it does.",
  experiment: retryStorm,
  parameters: baseCase,
  expect: neverRecovers(manySeeds),
  label: "Retry every failure",
  inFigure: "every failure retried",
  control: {
    label: "10% retry budget",
    description: "Retries stop once they exceed 10% of requests, so the queue drains and goodput recovers.",
    inFigure: "with a retry budget",
    parameters: { ...baseCase, policy: "budget", budget: 10 },
    expect: alwaysRecovers(manySeeds),
  },
  figure: {
    kind: "time",
    panel: "Goodput",
    run: "{goodput:0} served",
    reference: "{offered} sent",
    span: "10 bad seconds",
    loss: "below",
  },
  sources: ["bronson-2021", "huang-2022", "sre-book-overload"],
  breaksWhen: "There's capacity for every attempt: offered × (1 + retries) is below capacity.",
});

const zeroGoodput = claim({
  id: "busy-and-useless",
  description: "A minute after the dip, with full capacity restored and the queue full, goodput is 0 requests/s.",
  experiment: retryStorm,
  parameters: baseCase,
  expect: agrees("goodput", {
    value: 0,
    formula: "served after 1,000 / 100 = 10 s in the queue, well past the 1 s timeout",
    within: 0.5,
    seeds,
  }),
  inFigure: "every failure retried",
  label: "Retry every failure",
  control: {
    inFigure: "with a retry budget",
    label: "10% retry budget",
    description: "All 80 requests/s are served in time.",
    parameters: { ...baseCase, policy: "budget", budget: 10 },
    expect: differs("goodput", { value: 0, formula: "the collapsed state", by: 75, seeds }),
  },
  knobs: ["policy", "timeoutMs"],
  figure: { kind: "bars", metrics: ["wastedShare"] },
  sources: ["bronson-2021"],
  breaksWhen: "A full queue drains within the timeout, or the service knows which clients have timed out.",
});

const fourfoldAmplification = claim({
  id: "every-request-four-times",
  description:
    "After the collapse, each of the 80 requests/s reaches the service four times, making 320 attempts/s against a capacity of 100.",
  experiment: retryStorm,
  parameters: baseCase,
  expect: agrees("amplification", { value: attemptsPerRequest, formula: "1 + retries", within: 0.05, seeds }),
  inFigure: "every failure retried",
  label: "Retry every failure",
  control: {
    inFigure: "with a retry budget",
    label: "10% retry budget",
    description: "Once the service recovers, each request takes one attempt.",
    parameters: { ...baseCase, policy: "budget", budget: 10 },
    expect: differs("amplification", { value: attemptsPerRequest, formula: "1 + retries", by: 2, seeds }),
  },
  knobs: ["retries", "policy"],
  figure: {
    kind: "time",
    panel: "Attempts",
    run: "attempts",
    reference: "capacity {capacity}",
    span: "{dipSeconds} bad seconds",
    loss: "above",
  },
  sources: ["sre-book-overload"],
  leavesOut: "Only one layer retries.",
  breaksWhen: "Several layers retry independently. Then the attempts multiply, which is far worse.",
});

const budgetMustFit = claim({
  id: "budget-must-fit-the-headroom",
  description:
    "A 30% retry budget is too large here: 80 requests/s plus 30% is 104 attempts/s against a capacity of 100.",
  experiment: retryStorm,
  parameters: { ...baseCase, policy: "budget", budget: 30 },
  expect: neverRecovers(seeds),
  inFigure: "with a 30% budget",
  label: "30% retry budget",
  control: {
    inFigure: "with a 10% budget",
    label: "10% retry budget",
    description:
      "80 requests/s plus 10% is 88 attempts/s, which is below capacity, so the queue drains and goodput recovers.",
    parameters: { ...baseCase, policy: "budget", budget: 10 },
    expect: alwaysRecovers(seeds),
  },
  knobs: ["budget", "offered", "burst"],
  figure: goodputOverTime,
  sources: ["sre-book-overload"],
  breaksWhen:
    "Offered load × (1 + budget) is below capacity. Here, that means a budget under 25%. Close to that threshold, recovery is slow.",
});

const backoffAlone = claim({
  id: "back-off-alone-does-not-help",
  description:
    "Replacing a fixed delay with exponential backoff and full jitter changes nothing here: each request still arrives four times, and goodput doesn't recover.",
  experiment: retryStorm,
  parameters: { ...baseCase, backoff: "exponential" },
  expect: neverRecovers(seeds),
  inFigure: "without a budget",
  label: "Exponential backoff",
  control: {
    inFigure: "with a retry budget",
    label: "Backoff and a 10% budget",
    description: "Sending fewer retries helps; sending the same number later doesn't.",
    parameters: { ...baseCase, backoff: "exponential", policy: "budget", budget: 10 },
    expect: alwaysRecovers(seeds),
  },
  knobs: ["backoff", "backoffMs", "backoffMaxMs"],
  figure: goodputOverTime,
  sources: ["brooker-2022-backoff"],
  breaksWhen:
    "There are only a few clients, and each waits for a response before sending its next request. Then backoff does reduce the load.",
});

const triggerNotCause = claim({
  id: "trigger-is-not-the-cause",
  description:
    "A five-second dip keeps the service down indefinitely, just like a ten-second one. Without a dip, it runs fine.",
  experiment: retryStorm,
  parameters: { ...baseCase, dipSeconds: 5 },
  expect: neverRecovers(seeds),
  inFigure: "with a 5 s dip",
  label: "Five bad seconds",
  control: {
    inFigure: "without the dip",
    label: "No bad seconds",
    description: "There's nothing wrong with this service at this load until something disturbs it.",
    parameters: { ...baseCase, dipSeconds: 0 },
    expect: alwaysRecovers(seeds),
  },
  knobs: ["dipSeconds", "dipCapacity"],
  figure: {
    kind: "time",
    panel: "Goodput",
    run: "{goodput:0} served",
    reference: "{offered} sent",
    span: "bad for {dipSeconds} s",
    loss: "below",
  },
  sources: ["bronson-2021"],
  breaksWhen: "The dip is so short that the wait never gets close to the timeout. Try 2 s and 1 s.",
});

export const claims: readonly Claim[] = [
  dipWithNaiveRetries,
  zeroGoodput,
  fourfoldAmplification,
  budgetMustFit,
  backoffAlone,
  triggerNotCause,
  ...fixes,
];
