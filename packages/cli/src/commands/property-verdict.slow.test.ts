import { expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../fieldbook.fixture.ts";

const { writeTempFile } = useTempDir();

const writeExperiment = (name: string, verdictForSeed: string): string =>
  writeTempFile(
    name,
    `import { defineExperiment } from "fieldbook/lab";
export const experiment = defineExperiment({
  id: "undecided", title: "Undecided", summary: "A check that may give up.", leavesOut: "Everything.",
  parameters: {}, metrics: {}, properties: { safe: { description: "Nothing is lost." } },
  run: (_, seed) => ({ verdicts: { safe: { verdict: ${verdictForSeed}, message: "It gave up." } }, metrics: {}, traceHash: "0", events: 1 }),
  picture: () => { throw new Error("No picture."); },
});`,
  );

it.each([
  ["holds.ts", '"holds"', 0, /✓ holds: safe, violated in 0 of 5 runs\n/],
  ["unknown.ts", 'seed === 3 ? "unknown" : "holds"', 2, /\? unknown: safe, .*unknown in 1\n.*It gave up.*--seed 3/s],
  ["violated.ts", 'seed === 3 ? "violated" : "unknown"', 1, /✕ violated: safe, violated in 1 of 5 runs, unknown in 4/],
])("gives a campaign of %s the verdict of its worst run", async (name, verdictForSeed, exitCode, summary) => {
  const { code, out } = await runFieldbook("campaign", writeExperiment(name, verdictForSeed), "--runs", "5");
  expect([code, out]).toEqual([exitCode, expect.stringMatching(summary)]);
});

const undecidedSystem = writeTempFile(
  "system.ts",
  `import { defineNode, defineSystem } from "fieldbook/engine";
const node = defineNode({ name: "echo", durable: [], init: () => ({}), on: { ping: (_, message, ctx) => ctx.reply(message, { type: "pong" }) } });
export const system = defineSystem({
  id: "undecided", title: "Undecided", description: "An echo.", leavesOut: "Everything.", source: "none",
  node, config: undefined, nodes: { default: 1, min: 1, max: 1 }, clients: 1, operations: 1,
  workload: ({ clients }) => ({
    clients, timeout: 300_000,
    next: (_, k) => (k === 0 ? { f: "ping", input: null, body: { type: "ping" }, node: 0, think: 0 } : undefined),
    complete: () => ({ outcome: "ok", output: 1 }),
  }),
  survives: [], limits: { down: 0 }, mutants: [],
  properties: [{ id: "safe", description: "Nothing is lost.", judge: () => ({ verdict: "unknown", message: "It gave up." }) }],
});`,
);

it.each([
  [["campaign", "--runs", "3", "--search", "feedback"], "? unknown: no violations in 3 runs, unknown in 3"],
  [["campaign", "--from", "2", "--runs", "3"], "seed 2 has no verdict. It gave up."],
  [["shrink", "--runs", "3"], `3 runs had no verdict.\nTo see why: fieldbook campaign ${undecidedSystem} --runs 3`],
  [["shrink", "--runs", "3", "--json"], '"verdict": "unknown"'],
  [["shrink", "--seed", "1"], "1 run had no verdict"],
  [["mutants"], "undecided has no mutants"],
])("exits 2 from %j when nothing was decided", async ([command, ...options], message) => {
  const { code, out, err } = await runFieldbook(command!, undecidedSystem, ...options);
  expect([code, out + err]).toEqual([2, expect.stringContaining(message)]);
});
