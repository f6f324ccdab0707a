import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, violated } from "@fieldbook/lab";
import { claims as site } from "./fleet-site.claims.ts";
import { certificateCliff } from "../scenarios/certificate-cliff.scenario.ts";
import { credentialPartition } from "../scenarios/credential-partition.scenario.ts";
import { reconnectStorm } from "../scenarios/reconnect-storm.scenario.ts";
import { retryJitter } from "../scenarios/retry-jitter.scenario.ts";
import { rolloutWaves } from "../scenarios/rollout-waves.scenario.ts";
import { reconnectScene } from "../scenes/fleet.scene.ts";

/** A scaled-down fleet with the same 200 s best case as a million devices at 5,000 connections per second. */
const smallFleet = { devices: 2_000, connectionsPerSecond: 10 } as const;
const halfHourOutage = { ...smallFleet, outageMinutes: 30, horizonMinutes: 60 } as const;

const reconnectChart = {
  kind: "time",
  panel: "Ready",
  run: "{back} back",
  reference: "{devices} devices",
  span: "{outageMinutes} min down",
  loss: "below",
} as const;

/** A wave of n devices catches a 1% defect with probability 1 − 0.99^n. */
function detectionProbability(wave: number): number {
  let missed = 1;
  for (let device = 0; device < wave; device += 1) missed *= 0.99;
  return (1 - missed) * 100;
}

const leavesOut = "All devices share one front door.";

const shortQueueSpeedsRecovery = claim({
  id: "short-queue-brings-the-fleet-back",
  scene: reconnectScene,
  description:
    "After an outage, 2,000 devices reconnect almost as fast as the cloud can accept them (within 10% plus one timeout) if a full queue drains in half their timeout. If it takes four timeouts, most never reconnect, even though the cloud is healthy.",
  experiment: reconnectStorm,
  parameters: { ...smallFleet, queueSeconds: 5 },
  expect: holds("nearIdeal", { seeds: 30 }),
  inFigure: "5 s queue",
  label: "A {queueSeconds} s queue",
  control: {
    inFigure: "40 s queue",
    label: "A 40 s queue",
    description: "The front door is busy with devices that have already timed out.",
    parameters: { ...smallFleet, queueSeconds: 40 },
    expect: violated("nearIdeal", { seeds: 30, atLeast: 30 }),
  },
  knobs: ["queueSeconds", "policy", "order"],
  figure: reconnectChart,
  sources: ["bronson-2021"],
  leavesOut,
  breaksWhen: "The device timeout is as long as the queue, or the front door drops attempts that have timed out.",
});

const defaultBackoffIsSlow = claim({
  id: "standard-back-off-takes-forty-minutes",
  description:
    "With TR-369's default backoff, 99% of a fleet takes 40 minutes to reconnect after a 30-minute outage, even though the cloud could handle it in 200 s.",
  experiment: reconnectStorm,
  parameters: { ...halfHourOutage, policy: "tr-369", queueSeconds: 40 },
  expect: agrees("secondsTo99", {
    value: 2_420,
    formula: "an independent simulation of the same rules",
    within: 30,
    seeds: 30,
  }),
  inFigure: "TR-369 backoff",
  label: "TR-369 backoff",
  control: {
    inFigure: "full jitter",
    label: "Capped at 5 minutes",
    description: "The delays are just as random, but shorter.",
    parameters: { ...halfHourOutage, policy: "full-jitter", queueSeconds: 5 },
    expect: differs("secondsTo99", { value: 2_420, formula: "with TR-369 backoff", by: 1_900, seeds: 30 }),
  },
  knobs: ["policy", "capSeconds", "outageMinutes"],
  figure: reconnectChart,
  sources: ["tr-369"],
  leavesOut,
  breaksWhen: "The outage is short, so the delays haven't had time to grow.",
});

const jitterSpreads = claim({
  id: "jitter-spreads-a-wave",
  description:
    "With full jitter over 100 s, ten thousand retries arrive at 100 per second. Without jitter, they all arrive in the same second.",
  experiment: retryJitter,
  parameters: { jitter: "full", devices: 10_000, spanSeconds: 100 },
  expect: holds("spread", { seeds: 50 }),
  inFigure: "full jitter",
  label: "Random delays",
  control: {
    inFigure: "no jitter",
    label: "Fixed delay",
    description: "They all wait the same amount of time, so they all retry together.",
    parameters: { jitter: "none", devices: 10_000, spanSeconds: 100 },
    expect: violated("spread", { seeds: 50, atLeast: 50 }),
  },
  figure: { kind: "bars", metrics: ["peak"] },
  sources: ["brooker-2022-backoff"],
  breaksWhen: "Devices fail at different times, so their retries are spread out anyway.",
});

