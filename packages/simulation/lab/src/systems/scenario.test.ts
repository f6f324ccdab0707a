import { exponential, milliseconds, seconds } from "@fieldbook/kernel";
import { raftSystem, systems } from "@fieldbook/systems";
import { expect, test } from "vitest";
import { outages, scenario } from "./scenario.ts";

/** The leader can send but not receive, from second 2 on. */
const deafLeader = scenario({
  id: "deaf-leader",
  title: "A leader that can send but not receive",
  summary: "Messages to the leader are lost, but its outgoing messages arrive.",
  system: raftSystem,
  parameters: {
    stepsDown: { kind: "flag", label: "steps down", default: false, help: "Steps down when it loses its quorum." },
  },
  setup: ({ stepsDown }) => ({
    nodes: 5,
    clients: 3,
    calls: { pause: milliseconds(100), timeout: milliseconds(500), writes: 100 },
    latency: exponential(milliseconds(4), milliseconds(1)),
    duration: seconds(12),
    measuredFrom: seconds(2),
    config: {
      spares: 0,
      heartbeat: milliseconds(50),
      electionTimeout: milliseconds(250),
      quorumTimeout: stepsDown ? milliseconds(250) : 0,
    },
    faults: [{ kind: "one-way-partition", at: seconds(2), until: seconds(13), from: ["others"], to: ["leader"] }],
  }),
});

test("a fault that targets the leader blocks all writes until the leader steps down", () => {
  const stuck = deafLeader.run({}, 1).metrics;
  expect(stuck).toMatchObject({ unanswered: 100, leaderless: 0 });
  expect(stuck["silence"]).toBeGreaterThan(8);
  const recovered = deafLeader.run({ stepsDown: true }, 1).metrics;
  expect(recovered["longestSilence"]).toBeLessThan(2);
  expect(recovered["unanswered"]).toBeLessThan(50);
});

test("a long run is plotted per second, with the leader and the faults", () => {
  const diagram = deafLeader.picture({ stepsDown: true }, 1);
  if (diagram.kind !== "time-series") throw new Error(diagram.kind);
  expect(diagram.panels.map(({ title }) => title)).toEqual(["Responses", "Leader"]);
  expect(diagram.spans).toMatchObject([{ from: 2, label: expect.stringContaining("one-way partition") as string }]);
  const leaders = diagram.panels[1]!.series[0]!.values;
  expect(leaders[1]).not.toBe(leaders.at(-1));
});

test("a scenario rejects unknown settings, and rejects `writes` for a system without registers", () => {
  const makeScenario = (system: typeof raftSystem, config = {}) =>
    scenario({
      id: "wrong",
      title: "",
      summary: "",
      system,
      parameters: {},
      setup: () => ({
        nodes: 3,
        clients: 1,
        calls: { pause: 1_000, timeout: 100_000, writes: 10 },
        duration: 1_000,
        config,
      }),
    });
  const swim = systems.find(({ id }) => id === "swim")!;
  expect(() => makeScenario(swim).run({}, 1)).toThrow(`Clients of "swim" don't read and write registers`);
  expect(() => makeScenario(raftSystem, { patience: 1 }).run({}, 1)).toThrow('no setting "patience"; it has heartbeat');
});

test("independently failing nodes are down for the expected fraction of time", () => {
  const until = seconds(100_000);
  const faults = outages(7, { nodes: 3, up: seconds(90), down: seconds(10), until });
  const down = faults.reduce((sum, fault) => sum + Math.min(fault.until, until) - fault.at, 0);
  expect(down / (3 * until)).toBeCloseTo(0.1, 1);
  expect(new Set(faults.map((fault) => "node" in fault && fault.node))).toEqual(new Set(["n1", "n2", "n3"]));
});
