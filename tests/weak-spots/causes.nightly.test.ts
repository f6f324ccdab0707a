// Each graph has one weakness, and the report has to name it and nothing misleading.
import { findWeakSpots, parseGraph, recordExperiment, sketch } from "@fieldbook/playground";
import { expect, it } from "vitest";

const defaults = {
  top: "",
  users: "",
  web: "concurrency: 16, queue: 4",
  work: "10 ms",
  step: "call: { to: store, timeout: 1 s }",
  store: "instances: 3, concurrency: 8, queue: 8",
  more: "",
};

function search(parts: Partial<typeof defaults>): string {
  const { top, users, web, work, step, store, more } = { ...defaults, ...parts };
  const {
    status,
    weakSpots,
    risks = [],
  } = findWeakSpots(`name: Test
duration: 1 min
${top}
sources:
  users: { arrivals: poisson 20/s, calls: { to: web, timeout: 2 s }, ${users} }
services:
  web: { instances: 3, ${web}, steps: [{ work: ${work} }, { ${step} }] }
  store: { ${store}, steps: [{ work: exponential 100 ms }] }
  ${more}`);
  expect(status).toBe("complete");
  const spots = weakSpots.map(({ title, cause, fixes }) =>
    [title, cause, ...fixes.map((fix) => fix.title)].join(" | "),
  );
  return [...spots, ...risks.map(({ summary }) => summary)].join("\n");
}

const fanOut = "fan-out: { to: store, timeout: 1500 ms }, count: 6";
const cpuScaling = "autoscaling: { min: 1, max: 9, target: 50%, metric: cpu, every: 5 s, startUp: 5 s, coolDown: 5 s }";
const redis = "redis: { instances: 1, concurrency: 8, queue: 8, steps: [{ work: 1 ms }] }";
const cached = "call: { to: store, timeout: 1 s, cache: { timeToLive: 1 h, store: { to: redis, timeout: 50 ms } } }";

it.each<[string, Partial<typeof defaults>, RegExp, RegExp]>([
  [
    "a single zone behind a busy caller",
    {
      top: "zones: { a: {}, b: {}, c: {} }",
      web: "concurrency: 8, queue: 8",
      work: "exponential 200 ms }, { work: 550 ms",
      store: `${defaults.store}, zones: [a]`,
    },
    /All store instances are in zone a\. \| Spread store/,
    /web workers.*zone a/,
  ],
  [
    "a fan-out",
    { step: fanOut, store: "instances: 6, concurrency: 8, queue: 8" },
    /needs all 6 .*Respond after 5 of 6/,
    /Retry|Run \d+ store/,
  ],
  [
    "a fan-out to declared shards",
    { step: fanOut, store: "instances: 6, shards: 6, concurrency: 8, queue: 8" },
    /needs all 6 .*Respond after 5 of 6/,
    /Retry|Run \d+ store/,
  ],
  [
    "a hot key",
    { users: "keys: { count: 100, skew: 1.6 }", store: "instances: 8, shards: 8, concurrency: 2, queue: 16" },
    /Hot keys .*Cache the hottest/,
    /Retry|Run \d+ store/,
  ],
  [
    "a long inner timeout",
    { step: "call: { to: store, timeout: 10 s }" },
    /web → store call has a timeout of 10 s, longer than the 2 s/,
    /unbounded/,
  ],
  [
    "an unbounded queue",
    { store: "instances: 1, concurrency: 4, database: true" },
    /store queue is unbounded.*Limit the store queue/,
    /Run \d+ store/,
  ],
  [
    "CPU autoscaling",
    { web: `concurrency: 4, queue: 8, ${cpuScaling}` },
    /web autoscales on CPU.*busy workers instead of CPU/,
    /Run \d+ web|web spreads to web/,
  ],
  [
    "slow health checks",
    { store: `${defaults.store}, healthCheck: 20 s` },
    /Health checks take 20 s .*react within 2 s/,
    /workers/,
  ],
  [
    "a cache that the database needs",
    { users: "keys: 50", step: cached, store: "instances: 1, concurrency: 1, queue: 4", more: redis },
    /store can't handle a cold cache.*miss the cache/,
    /redis workers/,
  ],
  [
    "too few partitions",
    { step: "fan-out: { to: store, async: { maxInFlight: 5 } }, count: 2", store: "instances: 3, concurrency: 8" },
    /at most 5 messages .*Process 10 messages/,
    /workers/,
  ],
])("names %s", (_, parts, expected, misleading) => {
  const report = search(parts);
  expect(report).toMatch(expected);
  expect(report).not.toMatch(misleading);
});

it.each([
  {},
  { step: "call: { to: store, async: true }" },
  { users: "keys: 50", step: cached, more: redis },
  { users: "deadline: 2 s", step: "call: store" },
  { store: `${defaults.store}, shards: 3, healthCheck: 2 s` },
])("reports nothing on a sound graph (%#)", (parts) => {
  expect(search(parts)).toBe("");
});

it("breaks the suggested sketch with each button, and finds a fix that works with another seed", () => {
  const { text } = sketch("", "users > gateway > orders > cache > postgres");
  const run = (version: string, fault: string) => recordExperiment(parseGraph(version)!, [fault], 101).outcome;
  for (const fault of ["traffic", "slow:postgres", "unresponsive:postgres", "instance-down:cache"]) {
    expect(run(text, fault).failed, fault).toBeGreaterThan(1_000);
  }
  const { faults, fixes, restsOn } = findWeakSpots(text).weakSpots[0]!;
  expect(restsOn).toContain("load (users)");
  expect(run(fixes[0]!.text, faults[0]!.id).failed).toBeLessThan(run(text, faults[0]!.id).failed / 2);
}, 300_000);
