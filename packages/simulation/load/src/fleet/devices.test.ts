import { expect, it } from "vitest";
import { deviceState } from "./device-state.ts";
import { Devices } from "./devices.ts";
import { smallFleet } from "./fleet.fixture.ts";

it("keeps a device's fields separate when its epoch wraps and its retries hit the cap", () => {
  const devices = new Devices(smallFleet);
  devices.setBroken(7, true);
  devices.setBroken(7, true);
  let retries = 0;
  for (let transition = 0; transition < 2 ** 16 + 3; transition += 1) {
    devices.transition(7, deviceState.degraded);
    retries = devices.countRetry(7);
  }
  const readFields = () => [devices.isCurrent(7, 3), devices.getState(7), devices.isBroken(7), devices.brokenCount];
  expect(retries).toBe(255);
  expect(readFields()).toEqual([true, deviceState.degraded, true, 1]);
  devices.resetRetries(7);
  devices.setBroken(7, false);
  expect(devices.countRetry(7)).toBe(1);
  expect(readFields()).toEqual([true, deviceState.degraded, false, 0]);
});
