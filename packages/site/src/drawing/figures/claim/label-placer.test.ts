import { bookDir } from "@fieldbook/book/dir";
import { listProvedClaims, readEvidence } from "@fieldbook/lab/node";
import { join } from "node:path";
import { expect, it } from "vitest";
import type { FigureData } from "../../../features/claim/run-spec.ts";
import { drawClaim, isChart } from "./draw-claim.ts";
import { LabelPlacer } from "./label-placer.ts";
import { findCrossedLabels } from "./labels.fixture.ts";

it.each([
  ["right", 0, 200],
  ["left", 200, 0],
])("finds the first position that's clear of other labels and a line to the %s", (_, from, to) => {
  const placer = new LabelPlacer([
    [
      [from, 50],
      [to, 50],
    ],
  ]);
  const candidates = [52, 80, 110].map((y) => ({ x: 20, y }));
  expect([1, 2, 3].map(() => placer.find("note", "served", candidates).y)).toEqual([80, 110, 52]);
});

it("falls back to the position with the fewest line crossings", () => {
  const lines = [48, 50, 80].map((y) => [0, 200].map((x) => [x, y] as const));
  const candidates = [52, 82].map((y) => ({ x: 20, y }));
  expect(new LabelPlacer(lines).find("note", "served", candidates).y).toBe(82);
});

it("no line crosses a label in the handbook's figures at phone width", () => {
  const dir = join(bookDir, "evidence");
  const drawings = listProvedClaims(dir).flatMap((id) => {
    const drawing = (readEvidence(dir, id)?.figure?.shown as FigureData | undefined)?.drawing;
    return drawing === undefined || !isChart(drawing) ? [] : [{ id, drawing }];
  });
  expect(drawings.length).toBeGreaterThan(0);
  const crossed = drawings.flatMap(({ id, drawing }) =>
    findCrossedLabels(drawClaim(drawing, { width: 340, id, description: "", tones: ["bad", "ok"] })).map(
      (label) => `${id}: ${label}`,
    ),
  );
  expect(crossed).toEqual([]);
});
