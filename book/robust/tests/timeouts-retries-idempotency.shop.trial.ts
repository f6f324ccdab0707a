import { trial } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { simulatedSuccessRate, set } from "../../tests/success-rate.fixture.ts";

export default trial({
  tools: ["node"],
  blocksEventLoop: true,
  async run({ blocks: { "shop.yaml": graph = "" }, testCase, control }) {
    const checkSuccessRate = (...edits: readonly ReturnType<typeof set>[]): string => {
      const successRate = simulatedSuccessRate(graph, "shoppers", edits);
      const observed = `${successRate.toFixed(0)}% of shoppers get a response`;
      assert.ok(successRate > 99, observed);
      return observed;
    };
    await testCase("recommendations hang, with a 0.1 s timeout", () =>
      checkSuccessRate(set("services.shop.steps[1].call.timeout", "100 ms")),
    );
    const requiredAndSlow = [set("services.shop.steps[1].call.optional", "false"), set("incidents[0].factor", "20")];
    await testCase("the dependency is required and takes 200 ms", () => checkSuccessRate(...requiredAndSlow));
    await control("shortening the timeout for that required dependency", () =>
      checkSuccessRate(...requiredAndSlow, set("services.shop.steps[1].call.timeout", "100 ms")),
    );
    await control("as written, with a 5 s timeout", () => checkSuccessRate());
    await control("with 1,000 threads", () => checkSuccessRate(set("services.shop.concurrency", "1000")));
    await control("with 200 servers", () => checkSuccessRate(set("services.shop.instances", "200")));
  },
});
