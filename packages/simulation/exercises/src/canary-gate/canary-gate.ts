import { defineExercise } from "../scenarios/define-exercise.ts";
import type { Model } from "../scenarios/model.ts";
import { checkGate, severe } from "./check-gate.ts";
import { runRollout } from "./rollout.ts";
import type { CanaryGateCode, Release } from "./rollout.ts";

const rolloutsPerRun = 100;
const quiet = { traffic: 20, errorRate: 0.01 };
const busy = { traffic: 500, errorRate: 0.01 };
const bug = { rate: 0.04, after: 0 };

const model: Model<CanaryGateCode, Release> = {
  leavesOut: "Errors are independent and are the only signal. Rolling back is instant and always safe.",
  testCases: [
    { title: "A clear regression is promoted", scenario: { ...busy, bug } },
    { title: "A bug appears after the canary is promoted", scenario: { ...busy, bug: { ...bug, after: 10 } } },
    { title: "A good release never ships", scenario: busy },
    { title: "A dependency’s outage is blamed on the release", scenario: { ...busy, hasOutage: true } },
    { title: "A few unlucky errors roll back a good release", scenario: quiet },
    { title: "A quiet service is promoted on too few requests", scenario: { ...quiet, bug } },
    {
      title: "A badly broken canary stays up for the whole bake time",
      scenario: { ...quiet, traffic: 100, bug: { ...bug, rate: severe.rate } },
    },
  ],
  cost: { label: "time to decide", unit: "min" },
  reference: {
    decide(_state, canary, baseline, minute) {
      if (canary.errors - baseline.errors > 3 * Math.sqrt(canary.errors + baseline.errors)) return "rollback";
      return minute >= 15 && canary.requests >= 1_000 ? "promote" : "wait";
    },
  },
  generate(random) {
    // The test cases cover the extremes. Repeating those would fail an adequate gate by chance.
    const service = { traffic: 100 + random.below(200, 0, 0), errorRate: 0.008 + 0.004 * random.unit(0, 1) };
    if (random.below(3, 0, 2) === 0) return service;
    return { ...service, bug: { rate: 0.05 + 0.1 * random.unit(0, 3), after: random.below(8, 0, 4) } };
  },
  run(code, release, random) {
    const rollouts = Array.from({ length: rolloutsPerRun }, (_, attempt) => runRollout(code, release, random, attempt));
    return {
      cost: rollouts.reduce((sum, { checks }) => sum + checks.length, 0) / rolloutsPerRun,
      decisions: rollouts.map(({ decision, checks }) => (decision === "promote" ? checks.length : -checks.length)),
      tally: { label: "rollouts ended", times: rollouts.map(({ checks }) => checks.length * 60_000) },
      failure: checkGate(release, rollouts),
    };
  },
};

export const canaryGate = defineExercise(
  {
    id: "canary-gate",
    chapter: "operate/progressive-delivery",
    title: "Promote or roll back",
    minutes: 20,
    question:
      "About 1% of requests normally fail. A bad release fails 5% or more, sometimes only after running for 10 minutes. Write a gate that makes the right call 9 times out of 10, on busy and quiet services, by minute 60. If the canary fails half its requests, roll back within 5 minutes.",
    solved: "Bad releases stop at the canary, and good ones ship despite noise and outages.",
    hints: [
      "Roll back as soon as you have evidence, but promote only after enough minutes and enough requests.",
      "Compare the canary with the baseline, because an outage hits both. Two equally good versions differ by about `Math.sqrt(canary.errors + baseline.errors)` errors by chance.",
      "Roll back when the canary’s extra errors exceed three times that noise. Promote after 15 minutes and 1,000 requests.",
    ],
    explanation:
      "The gate asks whether the gap between canary and baseline is larger than chance. It uses three standard deviations instead of two because it checks every minute. The price is time: a quiet service needs 50 minutes to collect enough requests.",
    uses: [
      {
        name: "canary.requests, canary.errors",
        description: "the new version’s totals since the rollout started. It gets 20 to 500 requests per minute",
      },
      {
        name: "baseline.requests, baseline.errors",
        description:
          "the same for the old version, which gets equal traffic. Both use a dependency that sometimes has an outage",
      },
      { name: "minute", description: "1, 2, 3, and so on, up to 60" },
      { name: "state", description: "an object for anything you want to keep during one rollout" },
      {
        name: "return",
        description: '`"wait"`, `"promote"`, or `"rollback"`. The last two are final. Each test rolls out 100 releases',
      },
    ],
    handlers: ["decide"],
    helpers: {},
  },
  model,
);
