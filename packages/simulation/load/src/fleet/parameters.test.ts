import { expect, test } from "vitest";
import { fleetParameters, fleetSources } from "./parameters.ts";
import { tr369Defaults } from "./reconnect-policy.ts";

test("every value has a source, and every source is used", () => {
  const used = new Set<string>(Object.values(fleetParameters).map(({ source }) => source));
  expect([...used].sort()).toEqual(Object.keys(fleetSources).sort());
});

test("the default TR-369 policy uses the published defaults", () => {
  expect(tr369Defaults).toEqual({
    kind: "tr-369",
    minimumWait: fleetParameters.retryMinimumWait.value * 1_000_000,
    multiplier: fleetParameters.retryMultiplier.value,
  });
});
