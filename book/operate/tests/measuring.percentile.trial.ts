import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { runProgram, trial } from "@fieldbook/test-servers";

/** An hour in which a busy server responds within 2 s and an idle one within 0.1 s. */
const series = [
  { server: "busy", le: "0.1", perMinute: 0 },
  { server: "busy", le: "1", perMinute: 500 },
  { server: "busy", le: "2", perMinute: 1000 },
  { server: "busy", le: "+Inf", perMinute: 1000 },
  { server: "idle", le: "0.1", perMinute: 10 },
  { server: "idle", le: "1", perMinute: 10 },
  { server: "idle", le: "2", perMinute: 10 },
  { server: "idle", le: "+Inf", perMinute: 10 },
].map(({ server, le, perMinute }) => ({
  series: `http_request_duration_seconds_bucket{instance="${server}",le="${le}"}`,
  values: `0+${perMinute}x70`,
}));

/** 120 fast health checks per minute, and one slow user request. */
const healthChecks = ["0.1", "1", "2", "+Inf"].map((le) => ({
  series: `http_request_duration_seconds_bucket{path="/healthz",le="${le}"}`,
  values: "0+120x70",
}));
const userRequests = ["2", "+Inf"].map((le) => ({
  series: `http_request_duration_seconds_bucket{path="/",le="${le}"}`,
  values: "0+1x70",
}));

export default trial({
  tools: ["promtool", "promtool3"],
  async run({ blocks, dir, testCase, control }) {
    const query = blocks["p99.promql"]!.trim();
    /** Evaluates an expression by expecting no result and parsing promtool's failure message. */
    const evaluate = async (name: string, expression: string, input = series): Promise<number> => {
      const test = {
        tests: [
          {
            interval: "1m",
            input_series: input,
            promql_expr_test: [{ expr: expression, eval_time: "65m", exp_samples: [] }],
          },
        ],
      };
      writeFileSync(join(dir, name), JSON.stringify(test));
      const runWith = async (promtool: string): Promise<number> => {
        const { stdout, stderr } = await runProgram(promtool, ["test", "rules", name], { cwd: dir });
        const match = /got: ?\{[^}]*\} ([\d.E+-]+)/u.exec(stdout + stderr);
        assert.ok(match, stdout + stderr);
        return Number(match[1]);
      };
      const seconds = await runWith("promtool");
      assert.ok(Math.abs(seconds - (await runWith("promtool3"))) < 0.001, "Prometheus 2 and 3 disagree");
      return seconds;
    };
    await testCase("a busy server responds within 2 s and an idle one within 0.1 s", async () => {
      const seconds = await evaluate("p99.json", query);
      assert.ok(seconds > 1.9 && seconds <= 2, String(seconds));
      return `the overall p99 is ${seconds.toFixed(2)} s`;
    });
    await testCase("a slow service shares a Prometheus with a much busier, fast service or cluster", async () => {
      for (const label of ["job", "cluster"]) {
        const fast = ["0.1", "1", "2", "+Inf"].map((le) => ({
          series: `http_request_duration_seconds_bucket{${label}="fast",le="${le}"}`,
          values: "0+1000000x70",
        }));
        assert.ok((await evaluate(`${label}.json`, `max(${query})`, [...series, ...fast])) > 1.9);
      }
      return "each gets its own p99";
    });
    // Every request takes 0.2 s, but a rollout has moved one bucket boundary on half the servers.
    const mixedBuckets = ["0.25", "0.3"].flatMap((boundary, version) =>
      [boundary, "10", "+Inf"].map((le) => ({
        series: `http_request_duration_seconds_bucket{version="${version}",le="${le}"}`,
        values: "0+1000x70",
      })),
    );
    const checkMixedBuckets = async (expression: string): Promise<string> => {
      const seconds = await evaluate("mixed.json", expression, mixedBuckets);
      const result = `the p99 is ${seconds.toFixed(2)} s for requests that take 0.2 s`;
      assert.ok(seconds <= 0.3, result);
      return result;
    };
    await testCase("two versions use different buckets, grouped by version", () =>
      checkMixedBuckets(`max(${query.replace("le)", "le, version)")})`),
    );
    await control("two versions use different buckets, summed together", () => checkMixedBuckets(query));
    await control("counting health checks on a quiet service", async () => {
      const seconds = await evaluate("health.json", query, [...healthChecks, ...userRequests]);
      assert.ok(seconds > 1, `the p99 is ${seconds.toFixed(2)} s, although every user waits over a second`);
    });
    await control("averaging the two servers' percentiles", async () => {
      const seconds = await evaluate("mean.json", `avg(${query.replace("le)", "le, instance)")})`);
      assert.ok(seconds > 1.9, `the result is ${seconds.toFixed(2)} s, although half the requests took longer`);
    });
  },
});
