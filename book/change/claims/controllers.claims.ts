import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs } from "@fieldbook/lab";
import { emptyDesiredState, laggingCache, lostEvents, reusedNames } from "../scenarios/controllers.scenario.ts";
import { staleCacheScene } from "../scenes/controllers.scene.ts";

const lastEventLost = { value: 10, formula: "1,000 objects × 1% whose latest event was lost", seeds: 60 } as const;

const drift = claim({
  id: "lost-events-leave-objects-wrong",
  description:
    "A controller that only reacts to events and misses 1% of them leaves 1% of its objects in the wrong state.",
  experiment: lostEvents,
  parameters: { resync: false },
  expect: agrees("wrong", { ...lastEventLost, within: 1.5 }),
  label: "React to events",
  control: {
    label: "Also resync",
    description: "The controller compares every object every ten minutes, so a lost event only delays a change.",
    parameters: { resync: true },
    expect: differs("wrong", { ...lastEventLost, by: 9 }),
  },
  figure: { kind: "sweep", parameter: "lost", values: [0, 1, 2, 5, 10], metrics: ["wrong"], runs: 5 },
  sources: ["kubernetes-writing-controllers"],
  leavesOut: "Deletions, which no later event ever corrects.",
  breaksWhen: "No event is ever lost, and nothing else changes the objects.",
});

const expectedServers = { value: 50, formula: "10 servers × 5 passes before the cache shows any", seeds: 30 } as const;

const duplicates = claim({
  id: "a-stale-cache-creates-duplicates",
  description:
    "A controller that runs every second on a cache that’s five seconds behind creates five times as many servers as it needs.",
  experiment: laggingCache,
  parameters: { stableNames: false },
  expect: agrees("created", { ...expectedServers, within: 0.1 }),
  label: "Generated names",
  control: {
    label: "Stable names",
    description: "Each pass asks for the same names, and the API rejects the ones that already exist.",
    parameters: { stableNames: true },
    expect: differs("created", { ...expectedServers, by: 39 }),
  },
  scene: staleCacheScene,
  figure: { kind: "sweep", parameter: "lag", values: [1, 2, 5, 10, 15], metrics: ["created"], runs: 1 },
  sources: ["kubernetes-writing-controllers"],
  leavesOut: "Quotas, which would eventually stop it.",
  breaksWhen: "The controller waits to see its own writes before it acts again.",
});

const recreatedInTime = { value: 79.96, formula: "1,000 × (1 − e^(−5 s / 60 s))", seeds: 60 } as const;

const staleDelete = claim({
  id: "a-stale-delete-hits-the-new-object",
  description:
    "A controller that deletes by name, five seconds late, destroys the volumes of databases recreated in that time.",
  experiment: reusedNames,
  parameters: { checkUid: false },
  expect: agrees("destroyed", { ...recreatedInTime, within: 4 }),
  label: "Delete by name",
  control: {
    label: "Delete by name and UID",
    description: "The API rejects a delete whose UID doesn’t match, so only old volumes are removed.",
    parameters: { checkUid: true },
    expect: differs("destroyed", { ...recreatedInTime, by: 79 }),
  },
  figure: { kind: "sweep", parameter: "lag", values: [1, 5, 15, 30, 60], metrics: ["destroyed"], runs: 3 },
  sources: ["cassandra-operator-402"],
  leavesOut: "A restarted controller that connects to a lagging API server and sees old deletions again.",
  breaksWhen: "Names are never reused.",
});

const expectedDeletions = { value: 1_000, formula: "20 per pass × 50 passes", seeds: 30 } as const;

const deletionBudget = claim({
  id: "a-deletion-cap-only-slows-the-damage",
  description:
    "Given an empty desired state, a controller capped at 20 deletions a minute deletes 1,000 objects in 50 minutes.",
  experiment: emptyDesiredState,
  parameters: { halt: false },
  expect: agrees("deleted", { ...expectedDeletions, within: 0.1 }),
  label: "Delete up to the limit",
  control: {
    label: "Reject plans over the limit",
    description: "The controller sees that it would have to delete 4,000 objects, so it deletes none.",
    parameters: { halt: true },
    expect: differs("deleted", { ...expectedDeletions, by: 999 }),
  },
  figure: { kind: "sweep", parameter: "response", values: [5, 25, 50, 100, 200, 240], metrics: ["deleted"], runs: 1 },
  sources: ["cloudflare-february-2026"],
  leavesOut: "A list that shrinks a little on each pass and stays under the limit.",
  breaksWhen: "Reaching the limit stops the controller until a person restarts it.",
});

export const claims: readonly Claim[] = [drift, duplicates, staleDelete, deletionBudget];
