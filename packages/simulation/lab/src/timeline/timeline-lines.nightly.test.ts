import { planScene, replayCounterexample, shrink } from "@fieldbook/engine";
import type { Counterexample, SystemRun } from "@fieldbook/engine";
import { findSystem } from "@fieldbook/systems";
import { expect, it } from "vitest";
import { controlOf, tellStory } from "./timeline.ts";
import type { Timeline } from "./timeline.ts";
import { formatTimelineLines } from "./timeline-lines.ts";

type Plan = Counterexample["plan"];

/** A three-node run with only the plan's scripted events. */
function replay(system: string, plan: Partial<Plan> & Pick<Plan, "mutant" | "until">, seed = 1): SystemRun {
  const nodes = ["n1", "n2", "n3"];
  const sizes = { nodes: 3, clients: 3, operations: 1 };
  const phases = { calm: true, healedAt: 1_000_000, recovers: false, core: nodes, pastSteps: true } as const;
  return run(system, { ...sizes, ...phases, faults: [], clocks: [], script: [], messages: [], ...plan }, seed);
}

function run(system: string, plan: Plan, seed: number): SystemRun {
  const file = { format: "fieldbook counterexample 2", system, seed, plan, traceHash: "", code: "" } as const;
  const counterexample = { ...file, property: "", kind: "", message: "" };
  return replayCounterexample(findSystem(system), counterexample, "", { causes: true, record: true }).result;
}

const formatLines = (result: SystemRun): readonly string[] =>
  formatTimelineLines(result).map(({ where, description }) => `${where} ${description}`);

it("shows the error for a request whose duplicate later takes effect", () => {
  const result = replay("lease-with-fencing", {
    mutant: "takes-a-copy-of-what-it-refused",
    until: 270_000,
    script: [
      { client: 0, k: 0, at: 1_000 },
      { client: 1, k: 0, at: 12_200 },
      { client: 2, k: 0, at: 238_200 },
    ],
    messages: [{ from: "c2", to: "n3", k: 0, arrives: [2_117, 117_217] }],
  });
  const lines = formatLines(result);
  const rejected = lines.indexOf("c2 receives error for “increment”: busy with another");
  expect(rejected).toBeGreaterThan(0);
  expect(lines.indexOf("n3 receives a duplicate of increment from c2 → acquire")).toBeGreaterThan(rejected);
  expect(lines.filter((line) => line.startsWith("c2"))).toHaveLength(1);
});

it("shows a node's restart before its next event", () => {
  const result = replay("two-phase-commit", {
    mutant: "request-taken-twice",
    until: 200_000,
    faults: [{ kind: "crash", at: 20_619, until: 67_291, node: "n3" }],
    script: [{ client: 1, k: 0, at: 1_000 }],
    messages: [
      { from: "n1", to: "n3", k: 0, arrives: [9_202] },
      { from: "c2", to: "n1", k: 0, arrives: [4_159, 115_145] },
    ],
  });
  const nodeLines = formatLines(result).filter((line) => line.startsWith("n3"));
  expect(nodeLines.slice(1, 3)).toEqual(["n3 crashes", "n3 restarts → 10, in doubt about c2/0"]);
  expect(nodeLines[3]).toContain("abort");
});

it("shows operator commands", () => {
  const result = replay("raft", {
    mutant: "term-not-durable",
    until: 457_537,
    faults: [
      { kind: "crash", at: 387_067, until: 388_836, node: "n3" },
      {
        kind: "operator",
        at: 180_641,
        until: 180_641,
        command: "set-members",
        nodes: ["n1", "n2", "n3"],
        data: ["n3"],
      },
    ],
  });
  expect(formatLines(result).join("\n")).toContain("receives operator command: set-members [n3]");
});

it("labels the fields of a reply that has several", () => {
  const result = replay(
    "snapshot-isolation",
    {
      mutant: "no-first-committer",
      nodes: 2,
      clients: 2,
      operations: 8,
      core: ["n1", "n2"],
      until: 53_948,
      script: [
        { client: 0, k: 0, at: 1_000 },
        { client: 1, k: 0, at: 3_948 },
      ],
    },
    9,
  );
  expect(result.message).toBe("Two transactions overlap and both wrote key 0: 0 from time 1 to 3, and 1 from 2 to 4.");
  expect(formatLines(result).filter((line) => line.startsWith("c1"))).toEqual([
    "c1 receives reply: read 3 and 0, write 0 to 0 and 2 → start 1, commit 3, values [0, 0]",
  ]);
});

