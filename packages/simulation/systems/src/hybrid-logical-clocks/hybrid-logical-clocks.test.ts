import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { listOutputs, runScript } from "../script.fixture.ts";
import type { Script, ScriptRun, Step } from "../script.fixture.ts";
import { timestampLocalEvent, receiveEvent } from "./hybrid-logical-clock.ts";
import type { HybridLogicalClocksState, Timestamp } from "./hybrid-logical-clock.ts";
import { hybridLogicalClocks } from "./hybrid-logical-clocks.ts";
import type { ClockRequest } from "./hybrid-logical-clocks.ts";

const timestamp = (l: number, c: number): Timestamp => ({ l, c });

describe("the rules of the hybrid logical clock (Kulkarni et al. 2014, figure 5)", () => {
  it("adopt the physical time when it's ahead and reset the counter", () => {
    expect(timestampLocalEvent(timestamp(10, 4), 11)).toEqual(timestamp(11, 0));
    expect(receiveEvent(timestamp(10, 4), timestamp(9, 7), 11)).toEqual(timestamp(11, 0));
  });

  it("keep l and increment the counter when the physical time isn't ahead", () => {
    expect(timestampLocalEvent(timestamp(10, 4), 10)).toEqual(timestamp(10, 5));
    expect(timestampLocalEvent(timestamp(10, 4), 3)).toEqual(timestamp(10, 5));
  });

  it("take the counter from whichever side has the higher l, or from both on a tie", () => {
    expect(receiveEvent(timestamp(10, 4), timestamp(12, 7), 11)).toEqual(timestamp(12, 8));
    expect(receiveEvent(timestamp(12, 4), timestamp(10, 7), 11)).toEqual(timestamp(12, 5));
    expect(receiveEvent(timestamp(12, 4), timestamp(12, 7), 11)).toEqual(timestamp(12, 8));
    expect(receiveEvent(timestamp(12, 9), timestamp(12, 7), 11)).toEqual(timestamp(12, 10));
  });
});

const request = (at: number, node: number, type: ClockRequest["type"]): Step<ClockRequest> => [at, node, { type }];

const run = (script: Script<ClockRequest>): ScriptRun<HybridLogicalClocksState> =>
  runScript(hybridLogicalClocks, {}, script);

describe("hybrid logical clocks on nodes", () => {
  /** n1's clock is 50 ms ahead. n2 gets a message from it, then a client request. */
  const ahead: Script<ClockRequest> = {
    clients: [[request(0, 1, "announce"), request(20, 2, "stamp")]],
    clocks: [
      { offset: milliseconds(50), drift: 0 },
      { offset: 0, drift: 0 },
      { offset: 0, drift: 0 },
    ],
  };

  it("timestamp an effect after its cause, even on a slower clock", () => {
    expect(listOutputs(run(ahead))).toEqual([timestamp(55_000, 0), timestamp(55_000, 2)]);
    expect(run(ahead).marks.get("a message came from the future")?.times).toBeGreaterThan(0);
  });

  it("resume from disk after a crash, even if the clock was set back", () => {
    const { nodes } = run({
      clients: [[request(100, 1, "stamp"), request(150, 1, "stamp")]],
      faults: [
        { kind: "crash", node: "n1", at: milliseconds(120), until: milliseconds(130) },
        { kind: "clock-step", node: "n1", at: milliseconds(110), until: milliseconds(900), by: milliseconds(-80) },
      ],
    });
    expect(nodes[0]!.state.last.stamp).toEqual(timestamp(105_000, 1));
  });
});
