import { expect, it } from "vitest";
import { countFailedCustomers, isHealthyBaseline } from "./record-storm.ts";

const success = { order: 0, attempt: 1, startedAt: 0, endedAt: 0.26 };
const failure = { ...success, error: "timed out" };

it("only counts a charge if its customer never got a confirmation", () => {
  const attempts = [
    { ...failure, order: 1, attempt: 3 },
    { ...success, order: 1, attempt: 4 },
    { ...failure, order: 2, attempt: 4 },
    { ...failure, order: 3, attempt: 4 },
  ];
  expect(countFailedCustomers(attempts, new Set(["web1", "web2"]))).toEqual({ gaveUp: 2, chargedAnyway: 1 });
});

it("rejects a baseline with an error, slow responses, or too few customers", () => {
  const healthy = Array.from({ length: 240 }, () => success);
  const slow = healthy.map(() => ({ ...success, endedAt: 0.4 }));
  const baselines = [healthy, [...healthy, failure], slow, healthy.slice(100)];
  expect(baselines.map(isHealthyBaseline)).toEqual([true, false, false, false]);
});
