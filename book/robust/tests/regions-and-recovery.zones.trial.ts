import { trial } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { simulatedSuccessRate, set } from "../../tests/success-rate.fixture.ts";

export default trial({
  tools: ["node"],
  blocksEventLoop: true,
  async run({ blocks: { "zones.yaml": graph = "" }, testCase, control }) {
    const checkSuccessRate = (instances: string, text = graph): string => {
      const successRate = simulatedSuccessRate(text, "users", [set("services.api.instances", instances)]);
      const result = `${successRate.toFixed(0)}% of requests succeed`;
      assert.ok(successRate > 98, result);
      return result;
    };
    await testCase("a zone goes down, with nine instances", () => checkSuccessRate("9"));
    await testCase("one of only two zones goes down, with twelve instances", () =>
      checkSuccessRate("12", graph.replace("[a, b, c]", "[a, b]")),
    );
    await control("with six instances, as written", () => checkSuccessRate("6"));
  },
});
