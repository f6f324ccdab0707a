import assert from "node:assert/strict";
import { seconds } from "@fieldbook/kernel";
import { readServiceGraph, simulateGraph } from "@fieldbook/load";
import { trial } from "@fieldbook/test-servers";
import { deviceAlerts } from "../scenarios/designing-a-service.scenario.ts";

const removeLimits = (text: string): string => text.replaceAll(/maxInFlight: \d+/gu, "maxInFlight: 100000");

export default trial({
  tools: ["node"],
  async run({ blocks, testCase, control }) {
    const burst = blocks["device-alerts.yaml"]!;
    const hang = burst.replace(/- \{ traffic.*\n *# /u, "").replace("15 min", "40 min");
    const draft = removeLimits(burst).replace("concurrency: 100 ", "concurrency: 16 ");
    const compare = (text: string, changes: Record<string, string | number | boolean>): Promise<string> => {
      const { queues } = simulateGraph(readServiceGraph(text, "device-alerts.yaml"), 1);
      const working = queues!.filter(({ to }) => changes["incident"] !== "hang" || to === "other-jobs");
      const minutes = Math.max(...working.map(({ maxLag }) => maxLag)) / seconds(60);
      const result = `the peak lag is ${minutes.toFixed(1)} min`;
      const { metrics } = deviceAlerts.run({ workers: 100, limit: true, ...changes }, 1);
      assert.equal(minutes, metrics["wait"], `${result}, unlike the claim's`);
      return Promise.resolve(`${result}, as in the claim's first run`);
    };
    await testCase("the reviewed design", () => compare(burst, {}));
    await testCase("the draft", () => compare(draft, { workers: 16, limit: false }));
    await testCase("slower writes", () => compare(burst.replace("exponential 2", "exponential 5"), { writeMs: 5 }));
    await testCase("a larger customer", () => compare(burst.replace("10%", "33%"), { share: 33 }));
    await testCase("a hanging customer", () => compare(hang, { incident: "hang" }));
    await testCase("a hanging customer with no limit", () =>
      compare(removeLimits(hang), { incident: "hang", limit: false }),
    );
    await control("leaving out the incident", () => compare(burst.slice(0, burst.indexOf("incidents:")), {}));
  },
});
