import { experiments } from "@fieldbook/lab";
import { describe, expect, it } from "vitest";
import "../experiments.ts";
import { cacheLoss } from "../robust/scenarios/retry-amplification.scenario.ts";

/** Smaller parameters for the experiments that are slow by default. */
const small: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  "two-choices": { servers: 50 },
  hedging: { load: 10 },
  "alert-quality": { days: 2 },
};

const listed = experiments.filter(({ system }) => system === undefined);

describe("chapter experiments", () => {
  it.each(listed.map((experiment) => [experiment.id, experiment] as const))(
    "%s renders against a comparison run, with a description",
    (id, experiment) => {
      const values = small[id] ?? {};
      const { description } = experiment.picture(values, 3, { values, name: "identical run" });
      expect(description.length).toBeGreaterThan(20);
      expect(description).not.toMatch(/\.[A-Z]/);
    },
  );

  it("reports differences against another run but none against itself", () => {
    const same = cacheLoss.picture({}, 1, { values: {}, name: "the same" });
    const other = cacheLoss.picture({}, 1, { values: { waitMs: 300 }, name: "a short queue" });
    if (same.kind !== "service" || other.kind !== "service") throw new Error("Expected a service diagram.");
    expect(same.changes?.rows).toEqual([]);
    expect(other.changes?.rows.some(({ what, better }) => what === "readers, success" && better === "control")).toBe(
      true,
    );
  });
});
