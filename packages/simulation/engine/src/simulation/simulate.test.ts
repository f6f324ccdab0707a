import { constant, keyedRandom, milliseconds, uniform } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { drawFaults } from "../faults/draw-faults.ts";
import type { Fault } from "../faults/fault.ts";
import type { Body } from "../network/message.ts";
import { calmNetwork } from "../network/network.ts";
import { defineNode } from "../nodes/node.ts";
import type { Run } from "./run.ts";
import type { RunInput } from "./run-input.ts";
import { simulate } from "./simulate.ts";
import { SimulationError } from "./simulation-error.ts";
import { TraceKind } from "./trace-kind.ts";
import type { Workload } from "../clients/workload.ts";

type Requests =
  | (Body & { readonly type: "count" })
  | (Body & { readonly type: "gossip"; readonly list: number[] })
  | (Body & { readonly type: "fail"; readonly code: number })
  | (Body & { readonly type: "ask" })
  | (Body & { readonly type: "throw" });
type Replies = Body & { readonly type: "count_ok"; readonly durable: number; readonly volatile: number };

interface State {
  durable: number;
  volatile: number;
  readonly received: number[];
}

/** Counts requests in a durable and a volatile field, and notifies its peers. */
const counter = defineNode<State, Requests, Replies>({
  name: "counter",
  durable: ["durable"],
  init: () => ({ durable: 0, volatile: 0, received: [] }),
  start(_state, ctx) {
    ctx.timer("tick", milliseconds(10));
  },
  on: {
    count(state, message, ctx) {
      state.durable += 1;
      state.volatile += 1;
      const list = [state.durable];
      ctx.broadcast({ type: "gossip", list });
      list.push(-1);
      ctx.reply(message, { type: "count_ok", durable: state.durable, volatile: state.volatile });
    },
    gossip(state, message, ctx) {
      ctx.assert(message.body.list.length === 1, "a message changed after it was sent");
      message.body.list.push(99);
      state.received.push(message.body.list[0]!);
    },
    fail: (_state, message, ctx) =>
      ctx.reply(message, { type: "error", code: message.body.code, text: "requested failure" }),
    ask: (_state, _message, ctx) => ctx.call("n2", { type: "count" }, "onCount", 5),
    throw() {
      throw new Error("error from the handler");
    },
  },
  replies: {
    onCount(state, reply, data, ctx) {
      if (reply.body.type === "count_ok") state.received.push(data, reply.body.durable);
      ctx.mark("got a reply");
    },
  },
  timers: {
    tick(_state, _data, ctx) {
      ctx.log(`tick ${ctx.now()} ${ctx.monotonic()}`);
      ctx.timer("tick", milliseconds(10));
    },
  },
  view: (state) => `${state.durable}/${state.volatile} ${state.received.join(",")}`,
});

/** One client that sends the given bodies to the given nodes, in order. */
function script(
  steps: readonly { body: Requests; node?: number; at?: number }[],
  timeout = 50,
): Workload<Requests, Replies> {
  return {
    clients: 1,
    timeout: milliseconds(timeout),
    next(_client, k) {
      const step = steps[k];
      if (step === undefined) return undefined;
      const notBefore = milliseconds(step.at ?? 0);
      return { f: step.body.type, input: null, body: step.body, node: step.node ?? 0, think: 0, notBefore };
    },
    complete: (_invocation, reply) => ({ outcome: "ok", output: [reply.durable, reply.volatile] }),
  };
}

type CounterInput = RunInput<State, Requests, Replies, undefined>;
const base: Omit<CounterInput, "workload"> = {
  node: counter,
  config: undefined,
  nodes: 3,
  network: calmNetwork(milliseconds(1)),
  faults: [],
  until: milliseconds(1_000),
};
const run = (overrides: Partial<CounterInput> & Pick<CounterInput, "workload">, seed = 1): Run =>
  simulate({ ...base, ...overrides }, seed, { record: true });
const countEvents = (result: Run, kind: number): number => result.trace.filter((entry) => entry.kind === kind).length;
const count: Requests = { type: "count" };

describe("a fault-free run", () => {
  const result = run({ workload: script([{ body: count }, { body: count }]) });

  it("adds latency in each direction and replies in order", () => {
    expect(result.history.map(({ calledAt, returnedAt, output }) => [calledAt, returnedAt, output])).toEqual([
      [0, 2_000, [1, 1]],
      [2_000, 4_000, [2, 2]],
    ]);
    expect(result.ended).toBe("clients-done");
  });

  it("is the same for any seed, whether or not it's recorded", () => {
    const input = { ...base, workload: script([{ body: count }, { body: count }]) };
    expect(simulate(input, 1).traceHash).toBe(result.traceHash);
    expect(simulate(input, 2).traceHash).toBe(result.traceHash);
    expect(simulate(input, 1).trace).toEqual([]);
  });

  it("delivers copies, so sender and receiver don't see each other's later changes", () => {
    expect(result.states.at(-1)?.text).toMatch(/1,2$/);
  });
});

