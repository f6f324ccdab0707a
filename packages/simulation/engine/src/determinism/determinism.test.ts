import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { guarded, replacements } from "./guard.ts";
import type { Body, Message } from "../network/message.ts";
import { calmNetwork } from "../network/network.ts";
import type { Context } from "../nodes/node.ts";
import { defineNode } from "../nodes/node.ts";
import type { Run } from "../simulation/run.ts";
import { simulate } from "../simulation/simulate.ts";

interface State {
  readonly seen: Map<string, number>;
  value: unknown;
}

type Handler = (state: State, message: Message, ctx: Context<Body, Body>) => void;

/** Runs two nodes that call `handler` for every message. Each of three clients sends three requests. */
function run(handler: Handler, checked = false): Run {
  const node = defineNode<State, Body & { readonly type: "go" }, Body & { readonly type: "ok" }>({
    name: "suspect",
    durable: [],
    init: () => ({ seen: new Map(), value: null }),
    on: { go: (state, message, ctx) => handler(state, message, ctx) },
    timers: { later() {} },
  });
  return simulate(
    {
      node,
      config: undefined,
      nodes: 2,
      network: calmNetwork(milliseconds(1)),
      faults: [],
      workload: {
        clients: 3,
        timeout: milliseconds(50),
        next: (_client, k) =>
          k < 3
            ? { f: "go", input: null, body: { type: "go" as const }, node: k % 2, think: milliseconds(1) }
            : undefined,
        complete: () => ({ outcome: "ok", output: null }),
      },
      until: milliseconds(500),
    },
    1,
    { checked },
  );
}

let calls = 0;

describe("nondeterministic globals", () => {
  it.each<readonly [string, Handler, string]>([
    [
      "the wall clock",
      (state) => void (state.value = Date.now()),
      "Date, which isn't deterministic. Replace it with ctx.now()",
    ],
    [
      "a date",
      (state) => void (state.value = new Date().getTime()),
      "Date, which isn't deterministic. Replace it with ctx.now()",
    ],
    [
      "Math.random",
      (state) => void (state.value = Math.random()),
      "Math.random, which isn't deterministic. Replace it with ctx.random(bound, label)",
    ],
    [
      "performance.now",
      (state) => void (state.value = performance.now()),
      "performance.now, which isn't deterministic. Replace it with ctx.monotonic()",
    ],
    [
      "process.hrtime",
      (state) => void (state.value = process.hrtime()),
      "process.hrtime, which isn't deterministic. Replace it with ctx.monotonic()",
    ],
    [
      "the process ID",
      (state) => void (state.value = process.pid + 1),
      "process.pid, which isn't deterministic. Replace it with ctx.self",
    ],
    [
      "a timer",
      () => void setTimeout(() => {}, 1),
      "setTimeout, which isn't deterministic. Replace it with ctx.timer(name, delay)",
    ],
    [
      "a microtask",
      () => queueMicrotask(() => {}),
      "queueMicrotask, which isn't deterministic. Replace it with ctx.timer(name, 0)",
    ],
    ["a promise", () => void Promise.resolve(), "Promise, which isn't deterministic. Replace it with ctx.call"],
    [
      "random bytes",
      (state) => void (state.value = crypto.randomUUID()),
      "crypto, which isn't deterministic. Replace it with ctx.random",
    ],
    ["the network", () => void fetch("http://127.0.0.1"), "fetch, which isn't deterministic. Replace it with ctx.send"],
    [
      "weak references",
      (state) => void (state.value = new WeakRef(state)),
      "WeakRef, which isn't deterministic. Replace it with a Map in the state",
    ],
    [
      "a locale",
      (state) => void (state.value = new Intl.NumberFormat()),
      "Intl, which isn't deterministic. Replace it with < and >",
    ],
  ])("blocks %s and suggests a replacement", (_, handler, expected) => {
    expect(() => run(handler)).toThrow(expected);
    expect(() => run(handler)).toThrow(/^n\d \(suspect\) at 0\.00\d{4} s: it used /);
  });

  it("are restored after the run, even if it throws", () => {
    const before = [Date, Math.random, globalThis.Promise, globalThis.setTimeout];
    run(() => {});
    expect(() => run((state) => void (state.value = Date.now()))).toThrow();
    expect([Date, Math.random, globalThis.Promise, globalThis.setTimeout]).toEqual(before);
    expect(Date.now()).toBeGreaterThan(0);
  });

  it("stay blocked in a nested run, and are restored once", () => {
    guarded(() => expect(() => run((state) => void (state.value = Math.random()))).toThrow("ctx.random"));
    expect(Math.random()).toBeLessThan(1);
  });

  it("each have a suggested replacement", () => {
    for (const [, replacement] of replacements) expect(replacement.length).toBeGreaterThan(5);
  });
});

