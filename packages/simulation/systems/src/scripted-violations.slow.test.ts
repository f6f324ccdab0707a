import { planScene } from "@fieldbook/engine";
import type { SystemRun } from "@fieldbook/engine";
import { expect, it } from "vitest";
import { systems } from "./systems.ts";

const cases = systems.flatMap((system) =>
  Object.entries(system.counterexamples).map(
    ([mutant, scene]) => [`${system.id} ${mutant}`, system, mutant, scene] as const,
  ),
);

/** Formats the client history, one line per operation. */
const formatHistory = ({ run }: SystemRun): string =>
  run.history
    .map(({ client, f, key, input, output, outcome, calledAt }) => {
      const request = [f, key, input].filter((part) => part !== undefined && part !== null);
      const response = outcome === "ok" ? JSON.stringify(output) : outcome === "fail" ? "rejected" : "no response";
      return `  ${calledAt / 1_000} ms  c${client + 1} ${request.map((part) => (typeof part === "string" ? part : JSON.stringify(part))).join(" ")} → ${response}`;
    })
    .join("\n");

it.each(cases)("%s causes a violation in its scripted run, and the correct system doesn't", (...testCase) => {
  const [, system, mutant, scene] = testCase;
  const { mutant: _, ...correct } = planScene(system, scene, mutant);
  const { seed = 1 } = scene;
  const mutantRun = system.run({ ...correct, mutant, pastSteps: true }, seed);
  const { verdict, property, message } = mutantRun;
  expect(verdict, `The scripted run for ${mutant} causes no violation:\n${formatHistory(mutantRun)}\nThe verdict`).toBe(
    "violated",
  );
  const kind = system.properties.find(({ id }) => id === property)?.kind;
  const stepMessage = `The scripted run for ${mutant} violates a step property, but no client is affected: ${message}`;
  expect(kind, `${stepMessage}\n${formatHistory(mutantRun)}\nThe kind of "${property}"`).toBe("outcome");
  const control = system.run(correct, seed);
  const controlMessage = `The correct system fails in the scripted run for ${mutant}: ${control.message}`;
  expect(control.verdict, `${controlMessage}\n${formatHistory(control)}\nThe verdict`).toBe("holds");
});
