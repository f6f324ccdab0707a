import { setImmediate } from "node:timers/promises";
import { expect, it, vi } from "vitest";
import { StartError } from "./instance.ts";
import { startAll } from "./start-all.ts";

it.each([1, 2, 6, 9])("starts %i instances of a service whose concurrent starts collide", async (count) => {
  let [isMigrating, started] = [false, 0];
  await startAll(count, async () => {
    if (isMigrating) throw new StartError("The index already exists.");
    isMigrating = true;
    await setImmediate();
    [isMigrating, started] = [false, started + 1];
  });
  expect(started).toBe(count);
});

it.each([
  ["a start that also fails alone", new StartError("The port is taken."), 5],
  ["any other error, without a retry", new Error("The service connected to an outside host."), 4],
])("reports %s", async (_, error, attempts) => {
  const start = vi.fn<() => Promise<void>>().mockRejectedValue(error);
  await expect(startAll(8, start)).rejects.toBe(error);
  expect(start).toHaveBeenCalledTimes(attempts);
});
