import { selectEvents } from "@fieldbook/lab/internal";
import type { SceneEvent } from "@fieldbook/lab/internal";
import { describe, it } from "vitest";
import { countMarks, readFinalValues, sum } from "./scene-cells.fixture.ts";
import { expectRecount } from "./scenes.fixture.ts";

const countCells = (events: readonly SceneEvent[], state: string): number =>
  readFinalValues(events, /^\d+\/\d+$/).filter((value) => value === state).length;

describe("a recording of cells gives the claim's result", () => {
  it("counts slow pages", () => {
    expectRecount("slowest-of-a-hundred", "slowShare", (events) => {
      const slow = countMarks(events, "slow-page");
      return (100 * slow) / (slow + countMarks(events, "fast-page"));
    });
  });

  it("adds up each instance's failures", () => {
    expectRecount("waves-that-nobody-watches", "failed", (events) =>
      sum(readFinalValues(events, /text$|^unfinished$/)),
    );
  });

  it("averages the recovery times", () => {
    expectRecount("a-cure-in-waves", "minutes", (events) => {
      const recoveries = selectEvents(events, "state").filter(({ value }) => value === "up");
      return sum(recoveries.map(({ at }) => at)) / recoveries.length;
    });
  });

  it("counts broken clusters and crashed sites", () => {
    expectRecount("dns-caches-hide-a-bad-rollout", "broken", (events) => countCells(events, "failing"));
    expectRecount(
      "a-rollout-outruns-a-delayed-crash",
      "crashed",
      (events) => (100 * countCells(events, "failing")) / 200,
    );
  });

  it("counts addresses that were assigned twice", () => {
    expectRecount("cut-off-servers-lend-addresses-twice", "doubles", (events) => countCells(events, "twice"));
  });

  it("counts customers who move", () => {
    expectRecount(
      "one-more-server-moves-nearly-everything",
      "moved",
      (events) => countMarks(events, "needed") + countMarks(events, "needless"),
    );
  });

  it("counts access points with the deleted network", () => {
    expectRecount("one-absent-device-undoes-a-deletion", "onAir", (events) => countCells(events, "present"));
  });
});
