import { trial } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { simulatedSuccessRate } from "../../tests/success-rate.fixture.ts";

export default trial({
  tools: ["node"],
  blocksEventLoop: true,
  async run({ blocks: { "overload.yaml": graph = "" }, testCase, control }) {
    const checkLogins = (text: string): string => {
      const successRate = simulatedSuccessRate(text, "logins");
      const observed = `${successRate.toFixed(0)}% of logins succeed`;
      assert.ok(successRate > 99, observed);
      return observed;
    };
    await testCase("at twice the load", () => checkLogins(graph));
    await testCase("statistics requests in the same run", () => {
      // Logins use 40 of the 100 requests per second, so at most 60 of the 160 statistics requests are served.
      const successRate = simulatedSuccessRate(graph, "statistics");
      assert.ok(successRate > 20 && successRate < 38, `${successRate.toFixed(0)}% get through`);
      return `${successRate.toFixed(0)}% get through`;
    });
    await testCase("ten times as many statistics requests", () => checkLogins(graph.replace("160/s", "1600/s")));
    await control("without the shedding line", () => checkLogins(graph.replace(/^.*shedding:.*\n/mu, "")));
  },
});
