import type { ServiceExercise } from "../exercise.ts";
import { validateHandlers, registerCode } from "../with-code.ts";
import { withValidation, judgePolicy } from "./judge-policy.ts";
import { createPolicyExperiment } from "./policy-experiment.ts";
import type { RetryPolicy } from "./shop.ts";

export interface RetryPolicyCode {
  retry: RetryPolicy;
}

/** Return this from a policy to stop retrying. */
export const giveUp = undefined;

/** Limits retries to 10% of requests. */
const handbookPolicy: RetryPolicy = ({ attempt, random, lately }) =>
  attempt > 3 || lately.retries >= 0.1 * lately.requests ? giveUp : random * 100 * 2 ** attempt;

const extractPolicy = (code: object): RetryPolicy =>
  validateHandlers(retryPolicy, code)["retry"] as unknown as RetryPolicy;

export const retryPolicy: ServiceExercise = {
  id: "retry-policy",
  chapter: "robust/metastable-failure",
  title: "One bad second",
  minutes: 25,
  question:
    "A shop can serve 100 requests per second, and customers send 80. The client retries each failed request up to three times. One day the shop stalls for a single second and never recovers. Change the policy so that the shop recovers from incidents. In normal operation, it still has to mask the 2% of requests that fail, even after the client has been running for hours.",
  solved: "The shop recovers from incidents, and retries mask transient errors in normal operation.",
  hints: [
    "While everything is failing, each request is sent four times. That’s 320 requests per second to a shop that can serve 100. Backing off longer doesn’t change that number.",
    "Normally only 2% of requests fail, so a few retries are enough. The policy has to notice when the error rate is much higher. `lately` has the counts for the last ten seconds.",
    "Give up once `lately.retries` reaches 10% of `lately.requests`. Then the shop gets at most 88 requests per second, no matter how many fail.",
  ],
  explanation:
    "This is a retry budget. It costs nothing in normal operation, and during an incident it gives up on most requests early because the shop can’t serve them anyway. The delay has jitter, so requests that failed together don’t all retry together.",
  uses: [
    { name: "attempt", description: "the number of failed attempts so far: 1, 2, 3, …" },
    {
      name: "error",
      description:
        '`"timeout"` after one second with no response, `"rejected"` if the shop’s queue is full, or `"error"`',
    },
    { name: "elapsed", description: "ms since the first attempt. The customer gives up after 5,000 ms" },
    { name: "random", description: "a new random number from 0 to 1 on each call" },
    { name: "lately.requests", description: "the number of new requests in the last ten seconds" },
    { name: "lately.retries", description: "the number of retries in the same window" },
    { name: "lately.failures", description: "the number of failed attempts in the same window" },
    { name: "now", description: "ms since the client started" },
    {
      name: "memory",
      description: "an object for numbers you want to keep between calls. It’s empty when the client starts",
    },
    { name: "giveUp", description: "return this to stop retrying" },
  ],
  handlers: ["retry"],
  helpers: { giveUp },
  judge: (code, options) => judgePolicy(extractPolicy(code), handbookPolicy, options),
  experiment: (code) => registerCode(code, createPolicyExperiment(withValidation(extractPolicy(code)))),
};
