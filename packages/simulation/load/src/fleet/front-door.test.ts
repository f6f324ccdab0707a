import { expect, test } from "vitest";
import { FrontDoor } from "./front-door.ts";

const model = { connectionsPerSecond: 3, queueBound: 2, order: "fifo", dropsAbandoned: false } as const;
const neverAbandoned: (device: number) => boolean = () => false;

/** Admits devices at time 0, and returns the order and times in which they're served. */
function serveAll(frontDoor: FrontDoor, devices: readonly number[], isAbandoned = neverAbandoned): [number, number][] {
  const served: [number, number][] = [];
  let endsAt: number | undefined;
  for (const device of devices) {
    if (frontDoor.accept(device, 0) && !frontDoor.busy) endsAt = frontDoor.begin(0, isAbandoned);
  }
  while (endsAt !== undefined) {
    served.push([frontDoor.device, endsAt]);
    frontDoor.end();
    endsAt = frontDoor.begin(endsAt, isAbandoned);
  }
  return served;
}

test("the k-th connection of a busy period ends k / rate after it began, without drift", () => {
  expect(serveAll(new FrontDoor(model), [1, 2, 3])).toEqual([
    [1, 333_334],
    [2, 666_667],
    [3, 1_000_000],
  ]);
});

test("rejects an attempt beyond the queue limit, not counting the one in service", () => {
  const frontDoor = new FrontDoor(model);
  expect(serveAll(frontDoor, [1, 2, 3, 4]).map(([device]) => device)).toEqual([1, 2, 3]);
  expect([frontDoor.accepted, frontDoor.refused, frontDoor.served]).toEqual([3, 1, 3]);
});

test("LIFO serves the newest queued attempt", () => {
  const frontDoor = new FrontDoor({ ...model, order: "lifo", queueBound: 9 });
  expect(serveAll(frontDoor, [1, 2, 3, 4]).map(([device]) => device)).toEqual([1, 4, 3, 2]);
});

test("a front door that checks for the client skips abandoned attempts", () => {
  const frontDoor = new FrontDoor({ ...model, queueBound: 9, dropsAbandoned: true });
  const served = serveAll(frontDoor, [1, 2, 3, 4], (device) => device % 2 === 0);
  expect(served.map(([device]) => device)).toEqual([1, 3]);
  expect(frontDoor.dropped).toBe(2);
});

test("an outage flushes the queue and ends the busy period", () => {
  const frontDoor = new FrontDoor(model);
  for (const device of [1, 2, 3])
    if (frontDoor.accept(device, 0) && !frontDoor.busy) frontDoor.begin(0, neverAbandoned);
  frontDoor.flush(500_000);
  expect([frontDoor.swept, frontDoor.waiting, frontDoor.busy, frontDoor.busyTime, frontDoor.incarnation]).toEqual([
    3,
    0,
    false,
    500_000,
    1,
  ]);
});