describe("calls", () => {
  it("run their continuation with its data, once", () => {
    const network = { ...calmNetwork(milliseconds(1)), duplicate: 1_000_000 };
    const result = run({ network, workload: script([{ body: { type: "ask" } }]), outliveClients: true, until: 20_000 });
    expect(result.marks.get("got a reply")?.times).toBe(2); // the duplicated request makes a second call
    expect(countEvents(result, TraceKind.stale)).toBeGreaterThan(0);
  });
});

describe("crash and restart", () => {
  const crash: Fault = { kind: "crash", node: "n1", at: milliseconds(5), until: milliseconds(30) };
  const steps = [{ body: count }, { body: count, at: 10 }, { body: count, at: 70 }];

  it("keeps durable fields, resets volatile ones, and drops messages that arrive while it's down", () => {
    const result = run({ faults: [crash], workload: script(steps) });
    expect(result.history.map(({ outcome, output }) => [outcome, output])).toEqual([
      ["ok", [1, 1]],
      ["open", undefined],
      ["ok", [2, 1]],
    ]);
    expect(result.trace.some(({ kind, label }) => kind === TraceKind.drop && label === "receiver down")).toBe(true);
  });

  it("clears timers on restart", () => {
    const result = run({ nodes: 1, faults: [crash], workload: script(steps) });
    const ticks = result.trace.filter(({ kind }) => kind === TraceKind.timer).map(({ time }) => time);
    expect(ticks.slice(0, 2)).toEqual([milliseconds(40), milliseconds(50)]);
  });

  it("restarts when the last overlapping crash ends", () => {
    const longer: Fault = { ...crash, at: milliseconds(20), until: milliseconds(60) };
    const result = run({
      faults: [crash, longer],
      workload: script([
        { body: count, at: 40 },
        { body: count, at: 95 },
      ]),
    });
    expect(result.history.map(({ outcome }) => outcome)).toEqual(["open", "ok"]);
    expect(countEvents(result, TraceKind.restart)).toBe(1);
  });

  it.each<[Fault, string]>([
    [{ ...crash, node: "n9" }, 'Fault 0 (crash): it refers to "n9", but the system only has n1, n2, n3.'],
    [{ ...crash, node: "c1" }, 'Fault 0 (crash): it refers to "c1", but the system only has n1, n2, n3.'],
    [
      { kind: "partition", at: 0, until: 9, sides: [["n1"], ["m2"]] },
      'Fault 0 (partition): it refers to "m2", but the system only has n1, n2, n3, c1.',
    ],
    [{ ...crash, at: 9, until: 3 }, "Fault 0 (crash): it runs from 9 to 3 µs; it can't end before it starts."],
  ])("rejects unknown endpoints and invalid times", (fault, message) => {
    expect(() => run({ faults: [fault], workload: script(steps) })).toThrow(message);
  });
});

describe("partitions", () => {
  const at = 0;
  const until = milliseconds(60);
  const steps = [{ body: count }, { body: count, at: 80 }];
  const getFinalView = (result: Run, node: number): string =>
    result.states.findLast((state) => state.node === node)!.text;

  it("block both directions, then heal", () => {
    const fault: Fault = { kind: "partition", at, until, sides: [["n1"], ["n2"]] };
    const result = run({ faults: [fault], workload: script(steps), outliveClients: true, until: milliseconds(100) });
    expect(getFinalView(result, 1)).toBe("0/0 2");
    expect(getFinalView(result, 2)).toBe("0/0 1,2");
  });

  it("block only one direction when one-way", () => {
    const oneWay: Fault = { kind: "one-way-partition", at, until, from: ["n1"], to: ["c1"] };
    const reverse: Fault = { ...oneWay, from: ["c1"], to: ["n1"] };
    const lostResponse = run({ faults: [oneWay], workload: script(steps) });
    const lostRequest = run({ faults: [reverse], workload: script(steps) });
    expect(lostResponse.history.map(({ output }) => output)).toEqual([undefined, [2, 2]]);
    expect(lostRequest.history.map(({ output }) => output)).toEqual([undefined, [1, 1]]);
  });

  it("drop messages that are in flight when they start", () => {
    const fault: Fault = { kind: "partition", at: 500, until, sides: [["n1"], ["c1"]] };
    expect(run({ faults: [fault], workload: script(steps) }).history[0]!.outcome).toBe("open");
  });

  it("end one by one when they overlap", () => {
    const first: Fault = { kind: "partition", at, until, sides: [["n1"], ["c1"]] };
    const second: Fault = { ...first, until: milliseconds(20) };
    const result = run({ faults: [first, second], workload: script([{ body: count, at: 30 }]) });
    expect(result.history[0]!.outcome).toBe("open");
  });
});

