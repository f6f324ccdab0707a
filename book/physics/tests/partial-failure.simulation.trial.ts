import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { runProgram, trial } from "@fieldbook/test-servers";

const command = fileURLToPath(new URL("../../../packages/cli/bin/fieldbook.mjs", import.meta.url));

/** Returns the percentage of requests that fail. */
async function errorRate(file: string): Promise<number> {
  const { exitCode, stdout, stderr } = await runProgram(process.execPath, [command, "simulate", file, "--runs", "1"]);
  assert.equal(exitCode, 0, stderr);
  const success = /^users .*? (?<percent>[\d.]+)(?: ± [\d.]+)? ?%/mu.exec(stdout)?.groups?.["percent"];
  assert.ok(success !== undefined, `the output has no users row: ${stdout}`);
  return 100 - Number(success);
}

export default trial({
  tools: ["node"],
  async run({ dir, blocks, testCase }) {
    const text = blocks["black-hole.yaml"]!;
    const simulate = async (name: string, change: (graph: string) => string): Promise<number> => {
      const file = join(dir, name);
      writeFileSync(file, change(text));
      return errorRate(file);
    };
    const withRetry = (graph: string): string =>
      graph.replace("balance:", "retry: { attempts: 2, backoff: fixed 10 ms }, balance:");
    const withRoundRobin = (graph: string): string => graph.replace("least-requests", "round-robin");
    const baseline = await simulate("baseline.yaml", (graph) => graph);
    await testCase("one of ten servers returns immediate errors", () => {
      assert.ok(baseline > 50);
      return `${baseline.toFixed(0)}% of requests fail`;
    });
    await testCase("at 20 requests per second instead of 500", async () => {
      const percent = await simulate("quiet.yaml", (graph) => graph.replace("500/s", "20/s"));
      assert.ok(percent < 15);
      return `only ${percent.toFixed(0)}% fail, because the healthy servers are often idle too`;
    });
    await testCase("with one retry", async () => {
      const percent = await simulate("retry.yaml", withRetry);
      assert.ok(percent > 20 && percent < baseline);
      return `${percent.toFixed(0)}% still fail, because the retry goes to the same idle server`;
    });
    await testCase("with one retry and round-robin balancing", async () => {
      const percent = await simulate("both.yaml", (graph) => withRoundRobin(withRetry(graph)));
      assert.ok(percent < 3);
      return `${percent.toFixed(0)}% fail`;
    });
  },
});
