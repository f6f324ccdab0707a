import { expect, test } from "vitest";
import { TokenBucket } from "./graph/clients/token-bucket.ts";
import { checkRetryBudget } from "./retry-budget.ts";

test("starts full, and each first attempt earns a tenth of a retry at 10%", () => {
  const budget = new TokenBucket({ share: 0.1, burst: 2 });
  expect([budget.spend(), budget.spend(), budget.spend()]).toEqual([true, true, false]);
  for (let attempt = 0; attempt < 9; attempt += 1) budget.earn();
  expect(budget.tokens).toBe(0.9);
  expect(budget.spend()).toBe(false);
  budget.earn();
  expect(budget.tokens).toBe(1);
  expect([budget.spend(), budget.spend()]).toEqual([true, false]);
});

test("the bucket holds no more than its burst", () => {
  const budget = new TokenBucket({ share: 0.5, burst: 1 });
  for (let attempt = 0; attempt < 1_000; attempt += 1) budget.earn();
  expect(budget.tokens).toBe(1);
});

test("allows at most burst + percent · n retries over n first attempts", () => {
  const budget = new TokenBucket({ share: 0.07, burst: 3 });
  let retries = 0;
  while (budget.spend()) retries += 1;
  for (let attempt = 0; attempt < 1_000; attempt += 1) {
    budget.earn();
    while (budget.spend()) retries += 1;
  }
  expect(retries).toBe(3 + 70);
});

test("a 0% budget with no burst allows no retries", () => {
  const budget = new TokenBucket({ share: 0, burst: 0 });
  budget.earn();
  expect(budget.spend()).toBe(false);
});

test("limits must be integers", () => {
  expect(() => checkRetryBudget({ percent: 0.1, burst: 1 })).toThrow("percent must be a non-negative integer; got 0.1");
  expect(() => checkRetryBudget({ percent: 10, burst: -1 })).toThrow("burst must be a non-negative integer; got -1");
});
