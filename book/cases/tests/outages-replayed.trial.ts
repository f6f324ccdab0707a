import assert from "node:assert/strict";
import { trial } from "@fieldbook/test-servers";
import { simulatedSuccessRate, set } from "../../tests/success-rate.fixture.ts";

export default trial({
  tools: ["node"],
  blocksEventLoop: true,
  async run({ blocks: { "outage.yaml": graph = "" }, testCase, control }) {
    const checkOutage = (...edits: readonly ReturnType<typeof set>[]): string => {
      const successRate = simulatedSuccessRate(graph, "people", edits);
      const result = `${successRate.toFixed(0)}% of requests succeed over the two minutes`;
      assert.ok(successRate < 50, result);
      return result;
    };
    await testCase("as written, a command removes 20 of 40 servers", () => checkOutage());
    await control("a command that removes 4 of them", () => checkOutage(set("incidents[0].instances", "4")));
    await testCase("with no retries", () => checkOutage(set("sources.people.calls.retry.attempts", "1")));
    await control("with a queue limit of 5 instead of 50", () => checkOutage(set("services.index.queue", "5")));
  },
});
