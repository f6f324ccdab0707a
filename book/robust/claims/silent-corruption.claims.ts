import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs } from "@fieldbook/lab";
import { replicaRepair } from "../scenarios/replica-repair.scenario.ts";
import { hopChecksums, jobReruns, scrubbing } from "../scenarios/silent-corruption.scenario.ts";
import { replicaRepairScene } from "../scenes/silent-corruption.scene.ts";

const gatewayErrors = { value: 100, formula: "1% of 10,000 records", seeds: 40 } as const;

const hopChecksumsMissTheMiddle = claim({
  id: "hop-checksums-miss-the-middle",
  description: "A checksum on every hop catches damage on the links, but none of the damage between them.",
  experiment: hopChecksums,
  parameters: { endToEnd: false },
  expect: agrees("stored", { ...gatewayErrors, within: 6 }),
  label: "A checksum per hop",
  control: {
    label: "End-to-end checksum",
    description: "The database verifies the device’s own checksum, and catches both kinds.",
    parameters: { endToEnd: true },
    expect: differs("stored", { ...gatewayErrors, by: 95 }),
  },
  figure: { kind: "bars", metrics: ["stored", "caught"], runs: 3 },
  sources: ["saltzer-1984"],
  leavesOut: "Damage on the device, before the first checksum.",
  breaksWhen: "Nothing between the links can change the data.",
});

const upwardFlips = { value: 50, formula: "half of all flips turn a 0 into a 1", seeds: 40 } as const;

const repairSpreadsCorruption = claim({
  id: "repair-spreads-corruption",
  scene: replicaRepairScene,
  description:
    "Last-write-wins repair that breaks ties by value copies half of one replica’s flipped bits to the healthy " +
    "replicas.",
  experiment: replicaRepair,
  parameters: { rule: "newest" },
  expect: agrees("spread", { ...upwardFlips, within: 2 }),
  label: "Newest wins",
  control: {
    label: "Verify checksums",
    description: "Repair ignores values that fail their checksum, and restores every record.",
    parameters: { rule: "checksum" },
    expect: differs("spread", { ...upwardFlips, by: 45 }),
  },
  figure: { kind: "bars", metrics: ["spread"], runs: 5 },
  sources: ["ganesan-2017"],
  leavesOut: "Clients that read the damaged value before the repair.",
  breaksWhen: "The database or its file system verifies a checksum on every read.",
});

const foundTooLate = { value: 84.65, formula: "e^(−30 days / 180 days)", seeds: 40 } as const;

const damageOutlastsBackups = claim({
  id: "damage-outlasts-the-backups",
  description: "In an archive that’s rarely read, most damage is found only after the last good backup has expired.",
  experiment: scrubbing,
  parameters: { scrubEvery: 0 },
  expect: agrees("lost", { ...foundTooLate, within: 1 }),
  label: "Verify on read",
  control: {
    label: "Scrub weekly",
    description: "A weekly scrub finds all damage while good backups still exist.",
    parameters: { scrubEvery: 7 },
    expect: differs("lost", { ...foundTooLate, by: 80 }),
  },
  figure: { kind: "sweep", parameter: "retention", values: [7, 30, 90, 180, 365], metrics: ["lost"], runs: 40 },
  sources: ["ceph-scrubbing"],
  leavesOut: "The time it takes to respond.",
  breaksWhen:
    "The backup job verifies the checksums, which makes it a scrub. Or it never recopies or expires a file that" +
    " looks unchanged.",
});

const overbilled = { value: 48.6, formula: "1 − (1 − 0.95^31) / (31 × 0.05)", seeds: 150 } as const;

const rerunsCountTwice = claim({
  id: "reruns-count-twice",
  description:
    "A nightly job that appends its output and is rerun on 5% of nights makes about half of all monthly " +
    "invoices too high.",
  experiment: jobReruns,
  parameters: { replaces: false },
  expect: agrees("wrong", { ...overbilled, within: 3 }),
  label: "Append the rows",
  control: {
    label: "Replace the day’s rows",
    description: "Each run replaces the day’s rows in one transaction, so every night counts once.",
    parameters: { replaces: true },
    expect: differs("wrong", { ...overbilled, by: 45 }),
  },
  figure: { kind: "sweep", parameter: "crashes", values: [0, 1, 2, 5, 10, 20], metrics: ["wrong"], runs: 10 },
  sources: ["airflow-best-practices"],
  leavesOut: "Manual reruns of a job that succeeded, which duplicate every row.",
  breaksWhen: "The table enforces one row per customer and day.",
});

export const claims: readonly Claim[] = [
  hopChecksumsMissTheMiddle,
  repairSpreadsCorruption,
  damageOutlastsBackups,
  rerunsCountTwice,
];
