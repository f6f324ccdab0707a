import { steps } from "@fieldbook/book/stages";
import type { QueueStep } from "@fieldbook/book/stages";
import { describe, expect, it } from "vitest";
import { Challenge } from "./challenge.ts";

/** Slider values, and the simulated seconds to wait after setting them. */
type Move = readonly [values: Readonly<Record<string, number>>, seconds: number];

/** Returns the number of goals that are met after each move. */
function play(id: string, moves: readonly Move[]): number[] {
  // A page gets the step as JSON.
  const json = JSON.stringify(steps[id]);
  const step = JSON.parse(json) as QueueStep;
  const challenge = new Challenge(step);
  let time = step.from;
  return moves.map(([values, seconds]) => {
    challenge.change(values, time);
    time += seconds * 1_000;
    challenge.advance(time);
    return challenge.goalsMet;
  });
}

describe("a hands-on step", () => {
  it("collapses, stays down at half the load, and recovers at an eighth", () => {
    const moves: Move[] = [
      [{}, 10],
      [{ capacity: 40 }, 15],
      [{ capacity: 100 }, 15],
      [{ load: 40 }, 30],
      [{ load: 10 }, 30],
      [{ load: 80 }, 10],
    ];
    expect(play("break-it", moves)).toEqual([0, 1, 2, 2, 3, 4]);
  });

  it("needs spare capacity for a short wait", () => {
    const moves: Move[] = [
      [{}, 20],
      [{ load: 95 }, 15],
      [{ load: 130 }, 8],
      [{ load: 100 }, 10],
      [{ capacity: 160 }, 20],
    ];
    expect(play("find-the-knee", moves)).toEqual([0, 1, 2, 2, 3]);
  });

  it("needs a short queue and then priorities to save the logins", () => {
    const moves: Move[] = [
      [{}, 10],
      [{ queueBound: 40 }, 15],
      [{ backgroundBound: 10 }, 10],
      [{ background: 300 }, 10],
    ];
    expect(play("save-the-logins", moves)).toEqual([0, 1, 2, 3]);
  });

  it("moves its chart on when the clock reaches the edge", () => {
    const challenge = new Challenge(steps["break-it"] as QueueStep);
    expect([59_000, 60_000, 61_000].map((time) => challenge.advance(time))).toEqual([false, true, false]);
  });
});
