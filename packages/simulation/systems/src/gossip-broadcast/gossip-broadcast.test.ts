import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { runScript } from "../script.fixture.ts";
import type { Script, ScriptRun, Step } from "../script.fixture.ts";
import { correctSystem, gossipBroadcast } from "./gossip-broadcast.ts";
import type { BroadcastRequest } from "../shared/broadcast.ts";
import type { GossipBroadcastConfig, GossipBroadcastState } from "./gossip-broadcast.ts";

const defaultConfig = correctSystem.config;

const broadcast = (at: number, node: number, value: number): Step<BroadcastRequest> => [
  at,
  node,
  { type: "broadcast", value },
];

const run = (
  script: Script<BroadcastRequest>,
  config: Partial<GossipBroadcastConfig> = {},
): ScriptRun<GossipBroadcastState> =>
  runScript(gossipBroadcast, { ...defaultConfig, ...config }, { nodes: 4, ...script });

const listLogs = ({ nodes }: ScriptRun<GossipBroadcastState>): number[][] => nodes.map(({ state }) => state.delivered);

/** n4 is partitioned while the rumor is hot. */
const partitioned: Script<BroadcastRequest> = {
  clients: [[broadcast(0, 1, 7)]],
  faults: [{ kind: "isolation", node: "n4", at: 0, until: milliseconds(400) }],
};

describe("gossip broadcast (Demers et al. 1987)", () => {
  it("spreads a rumor to every node, then stops: section 1.4", () => {
    const { nodes, ...rest } = run({ clients: [[broadcast(0, 1, 7)]] }, { interest: 5 });
    expect(listLogs({ nodes, ...rest })).toEqual([[7], [7], [7], [7]]);
    expect(nodes.map(({ state }) => state.hot.size)).toEqual([0, 0, 0, 0]);
  });

  it("falls back to anti-entropy if a rumor dies out early: section 1.5", () => {
    expect(listLogs(run(partitioned))[3]).toEqual([7]);
  });

  it("repairs both sides in one anti-entropy exchange: section 1.3", () => {
    const split: Script<BroadcastRequest> = {
      nodes: 2,
      clients: [[broadcast(0, 1, 1)], [broadcast(0, 2, 2)]],
      faults: [{ kind: "partition", sides: [["n1"], ["n2"]], at: 0, until: milliseconds(300) }],
    };
    // Rumors are resent until they're acknowledged, but a crash loses them.
    const crashes = ["n1", "n2"].map((node) => ({ kind: "crash", node, at: 250_000, until: 260_000 }) as const);
    const withCrashes = { ...split, faults: [...split.faults!, ...crashes] };
    expect(listLogs(run(withCrashes)).map((log) => log.toSorted((a, b) => a - b))).toEqual([
      [1, 2],
      [1, 2],
    ]);
  });

  it("keeps an acknowledged message if the node crashes before spreading it", () => {
    const crash = { kind: "crash", node: "n1", at: milliseconds(6), until: milliseconds(50) } as const;
    const script: Script<BroadcastRequest> = { clients: [[broadcast(0, 1, 7)]], faults: [crash] };
    const { history, nodes } = run(script);
    expect(history[0]!.outcome).toBe("ok");
    expect(nodes.map(({ state }) => state.delivered)).toEqual([[7], [7], [7], [7]]);
    const volatile = { ...gossipBroadcast, durable: [] };
    expect(listLogs(runScript(volatile, defaultConfig, { nodes: 4, ...script }))).toEqual([[], [], [], []]);
  });

  it("deduplicates client requests", () => {
    const duplication = { kind: "duplication", rate: 1_000_000, at: 0, until: milliseconds(500) } as const;
    expect(listLogs(run({ clients: [[broadcast(0, 1, 7)]], faults: [duplication] }))).toEqual([[7], [7], [7], [7]]);
  });
});
