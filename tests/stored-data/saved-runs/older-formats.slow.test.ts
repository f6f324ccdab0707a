import { readFileSync } from "node:fs";
import { join } from "node:path";
import { readCounterexample } from "@fieldbook/engine";
import { parseSavedTest } from "@fieldbook/host";
import { engineIdentity, readShard } from "@fieldbook/lab/node";
import { assert, expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../../packages/cli/src/fieldbook.fixture.ts";
import { replayRun } from "../../../packages/server/src/counterexamples/replay-run.ts";
import { submittedRunSchema } from "../../../packages/server/src/counterexamples/submitted-run.ts";

/** Files that 0.10.0 wrote. Only the path of the saved test's program has been edited. */
const locate = (name: string): string => join(import.meta.dirname, "testdata", "0.10.0", name);
const read = (name: string): string => readFileSync(locate(name), "utf8");
const { writeTempFile } = useTempDir();

it("converts a counterexample without losing anything", () => {
  const { says: message, ...rest } = JSON.parse(read("counterexample.json")) as Record<string, unknown>;
  const converted = readCounterexample(read("counterexample.json"));
  expect(converted).toEqual({ ...rest, message, format: "fieldbook counterexample 2" });
  expect(readCounterexample(JSON.stringify(converted))).toEqual(converted);
});

it("replays a counterexample with the same trace hash", async () => {
  const { code, out } = await runFieldbook("replay", locate("counterexample.json"));
  expect([code, out]).toEqual([1, expect.stringContaining("The run is identical, event for event.")]);
});

it("replays a counterexample that's stored in a thread", async () => {
  const counterexample = JSON.parse(read("counterexample.json")) as { readonly traceHash: string };
  const parsed = await submittedRunSchema["~standard"].validate({ counterexample });
  assert(parsed.issues === undefined, JSON.stringify(parsed.issues));
  const replayed = replayRun(parsed.value, engineIdentity());
  expect(replayed).toMatchObject({ system: "raft", traceHash: counterexample.traceHash });
});

it("converts a saved test", () => {
  const { says: message } = JSON.parse(read("test-run.json")) as Record<string, unknown>;
  const saved = parseSavedTest(read("test-run.json"), "test-run.json");
  expect(saved).toMatchObject({
    format: "fieldbook test 2",
    message,
    request: { duration: 1_000_000 },
    decisions: { format: "fieldbook counterexample 2" },
  });
  expect(saved!.run.handled.some(({ deliveryKey }) => deliveryKey >= 0)).toBe(true);
  expect(JSON.stringify(saved)).not.toMatch(/"(says|lasts|fate)"/);
});

it("replays a saved test with the trace hash that 0.10.0 printed", async () => {
  const text = read("test-run.json").replace('"./node.mjs"', JSON.stringify(locate("node.mjs")));
  const { code, out } = await runFieldbook("replay", writeTempFile("test-run.json", text), "--json");
  expect([code, JSON.parse(out)]).toMatchObject([1, { trace: "fce2afcba377d498" }]);
});

it("keeps the message of a shard's first run without a verdict", () => {
  const shard = { ...(JSON.parse(read("shard-1.json")) as object), firstUnknown: { seed: 7, says: "It timed out." } };
  expect(readShard("shard.json", JSON.stringify(shard)).firstUnknown).toEqual({ seed: 7, message: "It timed out." });
});

it("merges campaign shards, and keeps their messages", async () => {
  const { out } = await runFieldbook("campaign", "merge", locate("shard-1.json"), locate("shard-2.json"), "--json");
  const { violations } = JSON.parse(read("shard-1.json").replaceAll('"says":', '"message":')) as { violations: object };
  expect(JSON.parse(out)).toMatchObject({ runs: 300, violated: 214, violations });
});
