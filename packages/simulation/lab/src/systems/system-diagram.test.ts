import { findSystem } from "@fieldbook/systems";
import { describe, expect, it } from "vitest";
import { visualizeSystem } from "./system-diagram.ts";

/** The labels of all operations in a system's first run. */
function collectNames(id: string): ReadonlySet<string> {
  const system = findSystem(id);
  const result = system.run(system.plan({}, 1), 1, { record: true });
  return new Set(visualizeSystem(system, result).operations.map(({ label }) => label));
}

describe("a figure's operation labels", () => {
  it("omit the key if there's only one", () => {
    expect([...collectNames("raft")]).toEqual(
      expect.arrayContaining(["write 2 → ?", "cas null to 3 → ?", "read failed"]),
    );
  });

  it("distinguish the key from the value if there are several keys", () => {
    const labels = collectNames("multi-paxos");
    expect([...labels]).toEqual(expect.arrayContaining(["write 8 at 0", "cas null to 3 at 0 → ?", "read at 0 → null"]));
    for (const name of labels) expect(name).toMatch(/ at [01]( → .*| failed)?$/);
  });
});
