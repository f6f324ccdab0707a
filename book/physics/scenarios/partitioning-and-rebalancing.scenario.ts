import { exponential, keyedRandom, milliseconds, naturalLogarithm, seconds } from "@fieldbook/kernel";
import type { AnyExperiment, Fault } from "@fieldbook/lab";
import { choice, consistentHashingSystem, flag, integer, scenario } from "@fieldbook/lab";
import { smallModel } from "../../modeling/small-model.ts";
import { createOwnerRecorder } from "./rebalancing-events.ts";

const partitioning = choice(
  "partitioning",
  { remainder: "hash mod N", ring: "consistent hashing" },
  "remainder",
  "Either the hash modulo the server count, or the next server on a hash ring.",
);

interface Point {
  readonly at: number;
  readonly server: number;
}

/** Returns the server at the first point at or after the hash, wrapping around the ring. */
function findNextOnRing(points: readonly Point[], hash: number): number {
  let low = 0;
  let high = points.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (points[middle]!.at < hash) low = middle + 1;
    else high = middle;
  }
  return points[low % points.length]!.server;
}

/** Adds servers and counts the customers whose data has to move. */
export const oneMoreServer: AnyExperiment = smallModel({
  id: "one-more-server",
  title: "Adding a server",
  summary:
    "10,000 customers are spread across servers by a hash of their ID, and then servers are added, one by default. Each " +
    "server has 100 points on the ring.",
  leavesOut: "Every customer has the same amount of data.",
  parameters: {
    servers: integer(
      "initial servers",
      { min: 1, max: 50, default: 10 },
      "The number of servers before any are added.",
    ),
    place: partitioning,
    added: integer("servers added", { min: 1, max: 50, default: 1 }, "They all join at once."),
  },
  metrics: { moved: { label: "customers whose data moves", unit: "", digits: 0 } },
  chart: { metric: "moved", parameter: "servers", at: [1, 2, 4, 6, 10, 15, 20] },
  measure(values, seed, record) {
    const random = keyedRandom(seed);
    const total = values.servers + values.added;
    const recordOwners = record && createOwnerRecorder(record, values.servers, total, values.place === "ring");
    const points = Array.from({ length: total * 100 }, (_, point) => ({
      at: random.u32(1, point),
      server: Math.floor(point / 100),
    })).toSorted((a, b) => a.at - b.at);
    const before = points.filter(({ server }) => server < values.servers);
    let moved = 0;
    for (let customer = 0; customer < 10_000; customer += 1) {
      const hash = random.u32(2, customer);
      const from = values.place === "remainder" ? hash % values.servers : findNextOnRing(before, hash);
      const to = values.place === "remainder" ? hash % total : findNextOnRing(points, hash);
      if (from !== to) moved += 1;
      recordOwners?.(customer, hash, from, to);
    }
    return { moved };
  },
});

/** Measures the busiest shard's load when customers differ widely in size. */
export const busiestShard: AnyExperiment = smallModel({
  id: "busiest-shard",
  title: "The busiest shard",
  summary:
    "There are 10,000 customers, and customer k sends 1/k as many requests as the first. A hash spreads them " +
    "across the shards.",
  leavesOut: "Every request costs the same, and the distribution doesn’t change.",
  parameters: {
    shards: integer("shards", { min: 1, max: 500, default: 100 }, "The number of shards, each on its own server."),
    split: flag(
      "split the ten busiest customers",
      false,
      "Each of the ten busiest customers is spread across ten shards.",
    ),
  },
  metrics: { busiest: { label: "requests to the busiest shard", unit: "%", digits: 1 } },
  chart: { metric: "busiest", parameter: "shards", at: [2, 5, 10, 20, 50, 100, 200] },
  measure({ shards, split }, seed) {
    const random = keyedRandom(seed);
    const load = Array.from({ length: shards }, () => 0);
    let total = 0;
    for (let customer = 1; customer <= 10_000; customer += 1) {
      const parts = split && customer <= 10 ? 10 : 1;
      total += 1 / customer;
      for (let part = 0; part < parts; part += 1)
        load[random.below(shards, 1, customer, part)]! += 1 / customer / parts;
    }
    return { busiest: (100 * Math.max(...load)) / total };
  },
});

