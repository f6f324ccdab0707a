import { exponential, keyedRandom, milliseconds, seconds } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { flag, integer, quorumRegisterSystem, raftSystem, scenario } from "@fieldbook/lab";
import { smallModel } from "../../modeling/small-model.ts";
import type { Recorder } from "@fieldbook/lab/internal";
import { mark, state } from "../../modeling/scene-events.ts";

/** Records each server's view, and the real state of the pool as a third group. Each step is one device per side. */
function recordAssignments(record: Recorder, assigned: readonly ReadonlySet<number>[], size: number): void {
  const picks = assigned.flatMap((taken, server) =>
    [...taken].map((address, step) => ({ server, address, at: step + 1 })),
  );
  const used = new Set<number>();
  for (const { server, address, at } of picks.toSorted((a, b) => a.at - b.at)) {
    const isDuplicate = used.has(address);
    used.add(address);
    record(state(at, `${server}/${address}`, "assigned"));
    record(state(at, server, `${size - at} look free`, "idle"));
    record(state(at, `2/${address}`, isDuplicate ? "twice" : "once"));
    record(state(at, 2, `${size - used.size} are free`, "idle"));
    if (!isDuplicate) continue;
    record(mark(at, "duplicate"));
    record({
      kind: "message",
      at,
      end: at + 1,
      from: `${server}/${address}`,
      to: `2/${address}`,
      label: "",
      tone: "bad",
    });
  }
}

/** Two partitioned servers assign addresses from the same pool. */
export const addressPool: AnyExperiment = smallModel({
  id: "address-pool",
  title: "Two servers, one address pool",
  summary:
    "Two DHCP servers have a pool of free addresses, 100 by default, and can’t reach each other. The same number " +
    "of new devices arrive on each side.",
  leavesOut: "Devices that leave, and addresses that are released before the partition heals.",
  parameters: {
    devices: integer(
      "new devices on each side",
      { min: 0, max: 100, default: 40 },
      "Devices that arrive during the partition.",
    ),
    shares: flag("split the pool", false, "Each server only assigns addresses from its own half."),
    perSide: integer("addresses for each side", { min: 1, max: 100, default: 50 }, "The pool holds twice this many."),
  },
  metrics: {
    doubles: { label: "addresses assigned twice", unit: "", digits: 0 },
    refused: { label: "devices without an address", unit: "", digits: 0 },
  },
  chart: { metric: "doubles", parameter: "devices", at: [0, 10, 20, 30, 40, 50, 60, 80, 100] },
  measure({ devices, shares: isSplit, perSide }, seed, record) {
    const random = keyedRandom(seed);
    const pool = Array.from({ length: 2 * perSide }, (_, address) => address);
    const assigned = [0, 1].map((server) => {
      const free = isSplit ? pool.filter((address) => address % 2 === server) : [...pool];
      const taken: number[] = [];
      for (let device = 0; device < devices && free.length > 0; device += 1) {
        taken.push(...free.splice(random.below(free.length, server, device), 1));
      }
      return new Set(taken);
    });
    if (record) recordAssignments(record, assigned, pool.length);
    const firstSide = assigned[0]!;
    const secondSide = assigned[1]!;
    const duplicates = [...firstSide].filter((address) => secondSide.has(address)).length;
    return { doubles: duplicates, refused: 2 * devices - firstSide.size - secondSide.size };
  },
});

/** One of three replicas is partitioned. Each client sticks to its own server. */
export const partitionedReplica: AnyExperiment = scenario({
  id: "cut-off-copy",
  title: "One of three replicas is partitioned",
  summary:
    "A value has three replicas, each with its own clients. One server can’t reach the others for five minutes, " +
    "but its clients can still reach it.",
  system: quorumRegisterSystem,
  parameters: {
    majority: flag(
      "require a majority",
      false,
      "When on, a read or write waits for two of the three replicas. When off, it waits for one.",
    ),
  },
  setup: ({ majority }) => ({
    nodes: 3,
    clients: 3,
    calls: { pause: seconds(10), timeout: milliseconds(300), asks: "own" },
    duration: seconds(300),
    config: { read: majority ? 2 : 1, write: majority ? 2 : 1, readRepair: majority },
    faults: [{ kind: "isolation", at: 0, until: seconds(301), node: "n3" }],
  }),
});

/** One of three servers in a consensus group is partitioned, and its clients may fail over. */
export const clientFailover: AnyExperiment = scenario({
  id: "next-server",
  title: "Clients of a partitioned server",
  summary:
    "Three servers agree on every write. One of them, with a third of the users, can’t reach the others for " +
    "five minutes.",
  system: raftSystem,
  parameters: {
    moves: flag("clients fail over", false, "After 300 ms with no response, a client tries the next server."),
  },
  setup: ({ moves: failsOver }) => ({
    nodes: 3,
    clients: 3,
    calls: {
      pause: seconds(10),
      timeout: milliseconds(300),
      asks: "own",
      writes: 100,
      ...(failsOver ? { retry: { attempts: 5, wait: 0 } } : {}),
    },
    duration: seconds(310),
    measuredFrom: seconds(10),
    latency: exponential(milliseconds(4), milliseconds(1)),
    config: { spares: 0, batch: 50, snapshotEvery: 50, heartbeat: milliseconds(250), electionTimeout: seconds(1) },
    faults: [{ kind: "isolation", at: seconds(5), until: seconds(311), node: "follower-1" }],
  }),
});
