import { expect, it } from "vitest";
import type { Measured } from "./measure.ts";
import { firesByChance } from "./pages.ts";
import type { BudgetAlert } from "./service-objective.ts";

const alert: BudgetAlert = {
  name: "fast burn",
  severity: "page",
  conditions: [{ long: 60, short: 5, above: 0.0144, factor: 14.4 }],
  forMinutes: 0,
  labels: {},
  annotations: {},
};

it.each([
  [0.999, true],
  [1, false],
])("with a target of %s, whether one failure in ten requests is chance: %s", (target, isChance) => {
  const measured: Partial<Measured> = { shares: () => Float64Array.of(0.1), events: () => Float64Array.of(10) };
  expect(firesByChance(measured as Measured, alert, target, 0)).toBe(isChance);
});
