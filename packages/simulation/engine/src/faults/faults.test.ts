import { constant, milliseconds, uniform } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { createNoteWorkload, runNotebook, getState } from "../testing/notebook.fixture.ts";
import type { Run } from "../simulation/run.ts";
import { faultKinds } from "./fault.ts";
import type { Fault } from "./fault.ts";
import { validateFault } from "./fault-problem.ts";

const span = (at: number, until: number): { readonly at: number; readonly until: number } => ({
  at: milliseconds(at),
  until: milliseconds(until),
});

/** Returns the nodes that a node received from between two times (in ms), sorted by name. */
function listSenders(run: Run, node: number, from = 0, until = Infinity): string {
  const beats = getState(run, node).heartbeats.filter(([, at]) => at >= milliseconds(from) && at < milliseconds(until));
  return [...new Set(beats.map(([name]) => name))].toSorted().join(" ");
}

const countHeartbeats = (run: Run, node: number): number => getState(run, node).heartbeats.length;

describe("partitions", () => {
  it("a partition blocks traffic in both directions, then heals", () => {
    const run = runNotebook({ faults: [{ kind: "partition", ...span(0, 50), sides: [["n1"], ["n2", "n3"]] }] });
    expect(listSenders(run, 0, 0, 50)).toBe("");
    expect(listSenders(run, 1, 0, 50)).toBe("n3");
    expect(listSenders(run, 0, 52)).toBe("n2 n3");
  });

  it("a one-way partition leaves the reverse direction open", () => {
    const run = runNotebook({ faults: [{ kind: "one-way-partition", ...span(0, 100), from: ["n1"], to: ["n2"] }] });
    expect(listSenders(run, 1)).toBe("n3");
    expect(listSenders(run, 0)).toBe("n2 n3");
  });

  it("a bridge node reaches both sides, which can't reach each other", () => {
    const run = runNotebook({ faults: [{ kind: "bridge", ...span(0, 100), bridge: "n2", sides: [["n1"], ["n3"]] }] });
    expect([0, 1, 2].map((node) => listSenders(run, node))).toEqual(["n2", "n1 n3", "n2"]);
  });

  it("an isolated node receives from its clients but not from other nodes", () => {
    const run = runNotebook({ faults: [{ kind: "isolation", ...span(0, 100), node: "n1" }], notesAt: [20] });
    expect([0, 1, 2].map((node) => listSenders(run, node))).toEqual(["", "n3", "n2"]);
    expect(run.history[0]?.outcome).toBe("ok");
  });

  it.each([47, 52, 60])("a flapping partition comes and goes, and heals at %i ms regardless of its phase", (end) => {
    const flapping = {
      kind: "flapping",
      sides: [["n1"], ["n2"]],
      cut: milliseconds(15),
      open: milliseconds(10),
    } as const;
    const run = runNotebook({ faults: [{ ...flapping, ...span(5, end) }] });
    // Beats are sent at 10, 20, 30 … ms. The link is down from 5 to 20 and from 30 to 45, then again from 55.
    expect(listSenders(run, 0, 10, 20)).toBe("n3");
    expect(listSenders(run, 0, 20, 29)).toBe("n2 n3");
    expect(listSenders(run, 0, 30, 40)).toBe("n3");
    expect(listSenders(run, 0, 70)).toBe("n2 n3");
  });
});

