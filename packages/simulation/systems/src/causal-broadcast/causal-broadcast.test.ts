import type { FinishedRun } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { checkFinishedRun, runScript, withState } from "../script.fixture.ts";
import type { Script, ScriptRun, Step } from "../script.fixture.ts";
import { causalBroadcast, correctSystem } from "./causal-broadcast.ts";
import type { BroadcastRequest } from "../shared/broadcast.ts";
import type { CausalBroadcastConfig, CausalBroadcastState, Item } from "./causal-broadcast.ts";

const broadcast = (at: number, node: number, value: number): Step<BroadcastRequest> => [
  at,
  node,
  { type: "broadcast", value },
];
const read = (at: number, node: number): Step<BroadcastRequest> => [at, node, { type: "read" }];

// Unless a test overrides it, members only compare vectors after 10 s, so retransmission doesn't affect the results.
const run = (
  script: Script<BroadcastRequest>,
  config: Partial<CausalBroadcastConfig> = {},
): ScriptRun<CausalBroadcastState> => runScript(causalBroadcast, { compare: milliseconds(10_000), ...config }, script);

const listLogs = ({ nodes }: ScriptRun<CausalBroadcastState>): number[][] =>
  nodes.map(({ state }) => state.delivered.map(({ value }) => value));

/** n1 posts a question and n2 replies, but the question reaches n3 late. */
const question: Script<BroadcastRequest> = {
  clients: [[broadcast(0, 1, 1)], [broadcast(10, 2, 2)]],
  slow: [["n1", "n3", 60]],
};

describe("causal broadcast (Birman, Schiper, Stephenson 1991)", () => {
  it("delays a reply until the question is delivered: step 2", () => {
    expect(listLogs(run(question))[2]).toEqual([1, 2]);
    expect(run(question).marks.get("a third member's message was awaited")?.times).toBe(1);
  });

  it("doesn't order concurrent messages", () => {
    const concurrent: Script<BroadcastRequest> = { clients: [[broadcast(0, 1, 1)], [broadcast(0, 2, 2)]] };
    expect(listLogs(run(concurrent)).slice(0, 2)).toEqual([
      [1, 2],
      [2, 1],
    ]);
  });

  it("timestamps a message with its sender's vector clock: step 1", () => {
    const vectors = run(question).nodes[0]!.state.delivered.map(({ vector }) => vector);
    expect(vectors).toEqual([
      [1, 0, 0],
      [1, 1, 0],
    ]);
  });

  it("retransmits lost messages", () => {
    const isolation = { kind: "isolation", node: "n3", at: 0, until: milliseconds(100) } as const;
    const lost: Script<BroadcastRequest> = {
      clients: [[broadcast(0, 1, 1), broadcast(120, 1, 2)]],
      faults: [isolation],
    };
    expect(listLogs(run(lost))[2]).toEqual([]);
    expect(listLogs(run(lost, { compare: milliseconds(60) }))[2]).toEqual([1, 2]);
  });

  it("recovers its deliveries from disk after a crash", () => {
    const crash = { kind: "crash", node: "n2", at: milliseconds(50), until: milliseconds(60) } as const;
    const { nodes } = run({
      clients: [[broadcast(0, 1, 1)], [broadcast(10, 2, 2), broadcast(80, 2, 3)]],
      faults: [crash],
    });
    expect(nodes[2]!.state.delivered.at(-1)).toEqual({ sender: 1, vector: [1, 2, 0], value: 3 });
  });

  it("deduplicates client requests", () => {
    const duplication = { kind: "duplication", from: ["c1"], rate: 1_000_000, at: 0, until: milliseconds(50) } as const;
    const script: Script<BroadcastRequest> = { clients: [[broadcast(0, 1, 1)]], faults: [duplication] };
    expect(listLogs(run(script))[0]).toEqual([1]);
  });
});

describe("the causal broadcast properties detect", () => {
  const outcome = run({ clients: [[broadcast(0, 1, 1), read(50, 1)], [broadcast(10, 2, 2)]] });
  const item = (sender: number, value: number): Item => ({ sender, vector: [0, 0, 0], value });

  const getVerdict = (id: string, finished: FinishedRun<CausalBroadcastState>): string =>
    checkFinishedRun(
      correctSystem.properties.find((property) => property.id === id)!,
      finished,
    );

  it("a message that nobody broadcast", () => {
    expect(getVerdict("nothing-invented", outcome)).toBe("");
    expect(getVerdict("nothing-invented", withState(outcome, 1, { delivered: [item(0, 9)] }))).toBe(
      "n2 delivered 9, which nobody broadcast.",
    );
  });

  it("a lost acknowledged message", () => {
    expect(getVerdict("acknowledged-delivered", outcome)).toBe("");
    let lost = withState(outcome, 0, { delivered: [item(0, 1)] });
    lost = withState(withState(lost, 1, { delivered: [item(0, 1)] }), 2, { delivered: [item(0, 1)] });
    expect(getVerdict("acknowledged-delivered", lost)).toBe(
      "2 was acknowledged, and at the end no member has delivered it.",
    );
  });
});
