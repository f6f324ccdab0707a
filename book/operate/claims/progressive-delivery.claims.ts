import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, violated } from "@fieldbook/lab";
import {
  rollbackAfterMigration,
  canarySample,
  slowLeak,
  wavesAndGate,
} from "../scenarios/progressive-delivery.scenario.ts";
import { wavesScene } from "../scenes/progressive-delivery.scene.ts";

const failuresWithoutGate = {
  value: 3_360,
  formula: "20% × 50/s × (5% × 120 s + 25% × 120 s + 300 s)",
  seeds: 30,
} as const;

const wavesNeedGate = claim({
  id: "waves-that-nobody-watches",
  scene: wavesScene,
  description:
    "If no one watches the waves for nine minutes, a bad release fails thousands of requests. With a gate, the same waves fail about a dozen.",
  experiment: wavesAndGate,
  parameters: { failing: 20, waves: true, gate: false },
  expect: agrees("failed", { ...failuresWithoutGate, within: 100 }),
  label: "Waves without a gate",
  control: {
    label: "Waves with a gate",
    description: "A gate rolls back the release while only the first wave has it.",
    parameters: { failing: 20, waves: true, gate: true },
    expect: differs("failed", { ...failuresWithoutGate, by: 3_000 }),
  },
  figure: { kind: "bars", metrics: ["failed"], runs: 5 },
  knobs: ["waves", "gate", "failing", "noticed"],
  sources: ["sre-workbook-canary", "argo-analysis"],
  leavesOut: "This gate sees each failure instantly. Real gates use metrics that are a minute or two old.",
  breaksWhen: "The error rate is below 2%, so this gate doesn't notice.",
});

const missRate = { value: 43.2, formula: "at most 3 failures out of 200, at 2% each", seeds: 30 } as const;

const smallCanaryMisses = claim({
  id: "two-hundred-requests-show-little",
  description: "A canary that serves 200 requests misses four out of ten releases that double the error rate to 2%.",
  experiment: canarySample,
  parameters: { requests: 200, failing: 2 },
  expect: agrees("passed", { ...missRate, within: 4 }),
  label: "200 requests",
  control: {
    label: "2,000 requests",
    description: "With 2,000 requests, few bad releases get through, and almost no good ones are halted.",
    parameters: { requests: 2_000, failing: 2 },
    expect: differs("passed", { ...missRate, by: 30 }),
  },
  figure: {
    kind: "sweep",
    parameter: "requests",
    values: [100, 200, 500, 1_000, 2_000],
    metrics: ["passed"],
    runs: 30,
  },
  sources: ["sre-workbook-canary"],
  breaksWhen: "The new version is much worse. At a 10% error rate, 200 requests are plenty.",
});

const expectedInstances = {
  value: 841,
  formula: "10, 100, or 1,000, weighted by the chance of no crash so far: 99.2% after one hour, 82.5% after two",
  seeds: 1_000,
} as const;

const shortBakeMissesLeak = claim({
  id: "an-hour-does-not-show-a-leak",
  description:
    "With a one-hour bake time, a memory leak that crashes instances after six hours reaches most of the fleet.",
  experiment: slowLeak,
  parameters: { watched: 1 },
  expect: agrees("reached", { ...expectedInstances, within: 40 }),
  label: "1-hour bake time",
  control: {
    label: "12-hour bake time",
    description: "Instances in the first wave crash before the second wave starts.",
    parameters: { watched: 12 },
    expect: differs("reached", { ...expectedInstances, by: 700 }),
  },
  figure: { kind: "sweep", parameter: "watched", values: [1, 2, 3, 4, 6, 8, 12], metrics: ["reached"], runs: 100 },
  sources: ["sre-workbook-canary"],
  leavesOut: "In practice, the busiest instances crash first, so include some of them in the first wave.",
  breaksWhen: "You monitor memory usage instead of crashes. A steady climb reveals the leak within the hour.",
});

const rollbackCannotReadData = claim({
  id: "going-back-meets-new-data",
  description: "Rolling back takes the service down completely if only the new version can read the data.",
  experiment: rollbackAfterMigration,
  parameters: { data: true, back: true },
  expect: violated("recovers", { seeds: 30, atLeast: 30 }),
  label: "Only the new version can read it",
  control: {
    label: "Both versions can read it",
    description: "The old version can read what the new one wrote, so the service recovers.",
    parameters: { data: false, back: true },
    expect: holds("recovers", { seeds: 30 }),
  },
  figure: {
    kind: "time",
    panel: "Responses",
    run: "successful",
    reference: "requests",
    span: "new version healthy",
    loss: "below",
  },
  sources: ["knight-2013"],
  breaksWhen: "The old version can already read the new format.",
});

export const claims: readonly Claim[] = [wavesNeedGate, smallCanaryMisses, shortBakeMissesLeak, rollbackCannotReadData];
