import type { ClaimScene, ShardPicture } from "@fieldbook/lab/internal";

export const shuffleShardingScene: ClaimScene<ShardPicture> = {
  title: "One bad customer, and shuffle sharding",
  setup: "Each customer gets {shard} of {instances} servers at random, and stays up as long as any of them does.",
  result: "{harmed:1}% of customers go down",
  sliders: [
    { parameter: "shard", label: "Servers per customer", from: 1, to: 3, step: 1 },
    { parameter: "instances", label: "Servers", from: 4, to: 8, step: 1, sets: "servers" },
  ],
  picture: { kind: "pool", shows: "shards", servers: 8 },
  description: "Servers as rows, and a column for each set of servers that a customer can be assigned.",
  clock: { unit: "step" },
  from: 10,
  until: 16,
  seconds: 10,
  captions: {
    start: "One customer is about to send a request that crashes any server it reaches.",
    broken: "**The request crashes one server.** Everyone else who used it still has another.",
    "shard-down":
      "**Retries crash the rest of that customer's shard.** Only customers with exactly the same set go down.",
  },
  liveCaptions: {
    start: "One customer is about to send a request that crashes any server it reaches.",
    broken: "**The request crashes a server.**",
    "shard-down": "**That customer's whole shard is down.**",
  },
  watch: {
    from: 0,
    until: 10,
    seconds: 8,
    title: "Each customer gets two of eight servers, at random.",
    text: "There are 28 possible pairs, one per column. A customer stays up as long as either of its servers does.",
    captions: { start: "Customers spread out over all 28 pairs." },
  },
  why: {
    label: "Two servers each",
    title: "Only one pair in 28 loses both servers.",
    text: "Twelve other pairs share one server with the bad customer, but their second server keeps them up. The other 15 pairs don't notice.",
  },
  fixes: [
    {
      parameters: { shard: 3 },
      label: "Three servers each",
      title: "With 56 possible sets, an exact match is even rarer.",
      text: "A customer now goes down only if it shares all three servers with the bad one.",
      price: "The bad customer crashes three servers, so {touched:0}% of customers lose some capacity.",
    },
  ],
};