/** Customers keep writing while their data is being copied. */
export const copyAndCutOver: AnyExperiment = smallModel({
  id: "copy-and-switch",
  title: "Copy, then cut over",
  summary:
    "10,000 customers are copied to a new server one at a time, which takes an hour, and then they’re all cut " +
    "over. Each customer writes every two hours on average. Occasionally a process crashes partway through a " +
    "change: either the service between its two writes, or the log follower.",
  leavesOut: "Copying never fails, and no one writes during the cutover itself.",
  parameters: {
    minutes: integer("copy duration", { unit: "min", min: 1, max: 600, default: 60 }, "The total for all customers."),
    both: flag("dual writes", false, "During the copy, the service writes every change to both servers."),
    follow: flag(
      "follow the change log",
      false,
      "A follower applies the old server’s change log to the new one in order, starting from when the copy began.",
    ),
    crashes: integer(
      "crashes per 1,000 changes",
      { min: 0, max: 500, default: 1 },
      "How often a process crashes before writing a change to the new server.",
    ),
    waits: flag(
      "wait for the log before cutting over",
      true,
      "When on, writes pause until the new server has every change. When off, the cutover is immediate, with " +
        "the follower 10 s behind.",
    ),
  },
  metrics: { lost: { label: "customers who lose data", unit: "", digits: 0 } },
  chart: { metric: "lost", parameter: "minutes", at: [1, 15, 30, 60, 120, 240] },
  measure({ minutes, both: dualWrites, follow, crashes, waits: waitsForLog }, seed) {
    const random = keyedRandom(seed);
    const customers = 10_000;
    const oldServer = new Uint32Array(customers);
    const newServer = new Uint32Array(customers);
    const log: { readonly at: number; readonly customer: number; readonly revision: number }[] = [];
    let copied = 0;
    const copyUntil = (time: number): void => {
      for (; copied < customers && (minutes * copied) / customers <= time; copied += 1)
        newServer[copied] = oldServer[copied]!;
    };
    const isCrash = (stream: number, change: number, attempt = 0): boolean =>
      random.unit(stream, change, attempt) < crashes / 1_000;
    for (let write = 0, at = 0; ; write += 1) {
      at += (-naturalLogarithm(1 - random.unit(1, write)) * 120) / customers;
      copyUntil(Math.min(at, minutes));
      if (at >= minutes) break;
      const customer = random.below(customers, 2, write);
      const revision = (oldServer[customer]! += 1);
      log.push({ at, customer, revision });
      if (dualWrites && !isCrash(3, write)) newServer[customer] = revision;
    }
    // The follower stores its offset after each change, so it retries the same change after a crash.
    const backlog = follow ? log.length : 0;
    for (let offset = 0, attempt = 0; offset < backlog;) {
      const { at, customer, revision } = log[offset]!;
      if (!waitsForLog && at > minutes - 1 / 6) break;
      attempt += 1;
      if (isCrash(4, offset, attempt)) continue;
      newServer[customer] = Math.max(newServer[customer]!, revision);
      offset += 1;
    }
    return { lost: oldServer.reduce((sum, revision, customer) => sum + (newServer[customer]! < revision ? 1 : 0), 0) };
  },
});

