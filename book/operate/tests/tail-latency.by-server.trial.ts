import assert from "node:assert/strict";
import { trial } from "@fieldbook/test-servers";
import { evaluateQuery } from "./promql.fixture.ts";

/** Twenty servers respond within 0.1 s, except for a tenth of server 7's requests, which take 1 to 2 s. */
const series = Object.fromEntries(
  Array.from({ length: 20 }, (_, server) =>
    ["0.1", "1", "2", "+Inf"].map((le): [string, string] => [
      `http_request_duration_seconds_bucket{job="web",instance="${server}",le="${le}"}`,
      `0+${server === 7 && Number(le) <= 1 ? 90 : 100}x10`,
    ]),
  ).flat(),
);

export default trial({
  tools: ["promtool"],
  async run({ blocks, dir, testCase, control }) {
    const query = blocks["p99-by-server.promql"]!;
    const check = async (expression: string): Promise<string> => {
      const seconds = await evaluateQuery(dir, expression, { interval: "1m", at: "10m", series });
      assert.ok(seconds > 1, `the p99 is ${seconds.toFixed(1)} s, which hides the slow server`);
      return `one server stands out, with a p99 of ${seconds.toFixed(1)} s`;
    };
    await testCase("one server in twenty is slow for a tenth of its requests", () => check(`${query} > 0.1`));
    await control("one p99 for all the servers", () => check(query.replace("instance, ", "")));
  },
});
