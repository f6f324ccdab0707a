import { describe, expect, it } from "vitest";
import { createEmptyTally } from "../systems/system-campaign.ts";
import type { CampaignOrigin, CampaignShard } from "./campaign-shard.ts";
import { mergeShards, toCampaignShard, readShard } from "./campaign-shard.ts";

const origin: CampaignOrigin = { system: "raft", code: "0123456789ab", settings: { faults: "swarm" } };
const makeShard = (firstSeed: number, runs: number, changes: Partial<CampaignShard> = {}): CampaignShard => ({
  ...toCampaignShard(origin, { ...createEmptyTally(firstSeed), runs }, true),
  ...changes,
});
const merge = (...shards: readonly CampaignShard[]): CampaignShard =>
  mergeShards(shards.map((item, index) => ({ name: `${"abc"[index]!}.json`, shard: item })));

describe("campaign shards", () => {
  it("merge in any order", () => {
    expect(merge(makeShard(31, 70), makeShard(1, 10), makeShard(11, 20))).toEqual(makeShard(1, 100));
  });

  it.each([
    [
      "a gap",
      [makeShard(1, 10), makeShard(21, 10)],
      "Seeds 11 to 20 are missing between a.json and b.json. Run `campaign --from 11 --runs 10`",
    ],
    ["an overlap", [makeShard(1, 30), makeShard(21, 20)], "a.json and b.json overlap: both have seeds 21 to 30."],
    ["nested ranges", [makeShard(1, 30), makeShard(11, 5)], "both have seeds 11 to 15."],
    ["another system", [makeShard(1, 10), makeShard(11, 10, { system: "swim" })], 'their system: "raft" and "swim".'],
    [
      "different settings",
      [makeShard(1, 10), makeShard(11, 10, { settings: { faults: "swarm", nodes: 5 } })],
      'a.json and b.json differ in the setting "nodes": not set and 5.',
    ],
    ["different code", [makeShard(1, 10), makeShard(11, 10, { code: "ba9876543210" })], "differ in the code they ran"],
    ["an unfinished shard", [makeShard(1, 10), makeShard(11, 3, { complete: false })], "b.json is incomplete"],
  ])("are rejected with %s", (_, shards, message) => {
    expect(() => merge(...shards)).toThrow(message);
  });

  it("round-trip, and are rejected if they're corrupt", () => {
    const text = JSON.stringify(makeShard(1, 10));
    expect(readShard("a.json", text)).toEqual(makeShard(1, 10));
    expect(() => readShard("a.json", text.slice(0, -9))).toThrow("a.json isn't a campaign result: ");
    expect(() => readShard("a.json", "[]")).toThrow('"system" is missing');
    const invalid = JSON.stringify({ ...makeShard(1, 10), runs: "ten" });
    expect(() => readShard("a.json", invalid)).toThrow(`a.json isn't a campaign result: "runs" is invalid.`);
  });
});
