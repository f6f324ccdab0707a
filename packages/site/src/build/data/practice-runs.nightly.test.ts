import { expect, it } from "vitest";
import { isCurrent, readRuns, simulate, updateHint } from "./practice-runs.fixture.ts";

const stored = readRuns();
const current = stored.filter((run) => isCurrent(run));

// An expired run is never used. practice-answers simulates it instead, which slows down every edit to a chapter.
it("has few runs that have expired", () => {
  expect(current.length / stored.length, updateHint).toBeGreaterThan(0.75);
});

it.each([...Map.groupBy(current, ({ request }) => request.claim)])(
  "reproduces the stored runs of %s",
  { timeout: 360_000 },
  (_claim, runs) => {
    for (const { request, results } of runs) expect(simulate(request), updateHint).toMatchObject(results);
  },
);
