import { planScene } from "@fieldbook/engine";
import type { AnyNode, Fault } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { listOutputs, runScript } from "../script.fixture.ts";
import type { ScriptRun, Script, Step } from "../script.fixture.ts";
import { injectBug } from "../shared/known-bug.ts";
import { sagaBugs, sagaSystem } from "./saga-bugs.ts";
import { correctSystem } from "./saga-system.ts";
import { saga } from "./saga.ts";
import type { BookRequest, LookRequest, SagaConfig, SagaRequest, SagaState } from "./saga.ts";

const book = (at: number, seats = 1): Step<BookRequest> => [at, 1, { type: "book", seats }];

const run = (
  script: Script<BookRequest | LookRequest>,
  config: Partial<SagaConfig> = {},
  node = saga,
): ScriptRun<SagaState> => runScript(node, { ...correctSystem.config, ...config }, { nodes: 4, ...script });

const createMutantNode = (bugId: string) => injectBug(saga, sagaBugs.find(({ id }) => id === bugId)!.overrides!);

const listEffects = ({ nodes }: ScriptRun<SagaState>, id: string): readonly unknown[] =>
  nodes.slice(1).map(({ state }) => state.service.effects.get(id)?.outcome);

const crash = (node: string, from: number, until: number): Fault => ({
  kind: "crash",
  node,
  at: milliseconds(from),
  until: milliseconds(until),
});

/** The first field of each response. The second describes rejections. */
const listOutcomes = (result: ScriptRun<SagaState>): unknown[] =>
  listOutputs(result).map((output) => (output as readonly unknown[])[0]);

describe("sagas (Garcia-Molina and Salem 1987)", () => {
  it("executes T1 … Tn", () => {
    const result = run({ clients: [[book(0)]] });
    expect(listOutcomes(result)).toEqual(["completed"]);
    expect(listEffects(result, "c1/0")).toEqual(["done", "done", "done"]);
    // The client's round trip and one for each step.
    expect(result.history[0]!.returnedAt).toBe(milliseconds(40));
  });

  it("compensates the steps before a rejection: T1 … Tj, Cj … C1", () => {
    const result = run({ clients: [[book(0, 3), book(100, 2)]] }, { seats: 4 });
    expect(listOutcomes(result)).toEqual(["completed", "compensated"]);
    expect(listEffects(result, "c1/1")).toEqual(["undone", "undone", "refused"]);
    expect(result.nodes.slice(1).map(({ state }) => state.service.left)).toEqual([3, 2, 1]);
  });

  it("compensates a step that times out, along with the earlier ones", () => {
    const result = run({ clients: [[book(0)]], faults: [crash("n3", 12, 400)] });
    expect(listOutcomes(result)).toEqual(["compensated"]);
    expect(listEffects(result, "c1/0")).toEqual(["undone", "undone", undefined]);
  });

  it("resumes from its log after the execution component crashes", () => {
    const script = { clients: [[book(0)]], faults: [crash("n1", 22, 100)] };
    const result = run(script);
    expect(listEffects(result, "c1/0")).toEqual(["done", "done", "done"]);
    expect(listEffects(run(script, {}, createMutantNode("saga-forgotten")), "c1/0")).toEqual([
      "done",
      "done",
      undefined,
    ]);
  });

  it("executes a retried step once", () => {
    const faults: readonly Fault[] = [
      { kind: "duplication", at: 0, until: milliseconds(1_000), from: ["n1"], rate: 1_000_000 },
    ];
    const countSeatsLeft = (node = saga): readonly number[] =>
      run({ clients: [[book(0)]], faults }, {}, node)
        .nodes.slice(1)
        .map(({ state }) => state.service.left);
    expect(countSeatsLeft()).toEqual([9, 8, 7]);
    expect(countSeatsLeft(createMutantNode("step-done-twice"))).toEqual([8, 7, 6]);
  });

  it("ignores a step that arrives after its compensation", () => {
    // The first steps sent to n3 take 250 ms. The compensations go out once the links are fast again.
    const faults: readonly Fault[] = [
      {
        kind: "delay",
        at: 0,
        until: milliseconds(60),
        from: ["n1"],
        to: ["n3"],
        by: { kind: "constant", value: milliseconds(250) },
      },
    ];
    const clients = [[book(0)]];
    expect(listEffects(run({ clients, faults }), "c1/0")).toEqual(["undone", "undone", undefined]);
    expect(listEffects(run({ clients, faults }, {}, createMutantNode("late-step-is-done")), "c1/0")).toEqual([
      "undone",
      "done",
      undefined,
    ]);
  });
});

it("only reports “sold out” if a service had too few seats, whatever that service remembers", () => {
  const checkWithStep = (step: AnyNode["on"][string]): string => {
    const system = sagaSystem.with({ node: (original) => ({ ...original, on: { ...original.on, step } }) });
    const fits = (seats: unknown): boolean => seats === 1;
    const scene = { nodes: 4, calls: [{ at: milliseconds(10), f: "book", fits }], until: milliseconds(200) };
    const id = "refused-with-reason";
    return system.run(planScene(system, scene), 1, { judge: [id] }).verdicts[id]!.verdict;
  };
  const rejects: AnyNode["on"][string] = (_state, { src, body }, ctx) =>
    ctx.send(src, { ...body, type: "step-refused" });
  const remembersRejection: AnyNode["on"][string] = (state, { body }) => {
    const { saga: id } = body as SagaRequest & { readonly saga: string };
    (state as SagaState).service.effects.set(id, { outcome: "refused", seats: 1 });
  };
  expect([checkWithStep(rejects), checkWithStep(remembersRejection)]).toEqual(["violated", "holds"]);
});
