import { claims } from "@fieldbook/book";
import { completeValues, judge, runChunk, sideEvidence, wantedProperties } from "@fieldbook/lab";
import type { ClaimSide, Evidence } from "@fieldbook/lab";
import type { StoredEvidence } from "@fieldbook/lab/node";
import { describe, expect, it } from "vitest";
import { computeFigureData } from "../../features/claim/static-claim.ts";
import { findStaleFigure, getFigureData, withFigure } from "./figure-data.ts";

const claim = claims.find(({ id }) => id === "short-queue-recovers")!;

function makeEvidence(): Evidence {
  const buildEvidence = (claimSide: ClaimSide) => {
    const shortSide: ClaimSide = { ...claimSide, expect: { ...claimSide.expect, seeds: 2 } };
    const totals = runChunk(
      claim.experiment,
      completeValues(claim, shortSide),
      1,
      2,
      wantedProperties(shortSide.expect),
    );
    return sideEvidence(claim, shortSide, totals, judge(claim.experiment, shortSide.expect, totals));
  };
  const engine = { version: "0.0.0", digest: "0123456789ab" };
  return {
    claim: claim.id,
    description: claim.description,
    engine,
    date: "2026-02-03",
    sides: { claim: buildEvidence(claim), control: buildEvidence(claim.control) },
  };
}

describe("a figure stored with the evidence", () => {
  const withoutFigure = makeEvidence();
  const stored = JSON.parse(JSON.stringify(withFigure(claim, withoutFigure))) as StoredEvidence;
  /** The evidence with the claim's own expectations, instead of the shortened ones. */
  const complete = withFigure(claim, {
    ...stored,
    sides: {
      claim: { ...stored.sides.claim, expect: claim.expect },
      control: { ...stored.sides.control, expect: claim.control.expect },
    },
  });
  /** Throws if it's run. */
  const unrunnable = {
    ...claim,
    experiment: {
      ...claim.experiment,
      run: () => {
        throw new Error("It was run.");
      },
    },
  };

  it("matches a fresh run to drawing precision, without running", () => {
    const data = getFigureData(unrunnable, stored);
    const fresh = computeFigureData(claim, withoutFigure);
    expect(data.metrics).toEqual(fresh.metrics);
    if (data.drawing?.kind !== "time" || fresh.drawing?.kind !== "time")
      throw new Error("Expected a time-series figure.");
    expect(data.drawing.runEnd).toBe(fresh.drawing.runEnd);
    for (const [index, value] of fresh.drawing.run.entries()) {
      expect(Math.abs(data.drawing.run[index]! - value!)).toBeLessThanOrEqual(1e-4 * value!);
    }
    expect(JSON.stringify(stored.figure).length).toBeLessThan(5_000);
  });

  it("is reused while it's up to date", () => {
    expect(withFigure(unrunnable, stored)).toBe(stored);
  });

  it("is still drawn when only the code or the sentence has changed", () => {
    const stale = {
      ...complete,
      description: "An older sentence.",
      engine: { version: "0.0.0", digest: "ba9876543210" },
    };
    expect(findStaleFigure(unrunnable, stale)).toMatchObject(stored.figure!.shown as object);
  });

  it("isn't drawn for other parameters or another figure", () => {
    const figure = { ...claim.figure!, loss: "above" as const };
    expect(findStaleFigure({ ...claim, figure }, complete)).toBeUndefined();
    expect(findStaleFigure({ ...claim, parameters: claim.control.parameters }, complete)).toBeUndefined();
  });

  it("is recomputed if it's missing or the claim's figure has changed", () => {
    const changed = { ...unrunnable, figure: { ...claim.figure!, loss: "above" as const } } as typeof claim;
    expect(() => getFigureData(changed, stored)).toThrow("It was run.");
    expect(() => getFigureData(unrunnable, withoutFigure)).toThrow("It was run.");
  });
});
