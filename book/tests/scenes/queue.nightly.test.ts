import { selectEvents } from "@fieldbook/lab/internal";
import type { AttemptEvent, SceneEvent } from "@fieldbook/lab/internal";
import { expect, test } from "vitest";
import { expectRecount, listRecordings } from "./scenes.fixture.ts";

const listAttempts = (events: readonly SceneEvent[]): AttemptEvent[] => selectEvents(events, "attempt");
const isServed = ({ outcome }: AttemptEvent): boolean => outcome === "ok";
const percentServed = (attempts: readonly AttemptEvent[]): number =>
  (100 * attempts.filter(isServed).length) / attempts.length;

test("the retry storm's goodput is its successes in the last minute", () => {
  expectRecount(
    "dip-with-naive-retries",
    "goodput",
    (events) => listAttempts(events).filter((attempt) => isServed(attempt) && attempt.end >= 90_000).length / 60,
  );
});

test("the retry storm's fixes state their measured recovery times", () => {
  const [, budget, shortQueue] = listRecordings("dip-with-naive-retries");
  expect(budget!.result).toBe(`recovers in ${budget!.metrics["secondsToRecover"]} s`);
  expect(shortQueue!.metrics["secondsToRecover"]).toBeLessThanOrEqual(1);
});

test("the mean wait is that of the requests after the warm-up", () => {
  for (const { events, metrics } of listRecordings("ninety-percent-busy-waits-nine")) {
    const waits = listAttempts(events)
      .filter(({ start }) => start! >= 20_000)
      .map(({ at, start }) => (start! - at) / 10);
    // The metric also counts the request that's still being served when the run ends.
    expect(waits.reduce((sum, wait) => sum + wait) / waits.length).toBeCloseTo(metrics["wait"]!, 2);
  }
});

test("the login rate is that of the recorded logins", () => {
  expectRecount("statistics-take-the-place-of-logins", "logins", (events) =>
    percentServed(listAttempts(events).filter(({ group }) => group === "logins")),
  );
});

test("the lost queries are the late ones", () => {
  expectRecount(
    "a-quick-change-blocks-a-table",
    "lost",
    (events) => listAttempts(events).filter(({ outcome }) => outcome === "late").length,
  );
});

test("the devices that get back are the handshakes that finish in time", () => {
  expectRecount("short-queue-brings-the-fleet-back", "back", (events) => listAttempts(events).filter(isServed).length);
});

// These two record only the start of a long run, so its last ten seconds stand for the rest.
test.each([
  ["a-sixth-too-little-fails-everyone", 30_000],
  ["one-expired-page-takes-the-site-down", 20_000],
])("%s settles at the measured success rate", (claimId, from) => {
  for (const { events, metrics } of listRecordings(claimId)) {
    const settled = percentServed(listAttempts(events).filter(({ at }) => at >= from));
    expect(Math.abs(settled - metrics["answered"]!)).toBeLessThan(3);
  }
});