describe("link faults", () => {
  const links = { from: ["n1"], to: ["n2"] } as const;

  it("drops the configured fraction, only on its links and in its window", () => {
    const run = runNotebook({ faults: [{ kind: "loss", ...span(0, 1_000), ...links, rate: 300_000 }], until: 2_000 });
    const from = (name: string, since: number, until: number): number =>
      getState(run, 1).heartbeats.filter(([src, at]) => src === name && at >= since && at < until).length;
    expect(from("n1", 0, milliseconds(1_000)) / 100).toBeGreaterThan(0.5);
    expect(from("n1", 0, milliseconds(1_000)) / 100).toBeLessThan(0.9);
    expect(from("n3", 0, milliseconds(1_000))).toBe(99);
    expect(from("n1", milliseconds(1_001), milliseconds(2_000))).toBe(100);
  });

  it("duplicates messages", () => {
    const run = runNotebook({ faults: [{ kind: "duplication", ...span(0, 100), ...links, rate: 1_000_000 }] });
    expect(getState(run, 1).heartbeats.filter(([src]) => src === "n1").length).toBeGreaterThanOrEqual(17);
  });

  it("delays messages", () => {
    const run = runNotebook({ faults: [{ kind: "delay", ...span(0, 100), ...links, by: constant(milliseconds(30)) }] });
    expect(getState(run, 1).heartbeats.find(([src]) => src === "n1")?.[1]).toBe(milliseconds(41));
  });

  it("reorders messages", () => {
    const delay = uniform(milliseconds(5), milliseconds(40));
    const faults: Fault[] = [{ kind: "reordering", ...span(0, 100), rate: 500_000, by: delay }];
    const run = runNotebook({ faults, options: { record: true } });
    const arrivals = run.trace.filter(({ kind, a, b }) => kind === 2 && a === 0 && b === 1).map(({ c }) => c);
    expect(arrivals).not.toEqual(arrivals.toSorted((a, b) => a - b));
  });

  it("clogs the link, delivering everything after the fault ends", () => {
    const run = runNotebook({ faults: [{ kind: "clogging", ...span(0, 55), ...links }] });
    expect(listSenders(run, 1, 0, 55)).toBe("n3");
    expect(getState(run, 1).heartbeats.filter(([src]) => src === "n1").length).toBe(
      countHeartbeats(runNotebook(), 1) / 2,
    );
  });

  it("limits the bandwidth", () => {
    const faults: Fault[] = [{ kind: "bandwidth", ...span(0, 100), ...links, bytesPerSecond: 1_000 }];
    // {"type":"beat"} is 15 bytes: 15 ms each at 1,000 bytes per second, back to back.
    const at = getState(runNotebook({ faults }), 1)
      .heartbeats.filter(([src]) => src === "n1")
      .map(([, time]) => time);
    expect(at.slice(0, 3)).toEqual([26_000, 41_000, 56_000]);
  });

  it("leaves a fault's random draws unchanged when another fault is removed", () => {
    const loss: Fault = { kind: "loss", ...span(0, 500), ...links, rate: 300_000 };
    const other: Fault = { kind: "duplication", ...span(0, 500), from: ["n3"], rate: 300_000 };
    const listArrivals = (faults: readonly Fault[]): unknown =>
      getState(runNotebook({ faults, until: 500 }), 1).heartbeats.filter(([src]) => src === "n1");
    expect(listArrivals([other, loss])).toEqual(listArrivals([loss]));
  });
});

describe("processes", () => {
  it("a crash loses volatile state and keeps durable state", () => {
    const run = runNotebook({ faults: [{ kind: "crash", ...span(40, 60), node: "n1" }], notesAt: [20] });
    expect(getState(run, 0).notes).toEqual(["1"]);
    expect(getState(run, 0).heartbeats.every(([, at]) => at >= milliseconds(60))).toBe(true);
  });

  it("a wiped node comes back with an empty disk", () => {
    const run = runNotebook({ faults: [{ kind: "wipe", ...span(40, 60), node: "n1" }], notesAt: [20, 70] });
    expect(getState(run, 0)).toMatchObject({ notes: ["2"], count: 1 });
  });

  it("a pause can start just before a given message type is sent, which delays the message", () => {
    const pause = { kind: "pause-before-send", ...span(15, 65), node: "n1" } as const;
    const run = runNotebook({ faults: [{ ...pause, message: "beat" }] });
    const listHeartbeatTimes = (name: string): number[] =>
      getState(run, 1)
        .heartbeats.filter(([from]) => from === name)
        .map(([, at]) => at / 1_000);
    // The 20 ms beat is sent at 65 ms, and all later beats follow it.
    expect(listHeartbeatTimes("n1").slice(0, 3)).toEqual([11, 66, 66]);
    expect(listSenders(run, 0, 20, 65)).toBe("");
    const other = runNotebook({ faults: [{ ...pause, message: "note_ok" }] });
    expect(listSenders(other, 0, 20, 65)).toBe("n2 n3");
  });

  it("a paused node handles nothing, and its events queue up until it resumes", () => {
    const run = runNotebook({ faults: [{ kind: "pause", ...span(15, 65), node: "n1" }] });
    const { heartbeats: received, clock } = getState(run, 0);
    expect(received.filter(([, at]) => at > milliseconds(15) && at < milliseconds(65))).toEqual([]);
    expect(received.filter(([, at]) => at === milliseconds(65)).length).toBe(10);
    expect(clock[1]).toBe(milliseconds(65));
  });

  it("a poison message crashes its consumers the configured number of times", () => {
    const poison = {
      kind: "poison-message",
      ...span(0, 100),
      message: "note",
      field: "text",
      value: "1",
      downtime: milliseconds(8),
    } as const;
    const listCrashTimes = (run: Run): readonly number[] =>
      run.trace.filter(({ kind }) => kind === 7).map(({ time }) => time);
    const retry = { attempts: 5, wait: 0 };
    const workload = { ...createNoteWorkload([10, 10]), retry };
    const forever = runNotebook({ faults: [poison], input: { workload }, options: { record: true } });
    expect(listCrashTimes(forever)).toEqual([11, 31, 51, 71, 91].map(milliseconds));
    expect(getState(forever, 0).notes).toEqual([]);
    const deadLettered = runNotebook({ faults: [{ ...poison, times: 2 }], input: { workload } });
    expect(getState(deadLettered, 0).notes).toEqual(["1", "2"]);
  });

  it("a slow node processes events one at a time, each with a delay", () => {
    const run = runNotebook({ faults: [{ kind: "slow-node", ...span(0, 100), node: "n1", by: milliseconds(4) }] });
    // Both peers' beats arrive at 11 ms, while it's busy sending its own from 10 to 14 ms.
    expect(getState(run, 0).heartbeats.slice(0, 2)).toEqual([
      ["n2", 14_000],
      ["n3", 18_000],
    ]);
  });
});