describe("a nondeterministic handler is reported", () => {
  it("when it's async", () => {
    const handler = async (): Promise<void> => {
      await (undefined as unknown as PromiseLike<void>);
    };
    expect(() => run(handler as unknown as Handler)).toThrow("the handler is async");
  });

  it("when it depends on a module variable", () => {
    const countCalls: Handler = (state) => {
      calls += 1;
      state.value = calls;
    };
    expect(() => run(countCalls, true)).toThrow("it behaved differently when run twice on the same state and event");
    expect(() => run(countCalls)).not.toThrow();
  });

  it("when its output depends on Map order", () => {
    const logKeys: Handler = (state, message, ctx) => {
      state.seen.set(message.src, state.seen.size);
      for (const name of state.seen.keys()) ctx.log(name);
    };
    expect(() => run(logKeys, true)).toThrow("the insertion order of a Map or Set");
    const logSortedKeys: Handler = (state, message, ctx) => {
      state.seen.set(message.src, 1);
      for (const name of [...state.seen.keys()].toSorted()) ctx.log(name);
    };
    expect(() => run(logSortedKeys, true)).not.toThrow();
  });

  it("when its state depends on Map order", () => {
    const storeFirstKey: Handler = (state, message) => {
      state.seen.set(message.src, 1);
      [state.value] = state.seen.keys();
    };
    expect(() => run(storeFirstKey, true)).toThrow("the insertion order of a Map or Set");
  });

  it("but not one that only uses its context, and the check doesn't change the run", () => {
    const exerciseContext: Handler = (state, message, ctx) => {
      state.seen.set(message.src, ctx.random(1_000, "draw") + ctx.random(1_000, "draw"));
      ctx.cancel(ctx.timer("later", 1_000));
      ctx.disk.append("log", ctx.now());
      ctx.mark("busy");
      ctx.reply(message, { type: "ok" });
    };
    expect(run(exerciseContext, true).traceHash).toBe(run(exerciseContext).traceHash);
  });
});

describe("non-plain data is reported with its path", () => {
  const storeCycle: Handler = (state) => void (state.value = { state });
  const box = new (class Box {})();

  it.each<readonly [string, Handler, string]>([
    ["a state that contains itself", storeCycle, "state.value.state contains itself"],
    ["NaN", (state) => void (state.value = [0, NaN]), "state.value[1] is NaN"],
    ["a function", (state) => void (state.value = () => 1), "state.value is a function"],
    ["a class instance", (state) => void (state.value = new Map([["a", box]])), "an entry of state.value is a Box"],
    ["NaN in a message", (_, { src }, ctx) => ctx.send(src, { type: "go", n: NaN } as Body), "go.n is NaN"],
  ])("%s", (_, handler, expected) => {
    const full = `${expected}; state and messages hold JSON values, Map and Set.`;
    expect(() => run(handler, true)).toThrow(
      new RegExp(`^n\\d \\(suspect\\) at 0\\.00\\d{4} s: ${RegExp.escape(full)}$`),
    );
  });

  it("at the end of a run, even if handlers aren't checked", () => {
    expect(() => run(storeCycle)).toThrow("n1: state.value.state contains itself");
  });

  it("in a message, even if handlers aren't checked", () => {
    const sendCycle: Handler = (_, { src }, ctx) => {
      const parts: unknown[] = [];
      parts.push(parts);
      ctx.send(src, { type: "go", parts } as Body);
    };
    expect(() => run(sendCycle, true)).toThrow("go.parts[0] contains itself");
    expect(() => run(sendCycle)).toThrow(/The message "go" of n\d: it contains itself, or is nested too deep/);
  });
});
