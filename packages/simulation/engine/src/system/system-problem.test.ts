import { uniform } from "@fieldbook/kernel";
import { expect, it } from "vitest";
import { defineSystem } from "./define-system.ts";
import type { NodeDefinition } from "../nodes/node.ts";
import { defineProperty } from "../properties/define-property.ts";
import { runSystem } from "./run-system.ts";
import { StandstillError } from "../simulation/livelock.ts";
import type { SystemDefinition } from "./system.ts";

interface State {
  last: number;
}
type AskMessage = { readonly type: "ask" };
type Definition = SystemDefinition<State, AskMessage, AskMessage, undefined>;

const node: NodeDefinition<State, AskMessage, AskMessage, undefined> = {
  name: "echo",
  durable: ["last"],
  init: () => ({ last: 0 }),
  on: { ask: (_state, message, ctx) => ctx.reply(message, { type: "ask" }) },
};

const definition: Definition = {
  id: "servers",
  title: "",
  description: "",
  leavesOut: "",
  source: "",
  node,
  config: undefined,
  nodes: { default: 1, min: 1, max: 1 },
  clients: 1,
  operations: 1,
  survives: [],
  workload: () => ({
    clients: 1,
    timeout: 100_000,
    next: (_client, k) => (k > 0 ? undefined : { f: "ask", input: null, body: { type: "ask" }, node: 0, think: 0 }),
    complete: () => ({ outcome: "ok" }),
  }),
  properties: [{ id: "any", description: "", judge: () => ({ verdict: "holds", message: "" }) }],
  mutants: [],
};

it("accepts a complete system", () => {
  expect(runSystem(defineSystem(definition), { seed: 1 }, { checked: true }).verdict).toBe("holds");
});

it("uses the title if there's no description", () => {
  expect(defineSystem({ ...definition, description: undefined }).description).toBe(definition.title);
});

it("doesn't require mutants", () => {
  const { mutants: _, ...withoutMutants } = definition;
  const system = defineSystem(withoutMutants);
  expect(system.mutants).toEqual([]);
  expect(() => runSystem(system, { seed: 1, mutant: "idle" })).toThrow('has no mutant "idle"; it has none.');
});

it("lists the defined timers when an unknown one is started", () => {
  const broken: typeof node = {
    ...node,
    start: (_state, ctx) => void ctx.timer("rely", 1),
    timers: { reply: () => {} },
  };
  const { message } = runSystem(defineSystem({ ...definition, node: broken }), { seed: 1 });
  expect(message).toContain('timer "rely" has no handler in `timers` (defined: reply)');
});

it.each([
  [{ nodes: undefined }, "it's missing `nodes`"],
  [{ latency: { calm: () => 5_000 } }, "`latency.calm` must be a whole number of µs"],
  [{ node: { ...node, durable: undefined } }, "its node is missing `durable`"],
  [{ id: "My servers" }, '"My servers" isn\'t a valid ID'],
  [{ properties: [...definition.properties, ...definition.properties] }, '"any" is declared twice'],
  [{ nodes: { default: 4, min: 1, max: 3 } }, "default ≤ max"],
  [{ properties: [] }, "no property that could be violated"],
  [{ mutants: [{ id: "idle", description: "", seen: "" }] }, 'mutant "idle" changes nothing'],
  [{ workload: () => ({ clients: 1, timeout: 100 }) }, "its clients time out after 100 µs, before a reply can arrive"],
  [{ prompt: { answers: 10 } }, "no reply can arrive within `prompt.answers`, 10 µs"],
  [{ limits: { dwn: 1 } }, "`dwn` isn't a known field of `limits`. Known fields: down, offset, drift, delay"],
  [{ recovers: { within: 1_000_000, setled: () => true } }, "`setled` isn't a known field of `recovers`"],
  [{ workload: () => ({ ...definition.workload({ nodes: 1, clients: 1, operations: 1 }), tiemout: 1 }) }, "`tiemout`"],
  [
    { properties: [{ id: "any", description: "", jugde: () => undefined }] },
    '`jugde` isn\'t a known field of property "any"',
  ],
  [
    { measures: { metrics: { lost: { label: "lost", cuont: () => 1 } } } },
    'its metric "lost" needs a `label`, and one of',
  ],
  [{ properties: [{ id: "any", description: "" }] }, "Give it `watch` or `judge`"],
  [
    { config: { once: true }, mutants: [{ id: "twice", description: "", seen: "", config: { one: false } }] },
    '`one` isn\'t a known field of `config` in mutant "twice". Known fields: once',
  ],
  [{ workload: () => ({ clients: 1 }) }, "its workload needs an integer `timeout`, in µs"],
  [{ survives: ["crash"] }, '"crash" only affects a minority by default, but a 1-node cluster has none'],
  [{ survives: ["lost"] }, '`survives` lists "lost", which isn\'t a fault kind. Known kinds: partition, '],
  [{ survives: ["upgrade"] }, "there is no `next` version"],
  [{ survives: ["operator"] }, "`operator` defines no commands"],
])("rejects %j", (overrides, message) => {
  expect(() => defineSystem({ ...definition, ...overrides } as Definition)).toThrow(message);
});

