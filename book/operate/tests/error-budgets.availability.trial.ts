import assert from "node:assert/strict";
import { trial } from "@fieldbook/test-servers";
import { evaluateQuery } from "./promql.fixture.ts";

const requestsPerDay = { 200: 980, 302: 10, 404: 500, 429: 4, 499: 2, 503: 4 };
const series = Object.fromEntries(
  Object.entries(requestsPerDay).map(([code, count]) => [
    `http_requests_total{job="lb",code="${code}"}`,
    `0+${count}x30`,
  ]),
);

export default trial({
  tools: ["promtool"],
  async run({ blocks, dir, testCase, control }) {
    const query = blocks["availability.promql"]!;
    const check = async (expression: string): Promise<string> => {
      const percent = (100 * (await evaluateQuery(dir, expression, { interval: "1d", at: "30d", series }))).toFixed(2);
      const result = `availability is ${percent}%`;
      assert.equal(percent, "99.00", result);
      return result;
    };
    await testCase("1% of valid requests fail, are shed, or time out, among many 404s", () => check(query));
    await control("counting only 5xx responses as failures", () => check(query.replace("|429|499", "")));
  },
});
