import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs } from "@fieldbook/lab";
import { crossedResponses } from "../scenarios/crossed-responses.scenario.ts";
import {
  auditSample,
  forgedLog,
  restoreAfterErasure,
  sharedCache,
} from "../scenarios/tenants-personal-data-audit.scenario.ts";
import { sharedCacheScene } from "../scenes/tenants-personal-data-audit.scene.ts";

const leakRate = { value: 93.66, formula: "a 15/16 cache hit rate × 999/1,000", seeds: 30 } as const;

const cacheLeaksAcrossTenants = claim({
  id: "a-cache-key-without-the-customer",
  description: "If a cache key doesn’t include the customer, 94% of responses contain another customer’s data.",
  experiment: sharedCache,
  parameters: { named: false, kept: 60 },
  expect: agrees("wrong", { ...leakRate, within: 0.5 }),
  label: "Keyed by page",
  control: {
    label: "Keyed by page and customer",
    description: "If the key includes the customer, no response contains another customer’s data.",
    parameters: { named: true, kept: 60 },
    expect: differs("wrong", { ...leakRate, by: 90 }),
  },
  scene: sharedCacheScene,
  figure: { kind: "sweep", parameter: "kept", values: [0, 1, 5, 15, 30, 60, 120, 300], metrics: ["wrong"], runs: 3 },
  knobs: ["named", "kept"],
  sources: ["wyze-2024"],
  leavesOut: "Customers who are far more active than others. They’d see their own data more often.",
  breaksWhen: "The cached response is the same for every customer, as with a logo.",
});

const expectedLeaks = { value: 14_840, formula: "60,000 × 0.999² × (1 − (1 − 0.999⁶⁰⁰) / 0.6)", seeds: 60 } as const;

const cancellationLeaks = claim({
  id: "one-canceled-request-leaks-many-responses",
  description:
    "If one request in a thousand leaves its response unread on a connection that’s used 600 times, a quarter of " +
    "responses go to the wrong tenant.",
  experiment: crossedResponses,
  parameters: { canceled: 10, reuse: 600, checked: false },
  expect: agrees("leaked", { ...expectedLeaks, within: 900 }),
  label: "Correct keys",
  control: {
    label: "Correct keys and an owner check",
    description: "If each response’s stored owner is checked, a cancellation fails one request and leaks nothing.",
    parameters: { canceled: 10, reuse: 600, checked: true },
    expect: differs("leaked", { ...expectedLeaks, by: 14_000 }),
  },
  figure: { kind: "bars", metrics: ["leaked", "blocked"], runs: 20 },
  knobs: ["checked", "reuse"],
  sources: ["openai-march-2023"],
  breaksWhen: "The client closes a connection whenever it cancels a request, or matches responses by a request ID.",
});

const expectedRestored = { value: 37.5, formula: "5 a day × 7.5 days", seeds: 600 } as const;

const restoreUndoesErasure = claim({
  id: "a-restore-brings-erased-people-back",
  description:
    "Restoring a backup that’s seven nights old brings back the data of 38 people who had asked for it to be erased.",
  experiment: restoreAfterErasure,
  parameters: { nights: 7, replayed: false },
  expect: agrees("back", { ...expectedRestored, within: 2 }),
  label: "Restore and go live",
  control: {
    label: "Replay the erasures first",
    description:
      "If the erasure log is copied elsewhere every hour and replayed after a restore, you lose at most the last " +
      "hour of erasures.",
    parameters: { nights: 7, replayed: true },
    expect: differs("back", { ...expectedRestored, by: 34 }),
  },
  figure: { kind: "sweep", parameter: "nights", values: [0, 3, 7, 14, 21, 30], metrics: ["back"], runs: 200 },
  sources: ["edpb-2026"],
  breaksWhen: "Each person’s data is encrypted with a separate key, which was destroyed and isn’t in any backup.",
});

const noneDetected = { value: 0, formula: "the forged chain is valid too", seeds: 30 } as const;

const hashChainCanBeForged = claim({
  id: "a-log-whose-hashes-fit-can-be-forged",
  description: "A hash chain on its own detects no forgeries by an administrator who can rewrite the whole log.",
  experiment: forgedLog,
  parameters: { every: 0 },
  expect: agrees("found", { ...noneDetected, within: 1 }),
  label: "Hash chain only",
  control: {
    label: "Store the latest hash elsewhere",
    description:
      "If the latest hash is copied every ten minutes to somewhere the log’s administrators can’t write, nearly " +
      "every forgery is detected.",
    parameters: { every: 10 },
    expect: differs("found", { ...noneDetected, by: 95 }),
  },
  figure: { kind: "bars", metrics: ["found"], runs: 5 },
  sources: ["crosby-2009"],
  breaksWhen: "The log’s administrators have no way to rewrite old entries.",
});

const missRate = { value: 60, formula: "100 × (980/1,000 × 979/999 × … 25 times)", seeds: 200 } as const;

const auditSampleMisses = claim({
  id: "a-sample-misses-what-a-query-finds",
  description:
    "If 20 out of 1,000 changes weren’t reviewed, an audit that samples 25 of them finds nothing at six companies " +
    "out of ten.",
  experiment: auditSample,
  parameters: { drawn: 25, unreviewed: 20 },
  expect: agrees("clean", { ...missRate, within: 2 }),
  label: "Sample 25 changes",
  control: {
    label: "Check every change",
    description: "A query over all 1,000 changes finds the 20 every time.",
    parameters: { drawn: 1_000, unreviewed: 20 },
    expect: differs("clean", { ...missRate, by: 55 }),
  },
  figure: { kind: "sweep", parameter: "drawn", values: [1, 10, 25, 50, 80, 120, 200], metrics: ["clean"], runs: 10 },
  sources: [],
  breaksWhen: "The system rejects unreviewed changes. Then you only need to check that setting.",
});

export const claims: readonly Claim[] = [
  cacheLeaksAcrossTenants,
  cancellationLeaks,
  restoreUndoesErasure,
  hashChainCanBeForged,
  auditSampleMisses,
];
