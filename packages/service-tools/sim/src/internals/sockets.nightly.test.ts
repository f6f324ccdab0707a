import { join } from "node:path";
import { expect, it } from "vitest";
import { hasProgram, run } from "../programs.fixture.ts";

for (const [major, node] of Object.entries({ 22: "node22", 24: process.execPath, 26: "node26" })) {
  it.skipIf(!hasProgram(node))(
    `raises the same socket events as real TCP (needs Node ${major})`,
    { timeout: 280_000 },
    () => {
      const { status, stdout, output } = run(node, [join(import.meta.dirname, "tcp-exchanges.fixture.ts")]);
      expect(status, output).toBe(0);
      const { version, real, simulated } = JSON.parse(stdout) as { version: string; real: object; simulated: object };
      expect(version.split(".")[0]).toBe(major);
      expect(Object.keys(real)).toHaveLength(128);
      expect(simulated).toEqual(real);
    },
  );
}
