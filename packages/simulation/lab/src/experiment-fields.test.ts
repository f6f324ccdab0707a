import { expect, it } from "vitest";
import { coin } from "./coin.fixture.ts";
import { defineExperiment } from "./experiment.ts";

const define = (changes: object) => defineExperiment({ ...coin, ...changes } as never);

it("rejects the old name in an experiment's property", () => {
  expect(() => define({ properties: { safe: { says: "Old" } } })).toThrow(
    'Experiment "coin": property "safe" uses the old name `says`. Rename it to `description`.',
  );
});

it("rejects the old name in a run's verdict", () => {
  const experiment = define({ run: () => ({ verdicts: { safe: { verdict: "holds", says: "Old" } } }) });
  expect(() => experiment.run({}, 1)).toThrow(
    'the verdict on "safe" uses the old name `says`. Rename it to `message`.',
  );
});

it("rejects the old name in a figure", () => {
  const experiment = define({ picture: () => ({ kind: "time-series", says: "Old" }) });
  expect(() => experiment.picture({}, 1)).toThrow("its figure uses the old name `says`. Rename it to `description`.");
});
