import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs } from "@fieldbook/lab";
import { crossRegionLag, lostZone, untestedBackups } from "../scenarios/regions-and-recovery.scenario.ts";
import { lostZoneScene } from "../scenes/regions-and-recovery.scene.ts";

const noSuccesses = { value: 0, formula: "every response is late", seeds: 30 } as const;

const zoneLossOverloads = claim({
  id: "a-sixth-too-little-fails-everyone",
  scene: lostZoneScene,
  description:
    "When a three-zone service at 80% utilization loses a zone, it's one-sixth short of capacity, and every request fails.",
  experiment: lostZone,
  parameters: { busy: 80 },
  expect: agrees("answered", { ...noSuccesses, within: 0.1 }),
  label: "80% utilization",
  control: {
    label: "60% utilization",
    description: "Two zones can carry the load of three, and no one notices the failure.",
    parameters: { busy: 60 },
    expect: differs("answered", { ...noSuccesses, by: 95 }),
  },
  figure: {
    kind: "sweep",
    parameter: "busy",
    values: [40, 50, 60, 65, 70, 75, 80, 90],
    metrics: ["answered"],
    runs: 2,
  },
  sources: ["weiss-2019"],
  breaksWhen:
    "The queue is short enough that everything in it is served in time. Then five out of six requests succeed.",
});

const peakBacklog = {
  value: 90_000,
  formula: "writes above 10/s from 8:00 to 17:00",
  seeds: 30,
} as const;

const replicaFallsBehind = claim({
  id: "a-copy-that-keeps-up-is-hours-behind",
  description: "A replica that's 25% faster than the average write rate is two and a half hours behind by evening.",
  experiment: crossRegionLag,
  parameters: { applies: 10 },
  expect: agrees("missing", { ...peakBacklog, within: 1 }),
  label: "Sized for the average",
  control: {
    label: "Sized for the peak",
    description: "The replica keeps up at peak, so it's missing only the writes in flight.",
    parameters: { applies: 14 },
    expect: differs("missing", { ...peakBacklog, by: 80_000 }),
  },
  figure: { kind: "sweep", parameter: "applies", values: [9, 10, 11, 12, 13, 14, 16], metrics: ["behind"], runs: 30 },
  sources: ["github-2018"],
  leavesOut:
    "Replicas that receive the log faster than they apply it, as in PostgreSQL streaming replication. Anything they've received is safe.",
  breaksWhen:
    "The database waits for the replica before acknowledging a write. Then nothing is lost, but every write is slower.",
});

const untestedLossRate = {
  value: 82.4,
  formula: "1 − 2 (e^(−3/2) − e^(−4/2))",
  seeds: 60,
} as const;

const untestedBackupsFail = claim({
  id: "an-untried-backup-is-not-there",
  description:
    "If backups silently break once every two years, four out of five companies that never test a restore have no usable backup in the fourth year.",
  experiment: untestedBackups,
  parameters: { restores: 0, breaks: 2 },
  expect: agrees("missing", { ...untestedLossRate, within: 1 }),
  label: "Never tested",
  control: {
    label: "Tested every quarter",
    description: "A broken backup is found and fixed within three months.",
    parameters: { restores: 4, breaks: 2 },
    expect: differs("missing", { ...untestedLossRate, by: 70 }),
  },
  figure: { kind: "sweep", parameter: "breaks", values: [1, 2, 3, 4, 5, 7, 10], metrics: ["missing"], runs: 10 },
  sources: ["gitlab-2017"],
  leavesOut: "How often your backups break. Two years is an assumption, not a measurement.",
  breaksWhen: "An engineer is alerted when a backup breaks, and that alert is tested too.",
});

export const claims: readonly Claim[] = [zoneLossOverloads, replicaFallsBehind, untestedBackupsFail];