it("reports an unknown durable field in checked runs", () => {
  const broken = defineSystem({ ...definition, node: { ...node, durable: ["lost" as "last"] } });
  expect(() => runSystem(broken, { seed: 3 }, { checked: true })).toThrow(
    'Seed 3: `durable` lists "lost", which `init` doesn\'t return.',
  );
});

it.each<[last: string, part: Partial<typeof node>, nodes: number, message: string]>([
  [
    "a timer",
    {
      start: (_state, ctx) => void ctx.timer("again", 0),
      timers: { again: (_state, _data, ctx) => void ctx.timer("again", 0) },
    },
    1,
    "a timer on n1. A repeating timer needs a delay",
  ],
  [
    "a node’s message to itself",
    {
      start: (_state, ctx) => ctx.send("n1", { type: "ask" }),
      on: { ask: (_state, _message, ctx) => ctx.send("n1", { type: "ask" }) },
    },
    1,
    '"ask" from n1 to itself.',
  ],
  [
    "one of many messages from another node",
    {
      start(_state, ctx) {
        if (ctx.self === "n2") for (let k = 0; k < 30_000; k += 1) ctx.send("n1", { type: "ask" });
      },
      on: { ask() {} },
    },
    2,
    '"ask" from n2 to n1. Send fewer messages.',
  ],
])("stops a livelock and reports the last event: %s", (_, part, nodes, message) => {
  const looping = { ...definition, node: { ...node, ...part }, nodes: { default: nodes, min: 1, max: 2 } };
  const system = defineSystem({ ...looping, latency: { calm: 5_000, drawn: uniform(5_000, 5_000) } });
  const run = (): unknown => runSystem(system, { seed: 1, faults: "calm" });
  expect(run).toThrow(StandstillError);
  expect(run).toThrow(/Livelock at \d\.\d{6} s: at least 10000 events have the same timestamp, most recently /);
  expect(run).toThrow(message);
});

it("fails on a message that no version handles, but replies to one that only the other version handles", () => {
  const silent = { ...node, on: {} as typeof node.on };
  const broken = runSystem(defineSystem({ ...definition, node: silent }), { seed: 1 });
  expect(broken).toMatchObject({ verdict: "violated", property: "no-error" });
  expect(broken.message).toContain('message type "ask" has no handler in `on`');
  const old = runSystem(defineSystem({ ...definition, node: silent, next: node }), { seed: 1 });
  expect(old.run.history[0]!.outcome).toBe("fail");
});

const [anyProperty] = definition.properties;

it.each<[section: string, old: string, current: string, changes: object]>([
  ["the system", "says", "description", { says: "Echo" }],
  ["the system", "chaos", "faultDuration", { chaos: 7_000 }],
  ["the system", "harm", "counterexamples", { harm: {} }],
  ["`nodes`", "says", "description", { nodes: { ...definition.nodes, says: "One" } }],
  ['property "any"', "says", "description", { properties: [{ ...anyProperty, says: "Rule" }] }],
  ['mutant "idle"', "says", "description", { mutants: [{ id: "idle", seen: "", node: () => node, says: "Bug" }] }],
  [
    'its metric "busy"',
    "lasts",
    "duration",
    { measures: { metrics: { busy: { label: "", lasts: () => () => true } } } },
  ],
])("rejects %s with the old name %s", (section, old, current, changes) => {
  expect(() => defineSystem({ ...definition, ...changes })).toThrow(
    `System "servers": ${section} uses the old name \`${old}\`. Rename it to \`${current}\`.`,
  );
});

it("rejects a shared property with an old name", () => {
  expect(() => defineProperty({ ...anyProperty, says: "Rule" } as never)).toThrow('"any" uses the old name `says`');
});

it.each<[subject: string, check: object]>([
  ['the result of property "any"', { judge: () => ({ verdict: "holds", says: "Fine" }) }],
  ['the result of property "any"', { judge: () => ({ verdict: "violated", message: "A", says: "B" }) }],
  ['the violation "lost"', { watch: () => () => ({ code: "lost", values: {}, says: "Lost" }) }],
])("fails a run if %s has the old name for its message", (subject, check) => {
  const system = defineSystem({ ...definition, properties: [{ id: "any", description: "", ...check } as never] });
  for (const options of [undefined, { judge: ["any"] }]) {
    expect(() => system.run(system.plan({}, 1), 1, options)).toThrow(
      `${subject} uses the old name \`says\`. Rename it to \`message\`.`,
    );
  }
});

it("rejects the old name of a delivery schedule, in a plan or in the options", () => {
  const system = defineSystem(definition);
  const plan = system.plan({}, 1);
  const problem = "uses the old name `fates`. Rename it to `deliverySchedule`.";
  expect(() => system.run({ ...plan, fates: new Map() } as never, 1)).toThrow(problem);
  expect(() => system.run(plan, 1, { fates: true } as never)).toThrow(problem);
});
