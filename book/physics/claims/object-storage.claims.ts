import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs } from "@fieldbook/lab";
import { commitRace } from "../scenarios/commit-race.scenario.ts";
import { commitThroughput, zombieCommitter } from "../scenarios/object-storage.scenario.ts";
import { commitRaceScene } from "../scenes/object-storage.scene.ts";

const collisions = { value: 31.92, formula: "168 hours × (1 − (1 − 200 ms / 2,000 ms)²)", seeds: 100 } as const;

const checkThenPutLosesCommits = claim({
  id: "check-then-put-loses-commits",
  scene: commitRaceScene,
  description:
    "Writers that check for a manifest and then put it lose acknowledged commits, even on a strongly consistent" +
    " store.",
  experiment: commitRace,
  parameters: { commit: "check" },
  expect: agrees("lost", { ...collisions, within: 2 }),
  label: "Check, then put",
  control: {
    label: "Conditional put",
    description: "The store rejects the second put, and that writer commits the next version instead.",
    parameters: { commit: "conditional" },
    expect: differs("lost", { ...collisions, by: 30 }),
  },
  figure: {
    kind: "sweep",
    parameter: "spread",
    values: [1000, 2000, 5000, 10000, 30000, 60000],
    metrics: ["lost"],
    runs: 5,
  },
  sources: ["delta-1830", "s3-conditional-writes"],
  leavesOut: "More than two writers.",
  breaksWhen: "Only one writer ever runs at a time.",
});

const everyWrite = { value: 50, formula: "every write", seeds: 30 } as const;

const oneCommitPerRoundTrip = claim({
  id: "one-commit-per-round-trip",
  description:
    "Writers that each commit their own manifest get about one commit per round trip between them, however many" +
    " they attempt.",
  experiment: commitThroughput,
  parameters: { batches: false },
  expect: differs("committed", { ...everyWrite, by: 44 }),
  label: "A commit per write",
  control: {
    label: "Group commit",
    description: "One committer puts all waiting writes in each manifest, and keeps up.",
    parameters: { batches: true },
    expect: agrees("committed", { ...everyWrite, within: 1.5 }),
  },
  figure: { kind: "sweep", parameter: "offered", values: [1, 3, 5, 10, 20, 50], metrics: ["committed"], runs: 30 },
  sources: ["s3-performance"],
  leavesOut: "Writes that conflict on the same rows.",
  breaksWhen: "The writes go to different tables, each with its own manifests.",
});

const longPauses = { value: 13.53, formula: "100 pauses × e^(−10 s / 5 s)", seeds: 100 } as const;

const conditionalPutsDoNotFence = claim({
  id: "conditional-puts-do-not-fence",
  description:
    "A committer that outlives its lease and retries its conditional put commits a batch that its replacement " +
    "has already committed.",
  experiment: zombieCommitter,
  parameters: { checksEpoch: false },
  expect: agrees("duplicates", { ...longPauses, within: 1.5 }),
  label: "Retry after a conflict",
  control: {
    label: "Stop at a newer epoch",
    description: "The old committer finds a newer epoch in the manifest that beat it, and stops.",
    parameters: { checksEpoch: true },
    expect: differs("duplicates", { ...longPauses, by: 12 }),
  },
  figure: { kind: "bars", metrics: ["duplicates", "takeovers"], runs: 10 },
  sources: ["slatedb-manifest"],
  leavesOut: "Pauses at other points, after which the committer would notice that its lease had expired.",
  breaksWhen: "Each manifest records which input it covers, and a committer checks that after a conflict.",
});

export const claims: readonly Claim[] = [checkThenPutLosesCommits, oneCommitPerRoundTrip, conditionalPutsDoNotFence];
