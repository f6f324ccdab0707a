import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { runSystemChunk } from "@fieldbook/lab";
import { findSystem } from "@fieldbook/systems";
import { expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";
import { describeTally } from "./campaign-text.ts";

const { dir } = useTempDir();
const getTempPath = (name: string): string => join(dir, name);

const runCampaign = (...args: readonly string[]) => runFieldbook("campaign", ...args);

it("matches its merged shards, even if one was interrupted", { timeout: 120_000 }, async () => {
  const run = ["phi-accrual", "--threads", "1"];
  const shardArgs = [...run, "--from", "11", "--checkpoint", getTempPath("b.json")];
  await runCampaign(...shardArgs, "--runs", "5");
  // Simulate a killed campaign, whose checkpoint has the seeds so far and is marked incomplete.
  writeFileSync(
    getTempPath("b.json"),
    readFileSync(getTempPath("b.json"), "utf8").replace('"complete": true', '"complete": false'),
  );
  writeFileSync(getTempPath("a.json"), (await runCampaign(...run, "--runs", "10", "--json")).out);
  expect((await runCampaign("merge", getTempPath("a.json"), getTempPath("b.json"))).err).toContain(
    "b.json is incomplete",
  );

  expect((await runCampaign(...shardArgs, "--runs", "10")).code).toBe(0);
  const fullRun = await runCampaign(...run, "--runs", "20", "--json");
  expect(fullRun.code).toBe(0);
  expect(await runCampaign("merge", getTempPath("b.json"), getTempPath("a.json"), "--json")).toEqual(fullRun);
});

it("explains how to run the seeds it skipped after repeated timeouts", () => {
  const system = findSystem("phi-accrual");
  const tally = runSystemChunk(system, { settings: {}, firstSeed: 11, count: 2, checked: 0 });
  expect(describeTally({ system, settings: {}, seeds: 2 }, tally)).not.toContain("Stopped");
  const text = describeTally({ system, settings: {}, seeds: 1_500 }, tally);
  expect(text).toContain(
    "Stopped early with exit code 2: 3 runs in a row didn't finish, so the other 1,498 were skipped.",
  );
  expect(text).toContain("add --from 13 --runs 1498.");
});

it("rejects another campaign's checkpoint", async () => {
  const args = ["phi-accrual", "--threads", "1", "--checkpoint", getTempPath("phi.json")];
  expect((await runCampaign(...args, "--runs", "5")).code).toBe(0);
  const other = await runCampaign(...args, "--runs", "5", "--faults", "messages,pause", "--strength", "30");
  expect(other).toMatchObject({ code: 2, err: expect.stringContaining('differ in the setting "kinds"') as string });
  expect((await runCampaign(...args, "--runs", "4")).err).toContain("has seeds 1 to 5; this campaign runs 1 to 4.");
  expect((await runCampaign(...args, "--runs", "9")).out).toContain("in 0 of 9 runs");
});

it("runs an experiment that a file exports, and says which options need a system", async () => {
  const file = fileURLToPath(new URL("../../../../simulation/exercises/code/retry-policy/starter.ts", import.meta.url));
  const { code, out } = await runCampaign(file, "--runs", "10");
  expect(code).toBe(1);
  expect(out).toMatch(/violated in \d of 10 runs\n {2}Seed 3: .*the success rate is \d+%\./);
  expect(out).toContain(`fieldbook run ${file} --seed 3`);
  expect((await runCampaign(file, "--nodes", "3")).err).toContain("--nodes doesn't apply");
  expect(await runCampaign(file, "--runs", "10", "--timeout", "60")).toMatchObject({ code, out });
});

it("rejects an unknown search strategy instead of running the default one", async () => {
  const { code, err } = await runCampaign("phi-accrual", "--runs", "1", "--search", "feedbak");
  expect(code).toBe(2);
  expect(err).toContain('--search must be seeds or feedback; got "feedbak".');
});
