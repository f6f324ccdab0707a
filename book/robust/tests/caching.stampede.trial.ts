import { trial } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { simulatedSuccessRate, set } from "../../tests/success-rate.fixture.ts";

export default trial({
  tools: ["node"],
  blocksEventLoop: true,
  async run({ blocks: { "stampede.yaml": graph = "" }, testCase, control }) {
    const checkSuccessRate = (...edits: readonly ReturnType<typeof set>[]): string => {
      const successRate = simulatedSuccessRate(graph, "readers", edits);
      const observed = `${successRate.toFixed(0)}% of visitors get the page`;
      assert.ok(successRate > 95, observed);
      return observed;
    };
    const databaseLimit = [set("services.database.concurrency", "1"), set("services.database.queue", "4")];
    await testCase("with a limit on the database", () => checkSuccessRate(...databaseLimit));
    await testCase("with 30 instances and no limit", () => checkSuccessRate(set("services.database.instances", "30")));
    await testCase("with the limit and five times the traffic", () =>
      checkSuccessRate(...databaseLimit, set("sources.readers.arrivals", "poisson 1000/s")),
    );
    await control("as written, without a limit", () => checkSuccessRate());
  },
});
