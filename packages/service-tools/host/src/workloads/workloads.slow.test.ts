import { runSystem } from "@fieldbook/engine";
import type { SystemRun } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { noLatency, testSystem } from "../test-system.ts";
import type { AnyBody, TestSettings, Workload } from "../workload.ts";
import { createMemoryNode } from "./memory-node.fixture.ts";
import { workloads } from "./workloads.ts";

type Bug = NonNullable<Parameters<typeof createMemoryNode>[1]>;

const run = (workload: Workload, nodes: number, bug?: Bug): SystemRun => {
  const settings: TestSettings = {
    nodes,
    clients: 4,
    operations: 30,
    latency: 0,
    topology: {},
    keyCount: undefined,
    maxTxnLength: 4,
    maxWritesPerKey: 16,
    consistency: ["strict-serializable"],
  };
  const latency = { nodes: noLatency, clients: noLatency };
  const plan = { settings, duration: milliseconds(3_000), latency };
  return runSystem(testSystem(workload, createMemoryNode(workload.name, bug), plan), { seed: 1, faults: "calm" });
};

const findWorkload = (name: string): Workload => workloads.find((workload) => workload.name === name)!;

it.each(workloads)("passes a correct single node: $name", (workload) => {
  expect(run(workload, 1)).toMatchObject({ verdict: "holds", message: "All properties hold." });
});

it("treats an unwritten 0 as null, for Go nodes", () => {
  const zeros: Bug = {
    txn({ values }, { txn }) {
      const steps = (txn as readonly (readonly unknown[])[]).map(([f, key, value]) => {
        if (f === "w") values.set(key, value);
        return [f, key, f === "r" ? (values.get(key) ?? 0) : value];
      });
      return { type: "txn_ok", txn: steps };
    },
  };
  expect(run(findWorkload("txn-rw-register"), 1, zeros).verdict).toBe("holds");
});

/** Builds a poll handler that returns `part` of each requested log. */
const makePollHandler =
  (part: (log: readonly (readonly [number, unknown])[], first: number) => unknown): Bug["poll"] =>
  ({ logs }, { offsets }) => ({
    type: "poll_ok",
    msgs: Object.fromEntries(
      Object.entries(offsets as Record<string, number>).map(([key, first]) => [
        key,
        part(
          (logs.get(key) ?? []).map((message, offset) => [offset, message]),
          first,
        ),
      ]),
    ),
  });

it("accepts null as an empty list, for Go nodes", () => {
  const part = makePollHandler((log, first) => (log.length > first ? log.slice(first) : null));
  expect(run(findWorkload("kafka"), 1, { poll: part }).verdict).toBe("holds");
  const read: Bug["read"] = ({ elements }) => ({
    type: "read_ok",
    messages: elements.length === 0 ? null : elements,
  });
  expect(run(findWorkload("broadcast"), 1, { read }).verdict).toBe("holds");
});

it("leaves empty logs out of the final polls, since a node may reject them", () => {
  const pollAll = makePollHandler((log, first) => log.slice(first));
  const strict: Bug = {
    poll(memory, request) {
      const requested = Object.keys(request["offsets"] as object);
      return requested.every((key) => memory.logs.has(key))
        ? pollAll(memory, request)
        : { type: "error", code: 20, text: "" };
    },
  };
  expect(run(findWorkload("kafka"), 1, strict)).toMatchObject({ verdict: "holds" });
});

const withState = workloads.filter(({ name }) => name !== "echo");

it.each(withState)("fails two nodes that don't replicate: $name", (workload) => {
  const { verdict, message, property } = run(workload, 2);
  expect({ verdict, property, message }).toMatchSnapshot();
});

const respondWith = (type: string, fields: object) => (): AnyBody => ({ type, ...fields });

type CommittedOffsets = ReadonlyMap<string, number>;

