import { expect, it } from "vitest";
import { asTheProtocolSays } from "./protocol-conformance.ts";
import { defineSystem } from "../system/define-system.ts";
import type { Body } from "../network/message.ts";
import { defineNode } from "../nodes/node.ts";
import { runSystem } from "../system/run-system.ts";
import type { Mutant } from "../system/system.ts";

type AddRequest = Body & { readonly type: "add" };
type SumReply = Body & { readonly type: "sum"; readonly value: number };
interface Config {
  readonly step: number;
}
interface State {
  readonly config: Config;
  sum: number;
  rests: number;
}

const adder = defineNode<State, AddRequest, SumReply, Config>({
  name: "adder",
  durable: ["sum"],
  init: (config) => ({ config, sum: 0, rests: 0 }),
  on: {
    add(state, message, ctx) {
      state.sum += state.config.step;
      ctx.mark("added");
      ctx.timer("rest", 5_000);
      ctx.reply(message, { type: "sum", value: state.sum });
    },
  },
  timers: { rest: () => undefined },
  view: ({ sum }) => `at ${sum}`,
  describe: (body) => ("value" in body ? `sum ${body.value}` : body.type),
});

type Bug = Pick<Mutant<State, AddRequest, SumReply, Config>, "config" | "node">;

const findFirstDeviation = (bug: Bug): string | undefined => {
  const system = defineSystem<State, AddRequest, SumReply, Config>({
    id: "adder",
    title: "",
    description: "",
    leavesOut: "",
    source: "",
    node: adder,
    config: { step: 1 },
    nodes: { default: 1, min: 1, max: 1 },
    clients: 1,
    operations: 3,
    workload: ({ clients, operations }) => ({
      clients,
      timeout: 100_000,
      next: (_client, k) =>
        k < operations ? { f: "add", input: null, body: { type: "add" }, node: 0, think: 1_000 } : undefined,
      complete: () => ({ outcome: "ok", output: null }),
    }),
    survives: [],
    properties: [asTheProtocolSays()],
    mutants: [{ id: "wrong", description: "", seen: "", ...bug }],
  });
  expect(runSystem(system, { seed: 1 }).verdict).toBe("holds");
  const faults = [{ kind: "crash", node: "n1", at: 30_000, until: 31_000 }] as const;
  return runSystem(system, { seed: 1, mutant: "wrong", faults }).step?.message;
};

const findFirstStep = (node: Bug["node"] & object): string | undefined => findFirstDeviation({ node });

const withAddHandler = (add: typeof adder.on.add) => (): typeof adder => ({ ...adder, on: { add } });

it("describes how a mutant deviates", () => {
  expect(findFirstStep(withAddHandler(() => undefined))).toBe("On “add” from c1, n1 fails to send c1 “sum 1”.");
  expect(
    findFirstStep(
      withAddHandler((state, message, ctx) => {
        adder.on.add(state, message, ctx);
        ctx.reply(message, { type: "sum", value: 7 });
      }),
    ),
  ).toBe("On “add” from c1, n1 sends c1 “sum 7” when it shouldn't.");
  expect(
    findFirstStep(
      withAddHandler((state, message, ctx) => {
        state.sum += 1;
        adder.on.add(state, message, ctx);
      }),
    ),
  ).toBe("On “add” from c1, n1 sends c1 “sum 2” instead of “sum 1”.");
  expect(
    findFirstStep(
      withAddHandler((state, message, ctx) => {
        adder.on.add(state, message, ctx);
        state.sum = 0;
      }),
    ),
  ).toBe("On “add” from c1, n1 becomes “at 0” instead of “at 1”.");
  expect(
    findFirstStep(
      withAddHandler((state, message, ctx) => {
        state.sum += 1;
        ctx.reply(message, { type: "sum", value: state.sum });
      }),
    ),
  ).toBe("On “add” from c1, n1 doesn't set the “rest” timer to 5.0 ms.");
});

it("describes a state difference that the view doesn't show", () => {
  expect(
    findFirstStep(
      withAddHandler((state, message, ctx) => {
        adder.on.add(state, message, ctx);
        state.rests = 3;
      }),
    ),
  ).toBe("On “add” from c1, n1 has rests = 3 instead of 0.");
});

it("compares against the correct node with the correct config", () => {
  expect(findFirstDeviation({ config: { step: 2 } })).toBe("On “add” from c1, n1 sends c1 “sum 2” instead of “sum 1”.");
  expect(findFirstDeviation({ config: { step: 1 } })).toBeUndefined();
});

it("reports state that should have survived a crash", () => {
  expect(findFirstStep((correct) => ({ ...correct, durable: [] }))).toBe(
    "n1 lost `sum` in a crash, but it must be durable.",
  );
});

it("ignores log lines", () => {
  expect(
    findFirstStep(
      withAddHandler((state, message, ctx) => {
        ctx.log("adds");
        adder.on.add(state, message, ctx);
      }),
    ),
  ).toBeUndefined();
});