describe("disks", () => {
  const write = { notesAt: [10, 20, 30] };

  it("after a lost fsync, a crash loses acknowledged writes", () => {
    const lost: Fault = { kind: "lost-fsync", ...span(15, 60), node: "n1" };
    const crash: Fault = { kind: "crash", ...span(40, 50), node: "n1" };
    const run = runNotebook({ ...write, faults: [lost, crash] });
    expect(run.history.map(({ outcome }) => outcome)).toEqual(["ok", "ok", "ok"]);
    expect(getState(run, 0).notes).toEqual(["1"]);
    expect(getState(runNotebook({ ...write, faults: [crash] }), 0).notes).toEqual(["1", "2", "3"]);
    const endedEarly: Fault = { ...lost, until: milliseconds(35) };
    expect(getState(runNotebook({ ...write, faults: [endedEarly, crash] }), 0).notes).toEqual(["1", "2", "3"]);
  });

  it("a torn write silently leaves a mix of old and new records", () => {
    const runTornWrite = (pick: number): Run =>
      runNotebook({ ...write, faults: [{ kind: "torn-write", ...span(15, 28), node: "n1", pick }] });
    expect(runTornWrite(0).history[1]?.outcome).toBe("open");
    const outcomes = [0, 1, 2, 3].map((pick) => {
      const { notes, count } = getState(runNotebook({ notesAt: [10, 20], faults: runTornWrite(pick).faults }), 0);
      return `${notes.join(" ")}/${count}`;
    });
    expect(new Set(outcomes)).toEqual(new Set(["1/1", "1 2/1", "1/2", "1 2/2"]));
  });

  it("bit rot loses the field at the next restart and notifies the node", () => {
    const crash: Fault = { kind: "crash", ...span(40, 50), node: "n1" };
    const rot: Fault = { kind: "bit-rot", ...span(35, 35), node: "n1", pick: 1 };
    const { notes, count, notices } = getState(runNotebook({ ...write, faults: [rot, crash] }), 0);
    expect({ notes, count, notices }).toEqual({ notes: ["1", "2", "3"], count: 0, notices: ["lost count"] });
    const fixed = runNotebook({
      ...write,
      faults: [{ ...rot, at: milliseconds(15), until: milliseconds(15) }, crash],
    });
    expect(getState(fixed, 0).count).toBe(3);
  });

  it("a misdirected write leaves the target record stale and corrupts another", () => {
    const crash: Fault = { kind: "crash", ...span(24, 28), node: "n1" };
    const faults: Fault[] = [{ kind: "misdirected-write", ...span(15, 22), node: "n1", pick: 0 }, crash];
    const { notes, count, notices } = getState(runNotebook({ notesAt: [10, 20], faults }), 0);
    expect({ notes, count, notices }).toEqual({ notes: ["1"], count: 0, notices: ["lost count"] });
  });

  it("a full disk blocks a node at its first write until space is available", () => {
    const run = runNotebook({ ...write, faults: [{ kind: "full-disk", ...span(15, 28), node: "n1" }] });
    expect(run.history.map(({ outcome }) => outcome)).toEqual(["ok", "open", "ok"]);
    expect(getState(run, 0).notes).toEqual(["1", "3"]);
  });

  it("a slow disk delays the node's outgoing messages", () => {
    const run = runNotebook({ notesAt: [10], faults: [{ kind: "slow-disk", ...span(0, 50), node: "n1", by: 9_000 }] });
    expect(run.history[0]!.returnedAt - run.history[0]!.calledAt).toBe(milliseconds(2) + 9_000);
  });
});

