import type { Fault } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { listOutputs, runScript } from "../script.fixture.ts";
import type { Script, ScriptRun, Step } from "../script.fixture.ts";
import type { LogConfig, LogRequest } from "./log-types.ts";
import { getController, findReplica } from "./log-state.ts";
import type { LogState } from "./log-state.ts";
import { correctSystem, partitionedLog } from "./partitioned-log.ts";

const { config: defaultConfig } = correctSystem;

/** n1 is the controller, n2 leads partition 0, n3 partition 1, n4 follows, n5 and n6 are applications. */
const publish = (at: number, node: number, partition: number, value: number): Step<LogRequest> => [
  at,
  node,
  { type: "publish", partition, value },
];

/** The fixture records the node as the key, so this replaces it with the partition. */
function run(script: Script<LogRequest>, config: Partial<LogConfig> = {}): ScriptRun<LogState> {
  const result = runScript(partitionedLog, { ...defaultConfig, ...config }, { nodes: 6, ...script });
  const history = result.history.map((operation) => ({
    ...operation,
    key: script.clients[operation.client]![operation.k]![2].partition,
  }));
  return { ...result, history };
}

const listLogs = ({ nodes }: ScriptRun<LogState>, partition: number): (number[] | undefined)[] =>
  ["n2", "n3", "n4"].map((broker) => findReplica(nodes, broker, partition)?.log.map(({ value }) => value));

const getLeader = ({ nodes }: ScriptRun<LogState>, partition: number): string =>
  getController(nodes).cluster.partitions.get(partition)!.leader;

const listProcessed = ({ nodes }: ScriptRun<LogState>): number[] =>
  nodes.flatMap(({ state }) => (state.role === "application" ? state.processed.map(([, , value]) => value) : []));

const crash = (node: string, from: number, until: number): Fault => ({
  kind: "crash",
  node,
  at: milliseconds(from),
  until: milliseconds(until),
});

describe("the partitioned log (Kreps et al. 2011 and later KIPs)", () => {
  it("acknowledges a record when all in-sync replicas have it, at its offset", () => {
    const result = run({ clients: [[publish(50, 5, 0, 7), publish(150, 5, 0, 8)], [publish(60, 6, 1, 9)]] });
    expect(listOutputs(result)).toEqual([0, 0, 1]);
    expect(listLogs(result, 0)).toEqual([
      [7, 8],
      [7, 8],
      [7, 8],
    ]);
    const early = run({ clients: [[publish(50, 5, 0, 7)]], faults: [crash("n4", 40, 900)], until: 140 });
    expect(early.history[0]!.outcome).toBe("open");
    expect(run({ clients: [[publish(50, 5, 0, 7)]], faults: [crash("n4", 40, 900)] }).history[0]!.outcome).toBe("ok");
  });

  it("elects an in-sync leader after a crash and keeps acknowledged records", () => {
    const result = run({ clients: [[publish(50, 5, 0, 7), publish(400, 5, 0, 8)]], faults: [crash("n2", 200, 700)] });
    expect(getLeader(result, 0)).not.toBe("n2");
    expect(listOutputs(result)).toEqual([0, 1]);
    expect(listLogs(result, 0)).toEqual([
      [7, 8],
      [7, 8],
      [7, 8],
    ]);
  });

  it("uses leader epochs to truncate records that only the old leader had (KIP-101)", () => {
    // Only n2 has 7. Then n3 becomes leader and writes 8 at the same offset.
    const sides = [
      ["n2", "n5"],
      ["n1", "n3", "n4", "n6"],
    ];
    const faults: Fault[] = [{ kind: "partition", sides, at: milliseconds(90), until: milliseconds(600) }];
    const clients = [[publish(100, 5, 0, 7)], [publish(500, 6, 0, 8)]];
    const result = run({ clients, faults, until: 1_500 }, { delivery: milliseconds(2_000) });
    expect(result.marks.get("a follower cut its log")?.times).toBeGreaterThan(0);
    expect(listLogs(result, 0)).toEqual([
      [8, 7],
      [8, 7],
      [8, 7],
    ]);
  });

  it("deduplicates a record that the producer resends to the next leader: KIP-98", () => {
    // Every replica has n5's record, but n2's responses don't reach n5.
    const faults: Fault[] = [
      { kind: "one-way-partition", from: ["n2"], to: ["n5"], at: 0, until: milliseconds(900) },
      crash("n2", 150, 900),
    ];
    const script: Script<LogRequest> = { clients: [[publish(100, 5, 0, 7)]], faults };
    expect(listLogs(run(script, { delivery: milliseconds(2_000) }), 0)[1]).toEqual([7]);
  });

  it("starts a new epoch with a log marker after giving up on a record: KIP-360", () => {
    const result = run({
      clients: [[publish(50, 5, 0, 7)], [publish(400, 5, 0, 8)]],
      faults: [crash("n1", 20, 600), crash("n2", 40, 600)],
    });
    expect(result.marks.get("a producer gave a record up")?.times).toBeGreaterThan(0);
    expect(listLogs(result, 0)[1]!.some((value) => value < 0)).toBe(true);
  });

  it("processes every record, reassigning partitions when a member crashes: NetDB 2011, section 3.2", () => {
    const clients = [
      [publish(50, 5, 0, 7), publish(300, 5, 0, 8)],
      [publish(60, 5, 1, 9), publish(310, 5, 1, 10)],
    ];
    const result = run({ clients, faults: [crash("n6", 200, 2_000)] });
    expect(listProcessed(result).toSorted((a, b) => a - b)).toEqual([7, 8, 9, 10]);
    const { group, offsets } = getController(result.nodes);
    expect(group.members).toEqual(["n5"]);
    expect([offsets.get(0)?.offset, offsets.get(1)?.offset]).toEqual([2, 2]);
  });
});
