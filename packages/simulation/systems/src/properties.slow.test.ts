import type { SystemRun } from "@fieldbook/engine";
import { planScene } from "@fieldbook/engine";
import { expect, it } from "vitest";
import { systems } from "./systems.ts";

/** Properties that no mutant violates within a few runs. Each system's tests check them on handcrafted states. */
const violatedElsewhere: readonly string[] = [
  "acknowledged-delivered",
  "keys-are-spread",
  "leader-append-only",
  "little-moves",
  "money-is-conserved",
  "nothing-invented",
  "refused-with-reason",
  "solvent",
  "suspicions-end",
];
/** Every system has these. The engine's tests violate them. */
const common: readonly string[] = ["no-error", "as-the-protocol-says", "recovers", "prompt"];
const seeds = 20;

it.each(systems.map((system) => [system.id, system] as const))(
  "%s violates each property with some mutant",
  (...testCase) => {
    const [, system] = testCase;
    const missing = new Set(system.properties.map(({ id }) => id));
    for (const id of [...common, ...violatedElsewhere]) missing.delete(id);
    const recordViolations = ({ verdicts }: SystemRun): void => {
      for (const [id, { verdict }] of Object.entries(verdicts)) if (verdict === "violated") missing.delete(id);
    };
    for (const [mutant, scene] of Object.entries(system.counterexamples)) {
      if (missing.size > 0)
        recordViolations(system.run(planScene(system, scene, mutant), scene.seed ?? 1, { judge: [...missing] }));
    }
    for (let seed = 1; seed <= seeds; seed += 1) {
      for (const { id: mutant } of system.mutants) {
        if (missing.size > 0)
          recordViolations(system.run(system.plan({ mutant }, seed), seed, { judge: [...missing] }));
      }
    }
    expect([...missing]).toEqual([]);
  },
);
