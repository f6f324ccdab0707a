import type { ClaimScene, ShardPicture } from "@fieldbook/lab/internal";

export const shuffleShardingScene: ClaimScene<ShardPicture> = {
  title: "One bad customer, and shuffle sharding",
  setup: "Each customer gets {shard} of {instances} servers at random, and only goes down if it has no server left.",
  result: "#down of the other 999 customers go down",
  sliders: [
    { parameter: "shard", label: "Servers per customer", from: 1, to: 5, step: 1, atMost: "instances" },
    { parameter: "instances", label: "Servers", from: 4, to: 8, step: 1, sets: "servers" },
  ],
  picture: { kind: "pool", shows: "shards", servers: 8 },
  description: "Servers as rows, and a column for each set of servers that a customer can be assigned.",
  clock: { unit: "step" },
  from: 10,
  until: 20,
  frequency: "Sets are assigned at random, so some get more customers than others.",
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
  explanations: [
    {
      when: { "#sets": 1 },
      title: "Everyone shares every server, so everyone goes down.",
      text: "There’s only one possible set, which is the same as not sharding at all.",
    },
    {
      when: { shard: 1 },
      title: "Everyone on the bad customer’s server goes down.",
      text: "With one server each, this is ordinary sharding. About one customer in {instances} is down, and the rest don’t notice.",
    },
    {
      title: "Only customers with exactly the same set go down.",
      text: "There are #sets possible sets, so on average that’s one customer in #sets. Another #degraded lose some of their servers, but not all.",
    },
  ],
  goal: {
    text: "With eight servers, find the number per customer that takes down the fewest customers.",
    parameter: "shard",
    when: { "#down": [0, 15] },
    done: "Half of the servers gives the most sets, 70. But the bad customer now crashes half the fleet, and nearly everyone loses a server.",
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
    text: "That's 36 customers on average, and #down in this run. Twelve other pairs share one server with the bad customer, but their second server keeps them up.",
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
