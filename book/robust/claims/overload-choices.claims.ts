import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs } from "@fieldbook/lab";
import {
  readingsBacklog,
  loginsAndStatistics,
  bulkImport,
  pagesOfFourCalls,
  slowerWork,
} from "../scenarios/overload.scenario.ts";
import { loginsScene } from "../scenes/overload.scene.ts";

const seeds = 30;

const noSuccesses = { value: 0, formula: "every response is late", seeds } as const;

const rateLimitMissesSlowWork = claim({
  id: "a-rate-limit-misses-slow-work",
  description:
    "When each request takes three times as long, a rate limit admits all of them and none finishes in time.",
  experiment: slowerWork,
  parameters: { inside: false },
  expect: agrees("answered", { ...noSuccesses, within: 0.1 }),
  label: "Rate limit: 100 per second",
  control: {
    label: "Concurrency limit: queue of 10",
    description: "The service rejects what it can't handle right now and serves the rest in time.",
    parameters: { inside: true },
    expect: differs("answered", { ...noSuccesses, by: 35 }),
  },
  figure: {
    kind: "sweep",
    parameter: "slower",
    values: [100, 120, 130, 150, 200, 300, 400],
    metrics: ["answered"],
    runs: 5,
  },
  sources: ["sre-book-overload"],
  leavesOut: "Retries would make it worse.",
  breaksWhen: "The slower service can still keep up. Here, that means well below 125% of the usual processing time.",
});

const halfServed = { value: 50, formula: "100/s ÷ 200/s", seeds } as const;

const loginsNeedPriority = claim({
  id: "statistics-take-the-place-of-logins",
  scene: loginsScene,
  description:
    "At twice its capacity, a service fails half of all logins, even though it has enough capacity for every one of them.",
  experiment: loginsAndStatistics,
  parameters: { ranked: false },
  expect: agrees("logins", { ...halfServed, within: 1 }),
  label: "No priorities",
  control: {
    label: "Logins first",
    description: "Statistics are shed while there's still room for logins.",
    parameters: { ranked: true },
    expect: differs("logins", { ...halfServed, by: 45 }),
  },
  figure: { kind: "bars", metrics: ["logins", "statistics"], runs: 5 },
  sources: ["netflix-2024"],
  leavesOut: "In practice, a login may cost ten times as much as a statistics report.",
  breaksWhen: "Critical requests alone exceed the service's capacity.",
});

/** Each call succeeds with probability p, and the successful calls saturate the service: p + p² + p³ + p⁴ = 1. */
const randomSheddingRate = { value: 7.24, formula: "p⁴, where p + p² + p³ + p⁴ = 1", seeds } as const;

const randomSheddingBreaksPages = claim({
  id: "refusing-by-chance-wastes-pages",
  description:
    "If a page needs four calls and there's capacity for a quarter of the pages, random shedding completes one page in fourteen.",
  experiment: pagesOfFourCalls,
  parameters: { byPerson: false },
  expect: agrees("complete", { ...randomSheddingRate, within: 0.3 }),
  label: "Shed at random",
  control: {
    label: "Shed by user",
    description: "A user whose first call succeeds gets the other three too.",
    parameters: { byPerson: true },
    expect: differs("complete", { ...randomSheddingRate, by: 15 }),
  },
  figure: { kind: "sweep", parameter: "calls", values: [1, 2, 3, 4, 6, 8, 10], metrics: ["complete"], runs: 3 },
  sources: ["zhou-2018"],
  leavesOut: "Pages that are still useful with a part missing.",
  breaksWhen: "A page needs only one call or can render partial results.",
});

const catchUpMinutes = { value: 261, formula: "29 min × 90 ms ÷ (100 ms − 90 ms)", seeds } as const;

const backlogKeepsDataStale = claim({
  id: "half-an-hour-costs-half-a-day",
  description: "After a 30-minute outage, a database with 10% headroom shows stale readings for more than four hours.",
  experiment: readingsBacklog,
  parameters: { newest: false },
  expect: agrees("behind", { ...catchUpMinutes, within: 12 }),
  label: "Keep every reading",
  control: {
    label: "Keep only the newest",
    description: "The queue holds only one reading per access point, so it drains within a minute.",
    parameters: { newest: true },
    expect: differs("behind", { ...catchUpMinutes, by: 250 }),
  },
  figure: {
    kind: "sweep",
    parameter: "standstill",
    values: [1, 5, 10, 20, 30, 45, 60],
    metrics: ["behind"],
    runs: 30,
  },
  sources: ["sre-book-overload"],
  breaksWhen: "Every message matters, as with payments. Then only more capacity shortens the wait.",
});

const othersUnaffected = { value: 100, formula: "the other customers' 60/s fit within 100/s", seeds } as const;

const noisyNeighbor = claim({
  id: "one-import-starves-the-others",
  description:
    "When one customer sends three times a service's capacity, about three-quarters of everyone else's requests are rejected.",
  experiment: bulkImport,
  parameters: { inTurn: false },
  expect: differs("others", { ...othersUnaffected, by: 70 }),
  label: "One shared queue",
  control: {
    label: "Fair queueing",
    description: "The import fills its own queue and waits there.",
    parameters: { inTurn: true },
    expect: agrees("others", { ...othersUnaffected, within: 1 }),
  },
  figure: {
    kind: "sweep",
    parameter: "import",
    values: [0, 20, 40, 60, 100, 200, 300, 500],
    metrics: ["others"],
    runs: 3,
  },
  sources: ["sre-book-overload"],
  leavesOut: "Customers who pay more. You can give their queues a higher weight.",
  breaksWhen: "So many customers are active at once that a fair share is less than they need.",
});

export const choices: readonly Claim[] = [
  rateLimitMissesSlowWork,
  loginsNeedPriority,
  randomSheddingBreaksPages,
  backlogKeepsDataStale,
  noisyNeighbor,
];