const listOffsetsHandler =
  (offsets: (committed: CommittedOffsets) => unknown): Bug[string] =>
  ({ committed }) => ({ type: "list_committed_offsets_ok", offsets: offsets(committed) });

const shiftOffsets = (delta: number) => (committed: CommittedOffsets) =>
  Object.fromEntries([...committed].map(([key, offset]) => [key, offset + delta]));

it.each([
  ["the next offset to read", shiftOffsets(1)],
  ["an older offset", shiftOffsets(-1)],
  ["0 for a key with no commits", () => ({ "0": 0, "1": 0 })],
])("accepts a listed committed offset that's %s", (_name, offsets) => {
  expect(run(findWorkload("kafka"), 1, { list_committed_offsets: listOffsetsHandler(offsets) }).verdict).toBe("holds");
});

it("truncates a long response", () => {
  const { message } = run(findWorkload("echo"), 1, { echo: respondWith("echo_ok", { echo: "x".repeat(100_000) }) });
  expect(message).toMatch(/ with “x{200}…”\.$/);
});

describe("violations", () => {
  it.each<readonly [workload: string, label: string, bug: Bug]>([
    ["echo", "different text", { echo: respondWith("echo_ok", { echo: "hello" }) }],
    ["echo", "no text", { echo: respondWith("echo_ok", {}) }],
    ["echo", "wrong type", { echo: respondWith("echo", { echo: "hello" }) }],
    ["broadcast", "an extra field", { broadcast: respondWith("broadcast_ok", { message: 1 }) }],
    ["broadcast", "a message that was never sent", { read: respondWith("read_ok", { messages: [-1] }) }],
    ["broadcast", "no list", { read: respondWith("read_ok", { messages: 1 }) }],
    ["g-counter", "a fraction", { read: respondWith("read_ok", { value: 0.5 }) }],
    ["kafka", "one offset for all", { send: respondWith("send_ok", { offset: 0 }) }],
    ["kafka", "empty polls", { poll: respondWith("poll_ok", { msgs: {} }) }],
    ["kafka", "no pairs", { poll: respondWith("poll_ok", { msgs: { "0": [1] } }) }],
    [
      "kafka",
      "every other message",
      { poll: makePollHandler((log, first) => log.slice(first).filter((_, index) => index % 2 > 0)) },
    ],
    ["kafka", "all messages each time", { poll: makePollHandler((log) => log) }],
    [
      "kafka",
      "shifted offsets",
      { poll: makePollHandler((log, first) => log.slice(first).map(([index, message]) => [index + 1, message])) },
    ],
    ["kafka", "descending offsets", { send: (memory) => ({ type: "send_ok", offset: -(memory.ids += 1) }) }],
    [
      "kafka",
      "committed offsets that aren't an object",
      { list_committed_offsets: listOffsetsHandler(() => "nonsense") },
    ],
    ["kafka", "committed offsets 1,000 ahead", { list_committed_offsets: listOffsetsHandler(shiftOffsets(1_000)) }],
    ["txn-rw-register", "no steps", { txn: respondWith("txn_ok", { txn: [] }) }],
  ])("%s: %s", (name, _label, bug) => {
    const { verdict, property, message } = run(findWorkload(name), 1, bug);
    expect({ verdict, property, message }).toMatchSnapshot();
  });
});

it("names clients as the timeline does, even after they time out", () => {
  const history = [
    { client: 0, process: 4, f: "write", key: 0, input: 1, output: null, called: 0, returned: 1, outcome: "ok" },
    { client: 1, process: 1, f: "read", key: 0, input: null, output: null, called: 2, returned: 3, outcome: "ok" },
  ] as const;
  const [, linearizable] = findWorkload("lin-kv").properties({ clients: 4 } as TestSettings);
  const { judge } = linearizable as { judge: (outcome: object, explain: boolean) => unknown };
  expect(judge({ history }, true)).toMatchObject({
    message: "c2 read nothing from key 0, although c1's write of 1 had been acknowledged.",
  });
});
