import * as engine from "@fieldbook/engine";
import { systems } from "@fieldbook/systems";
import { runInNewContext } from "node:vm";
import { expect, it } from "vitest";
import { formatSceneCode } from "./planned-run-code.ts";

it.each(systems.map((system) => [system.id, system] as const))("regenerates the scripted runs for %s", (_, system) => {
  for (const [mutant, scene] of Object.entries(system.counterexamples)) {
    const evaluated = runInNewContext(formatSceneCode(system, scene), { ...engine }) as engine.Scene;
    // The generated call matcher is worded differently but selects the same operation.
    expect(engine.planScene(system, evaluated), mutant).toEqual(engine.planScene(system, scene));
  }
});

it("writes a fault in full if no shorthand covers it", () => {
  const intermittent = { ...engine.copied([1, 2], "n1 > n2", 3), rate: 500_000 } as engine.Fault;
  const code = formatSceneCode(
    systems[0]!,
    engine.scene({ nodes: systems[0]!.nodes.default, shown: [0, 10] }, intermittent),
  );
  expect(code).toContain('"rate":500000');
});