describe("clocks", () => {
  const readClock = (run: Run, node: number, beat: number): number => getState(run, node).clock[beat]!;

  it("a clock step changes the wall clock, but not the monotonic clock or timers", () => {
    const run = runNotebook({ faults: [{ kind: "clock-step", ...span(15, 35), node: "n1", by: -milliseconds(7) }] });
    expect([0, 1, 2, 3].map((beat) => readClock(run, 0, beat))).toEqual([10_000, 13_000, 23_000, 40_000]);
    expect(
      getState(run, 0)
        .heartbeats.slice(0, 4)
        .map(([, at]) => at),
    ).toEqual([11_000, 11_000, 21_000, 21_000]);
  });

  it("drift accumulates, and a clock that lost sync is corrected in one step", () => {
    const drift = { ...span(0, 50), node: "n1", drift: 100_000 } as const;
    const drifting = runNotebook({ faults: [{ kind: "clock-drift", ...drift }] });
    const stepped = runNotebook({ faults: [{ kind: "sync-failure", ...drift }] });
    // The first timer was set before any drift. At 50 ms, the clock reads 55 ms.
    const readLastClock = (run: Run): number => getState(run, 0).clock.at(-1)!;
    expect(readClock(drifting, 0, 0)).toBe(11_000);
    expect(readLastClock(drifting) - readLastClock(stepped)).toBeGreaterThanOrEqual(4_999);
    expect(readClock(drifting, 1, 8)).toBe(90_000);
  });

  it("each clock repeats a leap second when it reaches that time", () => {
    const clocks = [0, 1, 2].map((node) => ({ offset: milliseconds(10 * node), drift: 0 }));
    const run = runNotebook({ faults: [{ kind: "leap-second", ...span(35, 35) }], input: { clocks } });
    const stepIndexes = [0, 1, 2].map((node) => getState(run, node).clock.findIndex((time) => time < 0));
    expect(stepIndexes).toEqual([3, 2, 1]);
  });
});

describe("faults that target the leader", () => {
  // n1 leads until it goes down, and then n2 takes over.
  const getTerm = ({ heartbeats: received }: ReturnType<typeof getState>): number => (received.length < 3 ? 0 : 1);
  const runWithLeader = (...faults: readonly Fault[]): Run => runNotebook({ faults, input: { leads: getTerm } });

  it("resolve the leader when they start, or wait for an election", () => {
    const run = runWithLeader(
      { kind: "crash", ...span(0, 60), node: "leader" },
      { kind: "isolation", ...span(40, 60), node: "leader" },
      { kind: "pause", ...span(0, 1), node: "leader" },
    );
    expect(run.faults).toMatchObject([
      { kind: "crash", node: "n1", until: milliseconds(60) },
      { kind: "isolation", node: "n2", at: milliseconds(40) },
      { kind: "pause", node: "leader" },
    ]);
    expect(run.faults[0]!.at).toBeGreaterThan(milliseconds(10));
    expect(run.nodes.map(({ up }) => up)).toEqual([true, true, true]);
  });

  it("partition it in one direction only", () => {
    const run = runWithLeader({ kind: "one-way-partition", ...span(30, 200), from: ["others"], to: ["leader"] });
    expect(run.faults).toMatchObject([{ from: ["n2", "n3"], to: ["n1"] }]);
    expect([0, 1].map((node) => listSenders(run, node, 40, 100))).toEqual(["", "n1 n3"]);
  });

  it("are rejected if the leader is undefined, or if a single node is required", () => {
    const crash: Fault = { kind: "crash", ...span(0, 60), node: "leader" };
    expect(() => runNotebook({ faults: [crash] })).toThrow(
      "Fault 0 (crash): it targets the leader, but the system doesn't",
    );
    expect(() => runWithLeader({ ...crash, node: "others" })).toThrow('"others" refers to several nodes');
  });
});