const renewalAtHalfLife = claim({
  id: "half-a-lifetime-of-grace",
  description:
    "If tokens are valid for 60 minutes and are renewed halfway through, no device is disconnected when the issuer is unreachable for 28 minutes.",
  experiment: credentialPartition,
  parameters: { partitionMinutes: 28, renewAt: 50 },
  expect: holds("noImpact", { seeds: 50 }),
  whatever: ["devices"],
  inFigure: "renewed halfway",
  label: "Renew at 50% of the lifetime",
  control: {
    inFigure: "renewed late",
    label: "Renew at 90%",
    description:
      "If tokens are renewed at 90% of their lifetime, the first devices are disconnected after six minutes.",
    parameters: { partitionMinutes: 28, renewAt: 90 },
    expect: violated("noImpact", { seeds: 50, atLeast: 50 }),
  },
  knobs: ["partitionMinutes", "renewAt", "jitter"],
  figure: { kind: "time", panel: "Ready", run: "online", span: "no renewals", loss: "below" },
  sources: ["saltzer-1975"],
  leavesOut: "Devices don't need the issuer for anything else. A revoked token keeps working for just as long.",
  breaksWhen:
    "The issuer is unreachable for more than half a token's lifetime. After a full lifetime, every device is disconnected.",
});

const certificatesExpireTogether = claim({
  id: "certificates-of-one-day",
  description:
    "Certificates issued on the same day expire together. If renewal is broken and isn't attempted until the last day, 100% of the fleet goes offline.",
  experiment: certificateCliff,
  parameters: { issuedWithinDays: 0, leadDays: 0 },
  expect: agrees("peakExpired", { value: 100, formula: "all expire before the fix", within: 0.5, seeds: 30 }),
  inFigure: "issued on one day",
  label: "All issued on the same day",
  control: {
    inFigure: "staggered and renewed early",
    label: "Staggered and renewed early",
    description: "An engineer notices the first failures while almost all certificates are still valid.",
    parameters: { issuedWithinDays: 300, leadDays: 30 },
    expect: differs("peakExpired", { value: 100, formula: "all at once", by: 95, seeds: 30 }),
  },
  knobs: ["issuedWithinDays", "leadDays", "repairDays"],
  figure: { kind: "bars", metrics: ["peakExpired"] },
  sources: ["sre-book-launch"],
  leavesOut: "Renewal is broken from the start.",
  breaksWhen: "Renewal is tested before it's needed.",
});

const firstWaveSize = claim({
  id: "two-hundred-and-ninety-nine-first",
  description:
    "For a 95% chance of catching a bug that affects 1% of devices, the first wave of a rollout needs 299 devices.",
  experiment: rolloutWaves,
  parameters: {
    devices: 299,
    firstWave: 299,
    pace: "at-once",
    waveMinutes: 1,
    detectionMinutes: 0,
    soakMinutes: 0,
    haltAt: 0,
  },
  expect: agrees("caughtInFirst", { value: detectionProbability(299), formula: "1 − 0.99²⁹⁹", within: 4, seeds: 400 }),
  inFigure: "first wave of 299",
  label: "{firstWave} devices first",
  control: {
    inFigure: "first wave of 20",
    label: "20 devices first",
    description: "Four times out of five, none of the 20 fails, and the rollout continues.",
    parameters: { devices: 100, firstWave: 20, waveMinutes: 1, detectionMinutes: 0, soakMinutes: 0, haltAt: 0 },
    expect: differs("caughtInFirst", { value: detectionProbability(299), formula: "1 − 0.99²⁹⁹", by: 60, seeds: 400 }),
  },
  knobs: ["firstWave", "defectPercent", "haltAt"],
  figure: { kind: "bars", metrics: ["caughtInFirst"], runs: 200 },
  sources: ["crowdstrike-2024"],
  breaksWhen: "The bug takes days to appear, or only affects models that aren't in the first wave.",
});

export const claims: readonly Claim[] = [
  ...site,
  shortQueueSpeedsRecovery,
  defaultBackoffIsSlow,
  jitterSpreads,
  renewalAtHalfLife,
  certificatesExpireTogether,
  firstWaveSize,
];
