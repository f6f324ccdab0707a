import { describe, expect, it } from "vitest";
import { completeValues } from "@fieldbook/lab";
import { claims } from "../../index.ts";
import { countMarks, readFinalValues, sum } from "./scene-cells.fixture.ts";
import { expectRecount } from "./scenes.fixture.ts";

describe("a log scene's recording gives the claim's result", () => {
  it("counts rollbacks", () => {
    expectRecount("large-batches-fail", "failed", (events) => {
      const rollbacks = countMarks(events, "rollback");
      return (100 * rollbacks) / (rollbacks + countMarks(events, "deployed"));
    });
  });

  it("adds up the lost writes in each cell", () => {
    expectRecount("semi-synchronous-loses-the-last-minute", "lost", (events) => sum(readFinalValues(events, /text$/)));
  });

  it("keeps a cell of timeouts that also has one lost write", () => {
    const claim = claims.find(({ id }) => id === "semi-synchronous-loses-the-last-minute")!;
    const values = { ...completeValues(claim, claim), away: 50, patience: 15 };
    const { events } = claim.experiment.record!(values, 1);
    const { refused, lost } = claim.experiment.run(values, 1).metrics;
    const timeoutCells = readFinalValues(events, /^2\/\d+$/).filter((value) => value === "timeout");
    expect(timeoutCells).toHaveLength(Math.round(refused! / 500));
    expect(sum(readFinalValues(events, /text$/))).toBe(lost);
  });

  it("counts the damaged records that repair spread", () => {
    expectRecount("repair-spreads-corruption", "spread", (events) => {
      const spread = countMarks(events, "spread");
      return (100 * spread) / (spread + countMarks(events, "repaired"));
    });
  });

  it("adds up the final offsets", () => {
    expectRecount(
      "one-bad-record-stops-all-readers",
      "done",
      (events) => (100 * sum(readFinalValues(events, /^processed$/))) / 288_000,
    );
  });

  it("counts orders with more than one charge", () => {
    expectRecount(
      "a-journal-does-not-stop-duplicates",
      "twice",
      (events) => readFinalValues(events, /^charges/).filter((charges) => charges !== 1).length,
    );
  });
});
