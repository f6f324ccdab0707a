import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, systemExperiment, twoPhaseCommitSystem, violated } from "@fieldbook/lab";
import {
  lockedRows,
  firstOrderDiscount,
  commitThenPublish,
  competingSagas,
  withdrawals,
} from "../scenarios/transactions-and-sagas.scenario.ts";
import { withdrawalScene } from "../scenes/transactions-and-sagas.scene.ts";

const balance = { value: 100, formula: "the account’s balance", seeds: 60 } as const;

const overdrawn = claim({
  id: "ten-requests-overdraw-an-account",
  description:
    "If a service reads a balance, checks it, and then writes the new one, ten simultaneous requests can withdraw " +
    "several times the balance.",
  experiment: withdrawals,
  parameters: { conditional: false },
  expect: differs("paid", { ...balance, by: 250 }),
  label: "Read, check, write",
  control: {
    label: "One conditional update",
    description: "The database checks and updates the balance in one step, so the second request finds nothing left.",
    parameters: { conditional: true },
    expect: agrees("paid", { ...balance, within: 0.1 }),
  },
  scene: withdrawalScene,
  figure: { kind: "sweep", parameter: "within", values: [1, 10, 30, 100, 300, 1_000], metrics: ["paid"], runs: 60 },
  sources: ["warszawski-2017"],
  leavesOut: "Later checks, such as a nightly reconciliation of payments and balances.",
  breaksWhen: "Requests are seconds apart, which is why tests pass.",
});

/** Two start times in a 50 ms window are less than 20 ms apart with probability 1 − (1 − 20/50)². */
const overlap = { value: 64, formula: "1 − (1 − 20 ms / 50 ms)²", seeds: 30 } as const;

const writeSkew = claim({
  id: "a-snapshot-does-not-keep-a-rule",
  description:
    "Under snapshot isolation, two checkouts that each find no earlier order can both get the first-order discount.",
  experiment: firstOrderDiscount,
  parameters: { serializable: false },
  expect: agrees("dark", { ...overlap, within: 1 }),
  label: "Snapshot isolation",
  control: {
    label: "Serializable",
    description: "The database aborts one of the two. It retries, finds the other order, and charges full price.",
    parameters: { serializable: true },
    expect: differs("dark", { ...overlap, by: 60 }),
  },
  figure: { kind: "sweep", parameter: "within", values: [20, 50, 100, 200, 500, 1_000], metrics: ["dark"], runs: 5 },
  sources: ["postgres-isolation"],
  leavesOut: "False alarms. A real database also aborts some transactions that did nothing wrong.",
  breaksWhen:
    "Both transactions also write to a shared row. Then a snapshot is enough, because the database detects the " +
    "conflict.",
});

/** Product k is locked if any of its payments is in doubt. The number of in-doubt payments is Poisson distributed. */
const invoicesInDoubt = {
  value: 1_670,
  formula: "5,900 customers × Σ pₖ (1 − e^(−2 pₖ)), with 100/s × 20 ms = 2 payments in doubt and pₖ ∝ 1/k",
  seeds: 400,
} as const;

const inDoubtLocksBlockSales = claim({
  id: "an-absent-coordinator-stops-others",
  description:
    "Across ten products with one stock row each, two in-doubt purchases block more than a quarter of invoiced orders, " +
    "which don’t use the coordinator at all.",
  experiment: lockedRows,
  parameters: { away: 600, replicated: false },
  expect: agrees("left", { ...invoicesInDoubt, within: 200 }),
  label: "Down for ten minutes",
  control: {
    label: "Replicated coordinator",
    description:
      "Another server takes over with all the decisions, usually before customers give up. In about one run in " +
      "twenty, the election takes longer than that.",
    parameters: { away: 600, replicated: true },
    expect: differs("left", { ...invoicesInDoubt, by: 1_500 }),
  },
  figure: { kind: "sweep", parameter: "away", values: [1, 10, 60, 300, 600, 1_200], metrics: ["left"], runs: 60 },
  sources: ["postgres-prepare", "gray-2006"],
  leavesOut: "Customers who come back later.",
  breaksWhen: "No two customers need the same row.",
});

const unilateralAbort = claim({
  id: "deciding-alone-splits-a-transfer",
  description: "If an in-doubt participant aborts on its own, a transfer is applied to one account but not the other.",
  experiment: systemExperiment(twoPhaseCommitSystem),
  parameters: { mistake: "aborts-in-doubt" },
  expect: violated("atomic", { seeds: 200, atLeast: 100 }),
  label: "Give up after 50 ms",
  control: {
    label: "Wait for the decision",
    description: "A participant that has voted yes keeps asking the coordinator for as long as it takes.",
    parameters: { mistake: "none" },
    expect: holds("atomic", { seeds: 200 }),
  },
  figure: { kind: "runs", runs: 60, violated: "applied on one side", held: "both sides or neither" },
  knobs: ["mistake", "strength", "faults"],
  sources: ["gray-2006"],
  leavesOut:
    "Realistic fault rates. Faults are far more frequent than in a data center, so a short run shows what would " +
    "normally take months.",
  breaksWhen: "The decision always arrives before the timeout.",
});

const noLostSales = { value: 0, formula: "the smaller order always succeeds", seeds: 60 } as const;

const competingSagasBothFail = claim({
  id: "a-saga-refuses-for-nothing",
  description: "Two sagas competing for the same stock can both fail and leave it unsold.",
  experiment: competingSagas,
  parameters: { scarceFirst: false },
  expect: differs("empty", { ...noLostSales, by: 30 }),
  label: "Stock first",
  control: {
    label: "Installer first",
    description: "The order for five is rejected right away, before it holds anything that others want.",
    parameters: { scarceFirst: true },
    expect: agrees("empty", { ...noLostSales, within: 0.1 }),
  },
  figure: {
    kind: "sweep",
    parameter: "within",
    values: [1, 20, 50, 100, 200, 500, 1_000],
    metrics: ["empty"],
    runs: 10,
  },
  sources: ["garcia-molina-1987"],
  leavesOut: "A shop that asks the customer to wait while stock is only reserved.",
  breaksWhen: "The two purchases are far enough apart.",
});

const yearOfCrashes = { value: 182.5, formula: "20 orders/s × 5 ms × 5 crashes × 365 days", seeds: 60 } as const;

const dualWriteLosesOrders = claim({
  id: "save-then-send-loses-orders",
  description:
    "If a service commits an order and publishes it 5 ms later, crashes in between lose about 180 orders a year.",
  experiment: commitThenPublish,
  parameters: { outbox: false },
  expect: agrees("lost", { ...yearOfCrashes, within: 8 }),
  label: "Commit, then send",
  control: {
    label: "With an outbox",
    description:
      "The message is committed with the order and resent until it’s marked as sent. Some arrive twice, but none " +
      "are lost.",
    parameters: { outbox: true },
    expect: differs("lost", { ...yearOfCrashes, by: 150 }),
  },
  figure: { kind: "bars", metrics: ["lost", "twice"], runs: 10 },
  knobs: ["gap", "crashes", "outbox"],
  sources: ["debezium-outbox"],
  leavesOut: "Customers who ask where their package is.",
  breaksWhen: "The service never stops between the two steps.",
});

export const claims: readonly Claim[] = [
  overdrawn,
  writeSkew,
  inDoubtLocksBlockSales,
  unilateralAbort,
  competingSagasBothFail,
  dualWriteLosesOrders,
];
