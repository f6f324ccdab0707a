import type { Fault } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import type { KeyValueRequest } from "../shared/key-value-clients.ts";
import { listOutputs, runScript } from "../script.fixture.ts";
import type { ScriptRun, Script, Step } from "../script.fixture.ts";
import { correctSystem, viewstampedReplication } from "./viewstamped-replication.ts";
import type { Ctx, State } from "./viewstamped-replication-state.ts";

const read = (at: number, node: number): Step<KeyValueRequest> => [at, node, { type: "read", key: 0 }];
const write = (at: number, node: number, value: number): Step<KeyValueRequest> => [
  at,
  node,
  { type: "write", key: 0, value },
];

const run = (script: Script<KeyValueRequest>): ScriptRun<State> =>
  runScript(viewstampedReplication, correctSystem.config, script);

const during = (kind: "crash" | "isolation", node: string, from: number, until: number): Fault => ({
  kind,
  node,
  at: milliseconds(from),
  until: milliseconds(until),
});

describe("Viewstamped Replication Revisited", () => {
  it("commits with acknowledgments from f backups, in one round trip: section 4.1", () => {
    const { history, nodes } = run({ clients: [[write(10, 1, 1), read(50, 1)]] });
    expect(listOutputs({ history })).toEqual([null, 1]);
    expect(history[0]!.returnedAt - history[0]!.calledAt).toBe(milliseconds(20));
    expect(nodes.map(({ state }) => [state.view, state.log.length, state.commit])).toEqual([
      [0, 2, 2],
      [0, 2, 2],
      [0, 2, 2],
    ]);
  });

  it("accepts requests at any replica and responds from the primary", () => {
    expect(listOutputs(run({ clients: [[write(10, 2, 1), read(50, 3)]] }))).toEqual([null, 1]);
  });

  it("doesn't commit without f backups", () => {
    const faults = [during("isolation", "n1", 0, 90)];
    const { history } = run({ clients: [[write(10, 1, 1)]], faults });
    expect(history[0]!.returnedAt).toBeGreaterThan(milliseconds(90));
  });

  it("replaces a silent primary and keeps committed operations: section 4.2", () => {
    const faults = [during("isolation", "n1", 50, 1_000)];
    const { history, nodes } = run({ clients: [[write(10, 1, 1), read(600, 2)]], faults });
    expect(listOutputs({ history })).toEqual([null, 1]);
    expect(nodes[0]!.state.view).toBe(0);
    expect(nodes.slice(1).map(({ state }) => state.view % 3)).not.toContain(0);
  });

  it("recovers a restarted replica's log from the primary: section 4.3", () => {
    const faults = [during("crash", "n3", 50, 60)];
    const script = { clients: [[write(10, 1, 1)]], faults };
    const { nodes, marks } = run(script);
    expect(marks.has("a replica recovered without a disk")).toBe(true);
    expect(nodes[2]!.state.status).toBe("normal");
    expect(nodes[2]!.state.store.get(0)).toBe(1);
    expect(run({ ...script, until: 60 }).nodes[2]!.state.status).toBe("recovering");
  });

  it("ignores recovery responses sent before a known restart", () => {
    const [state] = run({ clients: [] }).nodes.map((node) => node.state as State);
    const lives = new Map([
      ["n1", 5],
      ["n2", 7],
      ["n3", 0],
    ]);
    const recovering: State = { ...state!, status: "recovering", lives, responses: new Map() };
    const ctx = { self: "n1", nodes: ["n1", "n2", "n3"], mark: () => {} } as unknown as Ctx;
    const countResponsesAfter = (incarnation: number): number => {
      const body = {
        type: "recovery-response",
        view: 0,
        life: 5,
        log: null,
        commit: 0,
        lives: [["n2", incarnation]],
      } as const;
      viewstampedReplication.on["recovery-response"](recovering, { src: "n2", dest: "n1", body }, ctx);
      return recovering.responses.size;
    };
    expect([countResponsesAfter(0), countResponsesAfter(7)]).toEqual([0, 1]);
  });

  it("reports that the group is lost when more than f replicas lose their state at once", () => {
    const faults = [during("crash", "n2", 50, 60), during("crash", "n3", 50, 60)];
    const { history, nodes } = run({ clients: [[write(10, 1, 1), read(500, 2)]], faults });
    expect(history[1]!.outcome).toBe("open");
    expect(history[1]!.returnedAt).toBe(Infinity);
    expect(nodes.slice(1).map(({ state }) => state.status)).toEqual(["recovering", "recovering"]);
  });

  it("catches up a replica that was down: section 5.2", () => {
    const faults = [during("isolation", "n3", 5, 60)];
    const { nodes } = run({ clients: [[write(10, 1, 1), write(70, 1, 2)]], faults });
    expect(nodes[2]!.state.log).toHaveLength(2);
    expect(nodes[2]!.state.store.get(0)).toBe(2);
  });

  it("deduplicates requests: the client table", () => {
    const faults: readonly Fault[] = [
      { kind: "duplication", at: 0, until: milliseconds(1_000), from: ["c1"], rate: 1_000_000 },
    ];
    expect(run({ clients: [[write(10, 1, 1)]], faults }).nodes[0]!.state.log).toHaveLength(1);
  });
});
