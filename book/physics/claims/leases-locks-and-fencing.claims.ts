import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, violated } from "@fieldbook/lab";
import { checkedOnce, lateWrites, leaseTerm } from "../scenarios/leases-locks-and-fencing.scenario.ts";
import { lateWriteScene } from "../scenes/leases-locks-and-fencing.scene.ts";

const lockWithoutFencing = claim({
  id: "a-lock-alone-loses-updates",
  description:
    "Workers that use a lock still overwrite each other, because a write can arrive after its lease has expired.",
  experiment: lateWrites,
  parameters: { mistake: "no-fencing" },
  expect: violated("linearizable", { seeds: 300, atLeast: 40 }),
  label: "Lock only",
  control: {
    label: "Storage checks tokens",
    description: "The storage rejects any write whose token is older than one it has already seen.",
    parameters: { mistake: "none" },
    expect: holds("linearizable", { seeds: 300 }),
  },
  scene: lateWriteScene,
  figure: { kind: "runs", runs: 100, violated: "an acknowledged increment was lost", held: "nothing was lost" },
  knobs: ["mistake", "term", "patience"],
  sources: ["etcd-lock"],
  leavesOut:
    "The long quiet periods on a real network. A short run has as many delayed messages as a data center sees in " +
    "weeks.",
  breaksWhen: "The lease is longer than any delay, and nothing is retried (try 480 ms).",
});

const longerLease = claim({
  id: "a-retry-outlives-a-longer-lease",
  description: "Even a lease that’s longer than any delay doesn’t protect the data if workers retry their writes.",
  experiment: lateWrites,
  parameters: { mistake: "no-fencing", term: 1_000, patience: 25 },
  expect: violated("linearizable", { seeds: 300, atLeast: 120 }),
  label: "Long lease with retries",
  control: {
    label: "Storage checks tokens",
    description: "The delayed duplicate carries an old token, so the storage rejects it.",
    parameters: { mistake: "none", term: 1_000, patience: 25 },
    expect: holds("linearizable", { seeds: 300 }),
  },
  figure: { kind: "runs", runs: 100, violated: "an acknowledged increment was lost", held: "nothing was lost" },
  knobs: ["patience", "term", "mistake"],
  sources: [],
  leavesOut:
    "Multiple writes under one token (this storage accepts only one), and retries over the same TCP connection, " +
    "which preserves order.",
  breaksWhen: "Workers only retry once the first attempt must have arrived (try 325 ms).",
});

const staleCheck = claim({
  id: "a-check-at-the-start-is-out-of-date",
  description:
    "A worker that checks, hangs, and then writes can leave a DNS name with no addresses until someone fixes it.",
  experiment: checkedOnce,
  parameters: { fence: false },
  expect: violated("resolves", { seeds: 100, atLeast: 100 }),
  label: "Check once, then write",
  control: {
    label: "Check again on write",
    description: "The storage compares the two lists’ version numbers at write time and rejects the older one.",
    parameters: { fence: true },
    expect: holds("resolves", { seeds: 100 }),
  },
  figure: {
    kind: "time",
    panel: "List that clients see (0 = none)",
    run: "found",
    reference: "newest",
    span: "a worker hangs",
    loss: "below",
  },
  sources: ["aws-2025"],
  leavesOut: "Amazon’s third worker, and its many other DNS names.",
  breaksWhen:
    "The worker wakes up while its list is still retained. Then clients get stale addresses for less than a " +
    "second.",
});

/** (3 × 2 s / 6 s) × (e^(−2 × 6 / (3 × 2)) − e^(−6 / 2)) of 600 pauses. */
const losses = { value: 51.3, formula: "600 pauses × (e^−2 − e^−3)", seeds: 60 } as const;

const shortLease = claim({
  id: "a-short-lease-stops-healthy-workers",
  description: "If a lease is three times the mean pause, a healthy holder loses it about fifty times a month.",
  experiment: leaseTerm,
  parameters: { term: 6 },
  expect: agrees("needless", { ...losses, within: 4 }),
  label: "6 s",
  control: {
    label: "30 s",
    description: "Almost no pause is that long. The cost is a longer wait after a crash.",
    parameters: { term: 30 },
    expect: differs("needless", { ...losses, by: 40 }),
  },
  figure: { kind: "sweep", parameter: "term", values: [4, 6, 8, 10, 15, 20, 30], metrics: ["needless"], runs: 60 },
  knobs: ["term", "pause", "pauses"],
  sources: ["client-go-election"],
  leavesOut: "Your own pauses. These are assumed, not measured.",
  breaksWhen: "The lease is much longer than the pauses. Here, ten times the mean is enough.",
});

export const claims: readonly Claim[] = [lockWithoutFencing, longerLease, staleCheck, shortLease];
