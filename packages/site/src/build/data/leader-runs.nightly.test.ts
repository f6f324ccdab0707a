import { expect, it } from "vitest";
import { listExtraRuns } from "./leader-checks.ts";
import { readStoredRuns, simulateRun } from "./leader-runs.ts";
import { book } from "./site-book.fixture.ts";

it("reproduces the stored runs of briefs and decisions", { timeout: 600_000 }, () => {
  const results = listExtraRuns(book).map((run) => [run.key, simulateRun(run)]);
  expect(readStoredRuns(), "Run: npm run store-runs").toEqual(Object.fromEntries(results));
});