/** Returns a mutant's scripted run. */
function runScripted(id: string, mutant: string): SystemRun {
  const system = findSystem(id);
  const scene = system.counterexamples[mutant]!;
  return system.run({ ...planScene(system, scene, mutant), pastSteps: true }, scene.seed ?? 1);
}

/** Returns the timeline of that run after shrinking. */
function makeTimeline(id: string, mutant: string): Timeline {
  const system = findSystem(id);
  return tellStory(system, shrink(system, runScripted(id, mutant)).result);
}

const formatScriptedTimeline = (id: string, mutant: string): readonly string[] =>
  makeTimeline(id, mutant).lines.map(({ where, description }) => `${where} ${description}`);

it("shows the events that led to the violation and omits gossip", () => {
  expect(formatScriptedTimeline("crdt-counters", "counts-copies")).toEqual([
    "n1 receives “increment by 1” from c1 → 1 − 0",
    "n1 receives a duplicate of “increment by 1” from c1, sent at 1.0 ms → 2 − 0",
    "deviation: On “increment by 1” from c1, n1 sends c1 “increment_ok” when it shouldn't.",
    "n1 receives read from c2",
    "c2 receives reply: read → value 2, version 1",
  ]);
});

it("shows fault start times, lost messages, and the first deviation", () => {
  const lines = formatScriptedTimeline("chain-replication", "silence-begins-with-a-call");
  expect(lines).toContain("lost: “alive” from n3 to n1, and 1 more like it");
  expect(lines).toContain("deviation: n1 has heard.n2 = missing instead of 0.");
  expect(formatScriptedTimeline("saga", "refusal-forgotten")).toContain("fault: pause of n2 until 113.3 ms");
});

it("summarizes delayed messages in one sentence", () => {
  const { needed } = makeTimeline("lease-with-fencing", "reads-bring-no-token");
  expect(needed).toContain("If any of the 7 messages with unusual delays takes 5.0 ms instead, the failure goes away.");
});

it("names the responding node if the client contacted a different one", () => {
  const { lines } = tellStory(
    findSystem("chain-replication"),
    runScripted("chain-replication", "silence-begins-with-a-call"),
  );
  expect(lines.map(({ description }) => description)).toContain("receives reply from n3: write key 0: 2");
});

it("counts failed attempts and summarizes their outcomes", () => {
  const { lines } = tellStory(findSystem("raft"), runScripted("raft", "stale-leaders-are-awaited"));
  expect(lines.at(-1)?.description).toBe(
    "24 more attempts failed: n1, n2, n4, and n5 receive the request but don't reply; no node replies",
  );
});

it("formats a crash the same way whether or not it has consequences", () => {
  const lines = formatScriptedTimeline("raft", "reads-before-own-commit");
  expect(lines).toContain("n1 crashes");
  expect(lines.join("\n")).not.toContain("fault: crash");
});

it("lists a node as necessary if the failure depends on its absence", () => {
  expect(makeTimeline("viewstamped-replication", "commits-with-all").needed).toEqual([
    "With n3 up, the failure goes away.",
  ]);
});

it("flags a fault whose removal makes the correct system fail too", () => {
  const { needed } = tellStory(findSystem("raft"), runScripted("raft", "stale-leaders-are-awaited"));
  expect(needed).toHaveLength(3);
  expect(needed.at(-1)).toBe("Without the crash of n3 from 152.0 ms to 9001.0 ms, the correct system fails too.");
});

it("runs the correct system to completion before checking it", () => {
  const system = findSystem("sequence-crdt");
  const result = replay("sequence-crdt", {
    mutant: "clock-does-not-follow",
    until: 12_600,
    script: [
      { client: 0, k: 0, at: 1_000 },
      { client: 1, k: 0, at: 7_600 },
    ],
  });
  expect(controlOf(system, result)?.verdict).toBe("holds");
});
