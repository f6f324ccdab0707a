import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, violated } from "@fieldbook/lab";
import {
  backfillDuringRollout,
  lockQueue,
  releasedTogether,
  renamedColumn,
} from "../scenarios/schema-api-change.scenario.ts";
import { lockQueueScene } from "../scenes/schema-api-change.scene.ts";

const bestCaseErrorRate = { value: 25, formula: "∫ x dx up to ½, and ∫ (1 − x) dx from there on", seeds: 30 } as const;

const renameAlwaysFails = claim({
  id: "no-good-moment-to-rename",
  description:
    "If a column is renamed during a rollout, a quarter of requests fail, even with the best possible timing.",
  experiment: renamedColumn,
  parameters: { moment: 50, both: false },
  expect: agrees("failed", { ...bestCaseErrorRate, within: 1 }),
  label: "Rename in place",
  control: {
    label: "Keep both columns",
    description: "With both columns, both versions work.",
    parameters: { moment: 50, both: true },
    expect: differs("failed", { ...bestCaseErrorRate, by: 20 }),
  },
  figure: { kind: "sweep", parameter: "moment", values: [0, 25, 50, 75, 100], metrics: ["failed"], runs: 2 },
  sources: ["gocardless-2015"],
  leavesOut: "In practice, many requests don't touch the column, but the ones that do still fail.",
  breaksWhen:
    "All instances stop before the change and start after it. That's downtime, but no request hits a version mismatch.",
});

const ddlBlocksQueries = claim({
  id: "a-quick-change-blocks-a-table",
  scene: lockQueueScene,
  description: "A 10 ms schema change blocks every query for 25 seconds if it has to wait for a report.",
  experiment: lockQueue,
  parameters: { report: 30, givesUp: false },
  expect: violated("answers", { seeds: 100, atLeast: 100 }),
  label: "No lock timeout",
  control: {
    label: "0.5 s lock timeout",
    description: "The change gives up after half a second, so no other query waits longer than that.",
    parameters: { report: 30, givesUp: true },
    expect: holds("answers", { seeds: 100 }),
  },
  figure: {
    kind: "time",
    panel: "Completed queries",
    run: "completed",
    reference: "queries",
    span: "report running",
    loss: "below",
  },
  sources: ["gocardless-2015", "postgres-alter"],
  leavesOut: "The connection limit. In a real database, blocked queries exhaust it, and then other tables stop too.",
  breaksWhen: "No long-running query is using the table. Try setting the report to 0 s.",
});

const staleRows = {
  value: 1_279,
  formula: "10,000 × ∫ r e^(−r(600−s)) (1 − s/600) min(1, s/300) ds from 0 to 600, with r = 0.001 per second",
  seeds: 100,
} as const;

const earlyBackfill = claim({
  id: "copying-early-leaves-old-values",
  description: "If you backfill while some instances still write only the old column, one row in eight ends up wrong.",
  experiment: backfillDuringRollout,
  parameters: { begins: 0 },
  expect: agrees("wrong", { ...staleRows, within: 15 }),
  label: "Backfill during the rollout",
  control: {
    label: "Backfill after the rollout",
    description: "Once every instance writes both columns, backfilled rows stay correct.",
    parameters: { begins: 10 },
    expect: differs("wrong", { ...staleRows, by: 1_200 }),
  },
  figure: { kind: "sweep", parameter: "begins", values: [0, 2, 4, 6, 8, 10], metrics: ["wrong"], runs: 10 },
  sources: ["stripe-2017"],
  leavesOut: "Rows that rarely change stay wrong for longer.",
  breaksWhen: "A database trigger keeps the two columns in sync.",
});

const expectedErrorRate = { value: 16.7, formula: "∫ x (1 − x) dx = 1/6", seeds: 100 } as const;

const simultaneousRelease = claim({
  id: "released-together-is-not-at-once",
  description: "If two services are released at the same time, one call in six fails until both rollouts finish.",
  experiment: releasedTogether,
  parameters: { lead: 0 },
  expect: agrees("failed", { ...expectedErrorRate, within: 1 }),
  label: "Both at the same time",
  control: {
    label: "Reader first",
    description: "Writers start sending the field only after every reader understands it.",
    parameters: { lead: 10 },
    expect: differs("failed", { ...expectedErrorRate, by: 15 }),
  },
  figure: { kind: "sweep", parameter: "lead", values: [-10, -5, 0, 5, 10], metrics: ["failed"], runs: 100 },
  sources: ["f1-2013"],
  leavesOut: "Each call goes to a random instance.",
  breaksWhen: "Old readers ignore unknown fields. Then order doesn't matter when you're only adding a field.",
});

export const claims: readonly Claim[] = [renameAlwaysFails, ddlBlocksQueries, earlyBackfill, simultaneousRelease];