describe("the network", () => {
  const sender = { clients: 1, timeout: milliseconds(50) };
  const many: Workload<Requests, Replies> = {
    ...sender,
    next: (_client, k) => (k < 400 ? { f: "count", input: null, body: count, node: 0, think: 0 } : undefined),
    complete: () => ({ outcome: "ok", output: null }),
  };
  const listArrivals = (result: Run): number[] =>
    result.trace.filter(({ kind, a, b }) => kind === TraceKind.deliver && a === 0 && b === 1).map(({ c }) => c);

  it("preserves each link's order unless reordering is enabled", () => {
    const jitter = { ...calmNetwork(0), latency: uniform(0, milliseconds(20)) };
    const inOrder = listArrivals(run({ network: jitter, workload: many, until: milliseconds(20_000) }));
    expect(inOrder).toEqual(inOrder.toSorted((a, b) => a - b));
    const reorder = { ...jitter, reorder: 300_000, reorderDelay: constant(milliseconds(50)) };
    const shuffled = listArrivals(run({ network: reorder, workload: many, until: milliseconds(20_000) }));
    expect(shuffled).not.toEqual(shuffled.toSorted((a, b) => a - b));
  });

  it("drops and duplicates messages at the configured rates", () => {
    const network = { ...calmNetwork(milliseconds(1)), loss: 200_000, duplicate: 100_000 };
    const result = run({ network, workload: many, until: milliseconds(60_000) });
    const sent = countEvents(result, TraceKind.send);
    const lost = result.trace.filter(({ kind, label }) => kind === TraceKind.drop && label === "loss").length;
    expect(Math.abs(lost / sent - 0.2)).toBeLessThan(0.04);
    expect(Math.abs(countEvents(result, TraceKind.duplicate) / (sent - lost) - 0.1)).toBeLessThan(0.04);
  });

  it("applies per-link overrides", () => {
    const network = { ...calmNetwork(milliseconds(1)), links: [{ from: "n1", to: "n2", loss: 1_000_000 }] };
    const result = run({ network, workload: script([{ body: count }]), outliveClients: true, until: 50_000 });
    expect(result.states.filter(({ node }) => node === 1).map(({ text }) => text)).toEqual(["0/0 "]);
  });

  it("leaves other random decisions unchanged when one link changes", () => {
    const lossy = { ...calmNetwork(0), latency: uniform(0, milliseconds(9)), loss: 100_000 };
    const clean = run({ network: lossy, workload: many, until: milliseconds(60_000) });
    const links = [{ from: "n1", to: "n2", loss: 0 }];
    const changed = run({ network: { ...lossy, links }, workload: many, until: milliseconds(60_000) });
    const listOperationTimes = (result: Run): number[][] =>
      result.history.map(({ calledAt, returnedAt }) => [calledAt, returnedAt]);
    expect(listOperationTimes(changed)).toEqual(listOperationTimes(clean));
    expect(changed.traceHash).not.toBe(clean.traceHash);
  });
});

describe("clocks", () => {
  it("apply offset to the wall clock, and drift to both clocks and to timers", () => {
    const fast = { offset: 7_000, drift: 100_000 };
    const result = run({ nodes: 1, clocks: [fast], workload: script([{ body: count, at: 15 }]) });
    const tick = result.trace.find(({ kind }) => kind === TraceKind.log)!;
    expect(tick.time).toBe(Math.ceil(10_000_000_000 / 1_100_000));
    expect(tick.label).toBe("tick 17000 10000");
  });
});

describe("clients", () => {
  it("leave a timed-out operation indeterminate, continue as a new process, and ignore the late reply", () => {
    const network = { ...calmNetwork(milliseconds(30)) };
    const result = run({ network, workload: script([{ body: count }, { body: count }], 50) });
    expect(result.history.map(({ process, outcome, returned }) => [process, outcome, returned])).toEqual([
      [0, "open", Infinity],
      [1, "open", Infinity],
    ]);
    expect(countEvents(result, TraceKind.stale)).toBe(1);
  });

  it.each([
    [11, "fail"],
    [13, "open"],
    [1_000, "open"],
  ] as const)("treat error %i as %s", (code, outcome) => {
    const result = run({ workload: script([{ body: { type: "fail", code } }]) });
    expect(result.history[0]).toMatchObject({ outcome, output: undefined });
  });

  it("treat an unknown request type as a definite failure", () => {
    const unknown = { type: "nonsense" } as unknown as Requests;
    expect(run({ workload: script([{ body: unknown }]) }).history[0]).toMatchObject({ outcome: "fail" });
  });
});

