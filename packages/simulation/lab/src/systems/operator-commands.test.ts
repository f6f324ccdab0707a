import { findSystem, systems } from "@fieldbook/systems";
import { describe, expect, it } from "vitest";
import { compareRuns } from "./compare-runs.ts";
import { withFaults } from "./edit-faults.ts";
import { addedCommand, operatorCommands } from "./operator-commands.ts";

describe("an operator command", () => {
  it("exists for each command that swarm testing generates, at any cluster size", () => {
    for (const system of systems) {
      const { operator, nodes } = system;
      for (let count = nodes.min; count <= nodes.max; count += nodes.step ?? 1) {
        const commands = operatorCommands(system, count);
        expect(commands.map(({ command }) => command)).toEqual(operator.map(({ command }) => command));
        for (const { nodes: targets } of commands) expect(targets.length).toBeGreaterThan(0);
      }
    }
  });

  it.each([
    ["raft", "set-members"],
    ["consistent-hashing", "remove"],
  ])("of %s, %s, changes the run from that point on", (id, command) => {
    const system = findSystem(id);
    const plan = system.plan({ faults: "calm" }, 1);
    const operatorCommand = operatorCommands(system, plan.nodes).find((candidate) => candidate.command === command)!;
    const fault = addedCommand(operatorCommand, plan);
    const [faultFree, changed] = [plan, withFaults(plan, [fault])].map(
      (item) => system.run(item, 1, { record: true }).run,
    );
    expect(compareRuns(faultFree!, changed!)?.at).toBe(fault.at);
  });
});
