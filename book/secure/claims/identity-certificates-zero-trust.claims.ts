import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, violated } from "@fieldbook/lab";
import {
  keyRotation,
  offlineDevices,
  compromisedService,
} from "../scenarios/identity-certificates-zero-trust.scenario.ts";
import { leastPrivilege } from "../scenarios/least-privilege.scenario.ts";
import { revocation } from "../scenarios/revocation.scenario.ts";
import { holidayScene, revocationScene } from "../scenes/identity-certificates-zero-trust.scene.ts";

const revokedPermissionKeepsWorking = claim({
  id: "a-revoked-permission-keeps-working",
  description:
    "A server that checks its own copy of the permissions keeps approving a removed user while it’s cut off.",
  experiment: revocation,
  parameters: { check: "copy", cut: 60 },
  expect: violated("revoked", { seeds: 20, atLeast: 20 }),
  label: "Use the copy",
  control: {
    label: "Ask every time",
    description:
      "A server that asks Permissions about every refund approves none of hers, but fails everyone’s while it’s cut off.",
    parameters: { check: "primary", cut: 60 },
    expect: holds("revoked", { seeds: 20 }),
  },
  scene: revocationScene,
  figure: { kind: "bars", metrics: ["late", "failed"], runs: 5 },
  knobs: ["check", "maxAge"],
  sources: ["spicedb-consistency"],
  breaksWhen: "The removal isn’t acknowledged until every server has either applied it or stopped using its copy.",
});

const blipFailures = { value: 25, formula: "5 users × 5 s", seeds: 30 } as const;

const expiringCopySurvivesBlip = claim({
  id: "an-expiring-copy-rides-out-a-short-outage",
  description: "If a server asks Permissions about every refund, a five-second partition fails 25 legitimate refunds.",
  experiment: revocation,
  parameters: { check: "primary", cut: 5 },
  expect: agrees("failed", { ...blipFailures, within: 1 }),
  label: "Ask every time",
  control: {
    label: "A copy that expires",
    description: "A copy that’s good for ten seconds outlasts the partition, so no refund fails.",
    parameters: { check: "expiring", maxAge: 10, cut: 5 },
    expect: differs("failed", { ...blipFailures, by: 24 }),
  },
  figure: { kind: "bars", metrics: ["failed", "late"], runs: 5 },
  knobs: ["check", "maxAge"],
  sources: ["spicedb-consistency"],
  breaksWhen: "The partition lasts much longer than the copy. Then both designs fail nearly the same requests.",
});

const expectedDowntime = { value: 20, formula: "60 min × ∫ 2x(1 − x) dx = 60 min / 3", seeds: 60 } as const;

const oneStepRotation = claim({
  id: "a-key-replaced-in-one-step-is-an-outage",
  description:
    "If you rotate a key in one step over the course of an hour, the failed calls add up to twenty minutes of downtime.",
  experiment: keyRotation,
  parameters: { steps: "one", minutes: 60 },
  expect: agrees("lost", { ...expectedDowntime, within: 1 }),
  label: "In one step",
  control: {
    label: "In three steps",
    description:
      "Every server accepts the new key before any of them uses it, and they all use it before any of them " +
      "retires the old one.",
    parameters: { steps: "three", minutes: 60 },
    expect: differs("lost", { ...expectedDowntime, by: 18 }),
  },
  figure: { kind: "sweep", parameter: "minutes", values: [1, 15, 30, 60, 120, 240], metrics: ["lost"], runs: 10 },
  knobs: ["steps", "minutes", "hops"],
  sources: ["spiffe-bundle"],
  leavesOut: "Retries, which may reach a different server and succeed.",
  breaksWhen: "Every server switches at the same instant, or you can stop the service for a minute.",
});

const expectedLockouts = { value: 840, formula: "1,000 × (42 − 47/3) / (47 × 2/3)", seeds: 60 } as const;

const offlineDevicesLockedOut = claim({
  id: "a-holiday-locks-devices-out",
  description: "After six weeks turned off, 840 out of 1,000 devices with 47-day certificates can’t reconnect.",
  experiment: offlineDevices,
  parameters: { life: 47, off: 42, factory: false },
  expect: agrees("lockedOut", { ...expectedLockouts, within: 6 }),
  label: "One certificate",
  control: {
    label: "A second identity",
    description:
      "Each device has a second, factory-installed identity that lasts ten years and can only be used to request " +
      "a certificate.",
    parameters: { life: 47, off: 42, factory: true },
    expect: differs("lockedOut", { ...expectedLockouts, by: 800 }),
  },
  scene: holidayScene,
  figure: {
    kind: "sweep",
    parameter: "life",
    values: [30, 47, 60, 75, 90, 110, 126, 150, 200],
    metrics: ["lockedOut"],
    runs: 60,
  },
  sources: ["rfc-7030"],
  leavesOut: "Clocks that are wrong after weeks without power, which lock out even more devices.",
  breaksWhen: "Devices are never off for longer than a third of the certificate’s lifetime.",
});

const deployToolExposesAll = claim({
  id: "a-deployment-tool-opens-every-door",
  description:
    "If five out of a hundred services can use a deployment tool, about one compromise in six gives the attacker " +
    "access to everything.",
  experiment: compromisedService,
  parameters: { users: 5 },
  expect: violated("limited", { seeds: 1_000, atLeast: 130 }),
  label: "Five can use the tool",
  control: {
    label: "No service can use the tool",
    description: "If no service can start a deployment, no chain of permissions leads to the tool.",
    parameters: { users: 0 },
    expect: holds("limited", { seeds: 1_000 }),
  },
  figure: { kind: "runs", runs: 200, violated: "the attacker got everywhere", held: "only some services" },
  sources: ["saltzer-1975"],
  leavesOut:
    "A connected system. Without the tool, these services fall into separate groups, so the control holds by design.",
  breaksWhen: "The tool only deploys changes that two people have approved, no matter who asks.",
});

const everySystem = { value: 100, formula: "every system", seeds: 3_000 };

const unusedGrantsWidenReach = claim({
  id: "unused-grants-reach-far",
  description:
    "If services keep only the 20% of their permissions that they use, a stolen identity reaches more than a tenth " +
    "of 100 services, on average, in fewer than 1% of random systems.",
  experiment: leastPrivilege,
  parameters: { least: true },
  expect: differs("uncontained", { ...everySystem, by: 99 }),
  inFigure: "only permissions in use",
  label: "Only permissions in use",
  control: {
    inFigure: "everything ever granted",
    label: "Everything ever granted",
    description: "If each service has access to four others, an attacker can reach almost everything, hop by hop.",
    parameters: { least: false },
    expect: agrees("uncontained", { ...everySystem, within: 0.1 }),
  },
  knobs: ["least", "grants", "usedPercent"],
  figure: {
    kind: "sweep",
    parameter: "usedPercent",
    values: [0, 10, 20, 30, 40, 60, 80, 100],
    metrics: ["reach"],
    runs: 100,
  },
  sources: ["saltzer-1975"],
  leavesOut:
    "A connected system. About 80 random permissions remain, and it takes 99 to connect 100 services, so the attack " +
    "stops because the system is in pieces. A few random systems, 17 of the first 3,000, do exceed a tenth.",
  breaksWhen:
    "The permissions that services actually use are enough to reach everything. Then you need narrower " +
    "permissions, not just fewer.",
});

export const claims: readonly Claim[] = [
  revokedPermissionKeepsWorking,
  expiringCopySurvivesBlip,
  oneStepRotation,
  offlineDevicesLockedOut,
  deployToolExposesAll,
  unusedGrantsWidenReach,
];