describe("operators", () => {
  it("a command goes to a subset of nodes, and a crashed node misses it", () => {
    const crash: Fault = { kind: "crash", ...span(5, 50), node: "n2" };
    const command: Fault = { kind: "operator", ...span(10, 10), command: "say", nodes: ["n1", "n2"], data: "hello" };
    const run = runNotebook({ faults: [crash, command] });
    expect([0, 1, 2].map((node) => getState(run, node).notices)).toEqual([["hello"], [], []]);
  });

  it("an unknown command is rejected by name", () => {
    const command: Fault = { kind: "operator", ...span(10, 10), command: "shout", nodes: ["n1"], data: null };
    expect(() => runNotebook({ faults: [command] })).toThrow(
      'command "shout" has no handler in `operator` (defined: say)',
    );
  });

  it("a rolling upgrade restarts nodes one at a time with new code and their durable state", () => {
    const upgrade: Fault = { kind: "upgrade", ...span(30, 90), nodes: ["n1", "n2"], downtime: milliseconds(5) };
    const run = runNotebook({ faults: [upgrade], notesAt: [10], options: { record: true } });
    expect([0, 1, 2].map((node) => getState(run, node).notices)).toEqual([["version 2"], ["version 2"], []]);
    expect(getState(run, 0).notes).toEqual(["1"]);
    const restarts = run.trace.filter(({ kind }) => kind === 8).map(({ time, a }) => [time, a]);
    expect(restarts).toEqual([
      [35_000, 0],
      [65_000, 1],
    ]);
  });
});

describe("fault validation", () => {
  const nodes = ["n1", "n2"];
  const findProblem = (fault: Fault): string | undefined => validateFault(fault, nodes, [...nodes, "c1"]);

  it.each<readonly [Fault, string]>([
    [{ kind: "crash", at: 5, until: 3, node: "n1" }, "it can't end before it starts"],
    [{ kind: "crash", at: 0, until: 3, node: "n7" }, 'it refers to "n7", but the system only has n1, n2'],
    [{ kind: "pause", at: 0, until: 3, node: "c1" }, 'it refers to "c1", but the system only has n1, n2'],
    [{ kind: "loss", at: 0, until: 3, rate: 2_000_000 }, '"rate" must be an integer from 0 to 1000000'],
    [{ kind: "bandwidth", at: 0, until: 3, bytesPerSecond: 0 }, '"bytesPerSecond" must be an integer from 1'],
    [
      { kind: "poison-message", at: 0, until: 3, message: "note", field: "text", value: 1, downtime: 0 },
      '"downtime" must be an integer from 1',
    ],
    [{ kind: "clock-drift", at: 0, until: 3, node: "n1", drift: 1e9 }, '"drift" must be an integer from -500000'],
    [
      { kind: "flapping", at: 0, until: 3, sides: [["n1"], ["n2"]], cut: 0, open: 1 },
      '"cut" must be an integer from 1',
    ],
  ])("%j", (fault, expected) => {
    expect(findProblem(fault)).toContain(expected);
  });

  const during = { at: 0, until: 3 };
  it.each([
    [{ kind: "crsh", ...during, node: "n1" }, "unknown fault kind. Known kinds: partition, "],
    [{ kind: "partition", ...during }, '"sides" must be a list of sides, such as [["n1"], ["n2", "n3"]]; got nothing.'],
    [{ kind: "partition", ...during, sides: ["n1", "n2"] }, '; got ["n1","n2"].'],
    [{ kind: "crash", ...during, nodes: ["n1"] }, 'it has no field "nodes"; its fields are at, until, node.'],
    [{ kind: "upgrade", ...during, downtime: 1 }, '"nodes" must be a list of names'],
    [{ kind: "delay", ...during, by: 5_000 }, '"by" must be a distribution, such as { kind: "constant", value: 5000 }'],
    [{ kind: "pause", until: 3, node: "n1" }, '"at" must be an integer from 0'],
  ])("reports the same problem at run time for untyped callers: %j", (fault, message) => {
    expect(findProblem(fault as unknown as Fault)).toContain(message);
  });

  it("every fault kind reports its missing fields", () => {
    for (const kind of Object.values(faultKinds).flat()) {
      const needsNothing = kind === "clogging" || kind === "leap-second";
      const message = findProblem({ kind, ...during } as unknown as Fault);
      if (needsNothing) expect(message, kind).toBeUndefined();
      else expect(message, kind).toMatch(/^"\w+" must be .*; got nothing\.$/);
    }
  });

  it("accepts a valid fault", () => {
    expect(findProblem({ kind: "partition", at: 0, until: 3, sides: [["n1"], ["c1"]] })).toBeUndefined();
  });
});
