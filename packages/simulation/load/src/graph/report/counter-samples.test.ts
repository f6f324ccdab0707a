import { seconds } from "@fieldbook/kernel";
import { countsOf } from "@fieldbook/slo";
import { expect, it } from "vitest";
import { makeGraph } from "../graph.fixture.ts";
import { simulateGraph } from "../simulate-graph.ts";
import { samplesOfRun } from "./counter-samples.ts";

it("returns counters that add up to the run's totals", () => {
  const run = simulateGraph(makeGraph({ errorShare: 0.1 }, { duration: seconds(600) }), 1);
  const users = run.sources["users"]!;
  const { total, bad } = countsOf(samplesOfRun(run, users));
  expect(total).toBe(users.totals.successes + users.totals.failures.error);
  expect(bad).toBe(users.totals.failures.error);
});
