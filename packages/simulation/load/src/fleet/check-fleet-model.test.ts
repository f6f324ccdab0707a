import { seconds } from "@fieldbook/kernel";
import { expect, test } from "vitest";
import { FleetModelError } from "./check-fleet-model.ts";
import { longOutage, smallFleet } from "./fleet.fixture.ts";
import type { FleetModel } from "./fleet-model.ts";
import { simulateFleet } from "./simulate-fleet.ts";

const listProblems = (model: FleetModel): string[] => {
  try {
    simulateFleet(model, 1);
  } catch (error) {
    if (error instanceof FleetModelError) return error.problems.map(({ place: path }) => path);
    throw error;
  }
  return [];
};

test("a valid model has no problems", () => {
  expect(listProblems(longOutage)).toEqual([]);
});

test("reports every problem at once, with its location and fix", () => {
  const model: FleetModel = {
    ...smallFleet,
    devices: 0,
    faults: [
      { kind: "outage", from: seconds(9), to: seconds(9) },
      { kind: "power", from: seconds(1), to: seconds(2), share: 1.5 },
      { kind: "outage", from: 0, to: seconds(1), region: 1 },
      { kind: "issuer", from: 0, to: seconds(1) },
    ],
  };
  expect(listProblems(model)).toEqual(["devices", "faults[0].to", "faults[1].share", "faults[2].region", "faults[3]"]);
  expect(() => simulateFleet(model, 1)).toThrow(
    "faults[0].to: a fault must end after it starts; make it later than from",
  );
  expect(() => simulateFleet(model, 1)).toThrow("there's no issuer without credentials; declare credentials");
});

test("rejects non-integer times, delays that are too short, and waves that are too large", () => {
  const { device } = smallFleet;
  expect(listProblems({ ...smallFleet, duration: 0.5 })).toEqual(["duration"]);
  expect(listProblems({ ...smallFleet, duration: NaN })).toEqual(["duration"]);
  const zeroDelay = { kind: "range", min: 0, max: 0 } as const;
  expect(listProblems({ ...smallFleet, device: { ...device, retry: zeroDelay } })).toEqual(["device.retry.max"]);
  const shrinking = { kind: "full-jitter", base: seconds(9), cap: seconds(1) } as const;
  expect(listProblems({ ...smallFleet, device: { ...device, retry: shrinking } })).toEqual([
    "device.retry.base and cap",
  ]);
  const rollout = {
    kind: "firmware",
    at: 0,
    waves: [1_000, 1_001],
    waveWithin: 0,
    applyTime: [0, 0],
    defect: 0,
    healthAfter: 0,
    soak: 0,
    onHalt: "stop",
  } as const;
  expect(listProblems({ ...smallFleet, rollout })).toEqual(["rollout.waves"]);
});
