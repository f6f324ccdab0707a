import { expect, it } from "vitest";
import { solutionFile } from "../runbook/read-runbook.ts";
import { buildDebrief } from "../screens/debrief.ts";
import { listHints } from "../screens/hints.ts";
import { Recorder } from "../timeline/recorder.ts";
import { checkout } from "./checkout.ts";

const seeds = [...checkout.complications.keys()];

function findChapter(seed: number): string {
  const timeline = new Recorder(0, []).getTimeline();
  const debrief = buildDebrief({ incident: checkout, seed, checks: [], timeline, changes: [], isRevealed: true });
  return /\/(.*)#/u.exec(debrief.runbookCommand!)![1]!;
}

it("gives every cause the same briefing and the same place to look", () => {
  expect(new Set(seeds.map((seed) => listHints(checkout, seed).slice(0, 2).join())).size).toBe(1);
});

it("points each debrief to its cause's page, and has both kinds among odd and even seeds", () => {
  const [overload, release] = ["metastable-failure", "progressive-delivery"];
  expect(seeds.map(findChapter)).toEqual([overload, overload, release, release, overload, release]);
});

it("offers the worked solution in the last hint", () => {
  expect(listHints(checkout, 11).at(-1)).toContain(`cat ${solutionFile}`);
  expect(listHints(checkout, 11).at(-1)).toContain("--runbook --seed 11");
});