/** Nodes are replaced with empty ones, one at a time. */
export const rollingReplacement: AnyExperiment = smallModel({
  id: "rolling-replacement",
  title: "Replacing all nodes",
  summary:
    "Twelve nodes hold three replicas of 10,000 customers’ data. One at a time, each is replaced with an empty " +
    "machine, which restores its data from the other replicas within an hour.",
  leavesOut: "Nothing else fails, and no one checks how many replicas are left.",
  parameters: {
    every: integer(
      "replacement interval",
      { unit: "min", min: 1, max: 120, default: 10 },
      "Applies whether or not the previous node has restored its data.",
    ),
  },
  metrics: { lost: { label: "customers whose data is lost", unit: "", digits: 0 } },
  chart: { metric: "lost", parameter: "every", at: [1, 5, 10, 15, 20, 30, 45, 60] },
  measure({ every: intervalMinutes }, seed) {
    const random = keyedRandom(seed);
    const nodes = 12;
    const restoreMinutes = 60;
    let lost = 0;
    for (let customer = 0; customer < 10_000; customer += 1) {
      const first = random.below(nodes, 1, customer);
      // Picks three distinct nodes by choosing the second and third from the remaining ones.
      const second = (first + 1 + random.below(nodes - 1, 2, customer)) % nodes;
      let third = random.below(nodes - 2, 3, customer);
      for (const taken of [first, second].toSorted((a, b) => a - b)) if (third >= taken) third += 1;
      const steps = [first, second, third].flatMap((node, replica) => [
        { at: node * intervalMinutes, replica, hasData: false },
        { at: node * intervalMinutes + random.unit(4, customer, replica) * restoreMinutes, replica, hasData: true },
      ]);
      const hasData = [true, true, true];
      for (const step of steps.toSorted((a, b) => a.at - b.at)) {
        hasData[step.replica] = step.hasData && hasData.some(Boolean);
      }
      if (!hasData.some(Boolean)) lost += 1;
    }
    return { lost };
  },
});

const customers = 50;
const readers = 5;
const servers = ["n1", "n2", "n3", "n4", "n5"];
const added = "n6";

/** Each customer is written once and then only read. */
const preloadedStore = consistentHashingSystem.with({
  workload: (base) => ({
    ...base,
    next(client, k, draws) {
      const index = k * readers + client;
      const key = index < customers ? index : draws.below(customers, 7);
      const common = { key, node: 0, think: 0 };
      return index < customers
        ? { f: "put", ...common, input: index, body: { type: "put", key, item: index } }
        : { f: "get", ...common, input: null, body: { type: "get", key } };
    },
  }),
});

const addedAt = seconds(8);
const rebalanceEnd = seconds(30);

/** Servers can't serve requests while they're handing off data. */
export const rebalanceRate: AnyExperiment = scenario({
  id: "moving-speed",
  title: "Moving data while it’s in use",
  summary:
    "Five servers hold three replicas of 50 customers’ data, placed by consistent hashing. After 8 s, a sixth " +
    "server joins and receives its share. Sending or storing one customer’s data keeps a server busy for 50 ms.",
  system: preloadedStore,
  parameters: {
    batch: integer(
      "customers moved at a time",
      { min: 1, max: 50, default: 50 },
      "How many customers a server sends to the new one in each batch, at most once per second.",
    ),
  },
  leavesOut: "Writes during the move. Requests take no time apart from network latency.",
  setup({ batch }) {
    const busy = [...servers, added].map((node): Fault => ({
      kind: "slow-node",
      node,
      at: addedAt,
      until: rebalanceEnd,
      by: milliseconds(50),
      each: "carts",
    }));
    return {
      nodes: servers.length + 1,
      clients: readers,
      calls: { pause: milliseconds(200), timeout: milliseconds(500), asks: servers },
      duration: rebalanceEnd,
      measuredFrom: addedAt,
      latency: exponential(milliseconds(2), milliseconds(1)),
      config: { batch, repair: seconds(1), patience: milliseconds(200) },
      faults: [
        { kind: "operator", at: addedAt, until: rebalanceEnd, command: "add", nodes: [servers[0]!], data: added },
        ...busy,
      ],
    };
  },
});
