import { expect, it } from "vitest";
import { findWeakSpots } from "./search.ts";

/** A lookup on redis waits as long as users do, so a hung redis ties up every worker. */
const text = `name: Hung cache
duration: 1 min
sources:
  users:
    arrivals: poisson 10/s
    keys: 20
    calls: { to: api, timeout: 5 s, retry: { attempts: 3, backoff: fixed 300 ms } }
services:
  api:
    instances: 1
    concurrency: 4
    steps: [{ work: exponential 200 ms }, { call: { to: db, cache: { timeToLive: 1 h, store: { to: redis, timeout: 5 s } } } }]
  redis: { instances: 1, concurrency: 8, steps: [{ work: 1 ms }] }
  db: { instances: 1, concurrency: 8, steps: [{ work: 20 ms }] }`;

it("names the call that blocked the workers, and ranks fixes by the failures that they prevent", () => {
  const { weakSpots, notes, summary } = findWeakSpots(text, { faults: ["unresponsive:redis"] });
  const { cause, fixes, outcome } = weakSpots[0]!;
  expect(summary).toContain("Tried 1 fault and");
  expect(cause).toContain("api's workers are blocked on calls to redis");
  expect(fixes[0]).toMatchObject({ title: "Time out api → redis after 50 ms", outcome: { failed: 0 } });
  const failed = fixes.map((fix) => fix.outcome.failed);
  expect(failed).toEqual(failed.toSorted((a, b) => a - b));
  expect(failed.at(-1)).toBeLessThan(outcome.failed);
  expect(notes.join()).toMatch(/hides smaller ones.*other faults weren't tried/);
});

it("explains a fault that fails requests without exposing a weak spot", () => {
  const { tolerated } = findWeakSpots(text, { faults: ["instance-down:api"] });
  expect(tolerated[0]!.cause).toContain("Calls to api find no running instance");
});

it("doesn't pass a fault that the graph doesn't have", () => {
  expect(findWeakSpots(text, { faults: ["slow:mysql"] }).status).toBe("unsupported");
});