describe("client retries", () => {
  const retry = { attempts: 3, wait: milliseconds(5) };
  const crash: Fault = { kind: "crash", at: 0, until: milliseconds(500), node: "n1" };

  it("call the next server after a timeout", () => {
    const workload = { ...script([{ body: count }]), retry, servers: [0, 2] };
    const result = run({ workload, faults: [crash] });
    expect(result.history).toMatchObject([{ outcome: "ok", returnedAt: milliseconds(50 + 5 + 2) }]);
    expect(result.nodes.map(({ state }) => (state as State).durable)).toEqual([0, 0, 1]);
  });

  it("retry the same node up to the limit if no other can serve them", () => {
    const result = run({ workload: { ...script([{ body: count }, { body: count }]), retry }, faults: [crash] });
    const endsAt = 3 * milliseconds(50) + 2 * milliseconds(5);
    expect(result.history.map(({ calledAt, outcome }) => [calledAt, outcome])).toEqual([
      [0, "open"],
      [endsAt, "open"],
    ]);
  });

  it("leave a retried operation indeterminate, since the error may be for another attempt", () => {
    const rejected = script([{ body: { type: "fail", code: 11 } }]);
    const result = run({ workload: { ...rejected, retry } });
    expect(result.history[0]!.outcome).toBe("open");
    expect(result.endedAt).toBe(3 * milliseconds(2) + 2 * milliseconds(5));
    expect(() => run({ workload: { ...rejected, retry: { ...retry, attempts: 0 } } })).toThrow(
      '"retry.attempts" must be',
    );
    // An error is still a reply.
    const replied = run({ workload: { ...script([{ body: { type: "fail", code: 22 } }]), retry } });
    expect(replied).toMatchObject({ history: [{ outcome: "fail" }], endedAt: milliseconds(2) });
  });
});

describe("a run stops on", () => {
  it("a handler that throws, reporting the node, time, and message", () => {
    const attempt = (): Run => run({ workload: script([{ body: { type: "throw" } }]) });
    expect(attempt).toThrow(SimulationError);
    expect(attempt).toThrow("n1 (counter) at 0.001000 s: error from the handler");
  });

  it("the event limit, and reports it", () => {
    expect(run({ workload: script([{ body: count, at: 900 }]), maxEvents: 50 })).toMatchObject({
      ended: "events",
      events: 50,
    });
  });

  it("the time limit", () => {
    expect(run({ workload: script([{ body: count, at: 900 }]), until: milliseconds(100) }).ended).toBe("until");
  });

  it("a message to an unknown endpoint", () => {
    expect(() => run({ workload: script([{ body: count, node: 7 }]) })).toThrow(
      `c1 sent "count" to "n8", which doesn't exist`,
    );
  });
});

describe("random faults", () => {
  const episodes = {
    window: { from: 0, until: milliseconds(500) },
    partitions: { count: 20, duration: uniform(1_000, 200_000), oneWay: 500_000 },
    crashes: { count: 20, downtime: uniform(1_000, 200_000) },
  };
  const nodes = ["n1", "n2", "n3", "n4", "n5"];
  const faults = drawFaults(keyedRandom(4), episodes, nodes);

  it("fall within the window and have a node on each side", () => {
    expect(faults).toHaveLength(40);
    expect(faults.every(({ at, until }) => at >= 0 && at <= until && until <= episodes.window.until)).toBe(true);
    const sides = faults.flatMap((fault) => (fault.kind === "partition" ? [fault.sides] : []));
    expect(sides.length).toBeGreaterThan(3);
    expect(sides.every(([first, second]) => first!.length > 0 && first!.length + second!.length === 5)).toBe(true);
    expect(faults.some(({ kind }) => kind === "one-way-partition")).toBe(true);
  });

  it("are unchanged when fewer are generated", () => {
    const fewer = { ...episodes, partitions: { ...episodes.partitions, count: 3 } };
    expect(drawFaults(keyedRandom(4), fewer, nodes).slice(0, 3)).toEqual(faults.slice(0, 3));
    expect(drawFaults(keyedRandom(5), episodes, nodes)).not.toEqual(faults);
  });
});
