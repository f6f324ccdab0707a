import { buildScript, selectEvents } from "@fieldbook/lab/internal";
import type { SceneEvent } from "@fieldbook/lab/internal";
import { describe, expect, it } from "vitest";
import { claims } from "../../index.ts";
import { expectRecount } from "./scenes.fixture.ts";

type Events = readonly SceneEvent[];

const findMarks = (events: Events, name: string) => selectEvents(events, "mark").filter((mark) => mark.name === name);

const getLastValue = (events: Events, of: string, time = Infinity): number =>
  Number(selectEvents(events, "state").findLast((state) => state.of === of && state.at <= time)?.value);

const findLastCount = (events: Events, of: string): number => getLastValue(events, of) || 0;

const countDoubleCharges = (events: Events): number =>
  selectEvents(events, "state").filter(({ of, value }) => of.startsWith("customer-") && value === 2).length;

const sumCreations = (events: Events): number =>
  selectEvents(events, "message")
    .filter(({ to, isRejected }) => to === "servers" && isRejected !== true)
    .reduce((sum, { label }) => sum + Number(label), 0);

const sumPayments = (events: Events): number =>
  100 * findMarks(events, "moment").filter(({ label }) => label?.startsWith("pays") === true).length;

const getMonthlyDowntime = (events: Events): number =>
  (720 * findMarks(events, "down").reduce((sum, { at, until }) => sum + until! - at, 0)) / 3_650;

/** Returns the runs of See why and each fix. */
function recordSteps(id: string) {
  const claim = claims.find((candidate) => candidate.id === id)!;
  const { experiment } = claim;
  const { why, fixes } = buildScript(claim, claim.scene!, experiment.record!);
  return [why, ...fixes].map(({ values, seed, until }) => {
    return { until, events: experiment.record!(values, seed).events, result: experiment.run(values, seed) };
  });
}

describe("timeline scenes", () => {
  it.each<[string, string, (events: Events) => number]>([
    ["late-payments-are-made-twice", "twice", countDoubleCharges],
    ["finishing-requests-is-not-enough", "failed", (events) => findMarks(events, "failed").length],
    ["a-stale-cache-creates-duplicates", "created", sumCreations],
    ["one-fast-clock-hides-a-minute-of-saves", "lost", (events) => (100 * findMarks(events, "lost").length) / 12],
    ["a-failover-that-is-faster-than-the-cut-loses-writes", "lost", (events) => findMarks(events, "lost-write").length],
    ["ten-requests-overdraw-an-account", "paid", sumPayments],
    ["a-revoked-permission-keeps-working", "late", (events) => findLastCount(events, "late")],
    ["a-holiday-locks-devices-out", "lockedOut", (events) => findMarks(events, "locked-out").length],
    ["a-cache-key-without-the-customer", "wrong", (events) => (100 * findMarks(events, "leak").length) / 18_000],
    ["twenty-hard-dependencies", "hoursDown", getMonthlyDowntime],
  ])("recounts %s", (id, metric, recount) => {
    expect.hasAssertions();
    expectRecount(id, metric, recount);
  });

  it("charges the customer on screen twice, unless there's a fix", () => {
    const steps = recordSteps("late-payments-are-made-twice");
    expect(steps.map(({ events }) => getLastValue(events, "charges"))).toEqual([2, 1, 1]);
  });

  it("loses increments on screen exactly when the checker finds a violation", () => {
    const outcomes = recordSteps("a-lock-alone-loses-updates").map(({ events, until, result }) => [
      getLastValue(events, "acknowledged", until) - getLastValue(events, "counter", until),
      result.verdicts["linearizable"]!.verdict,
    ]);
    expect(outcomes).toEqual([
      [2, "violated"],
      [0, "holds"],
      [0, "holds"],
    ]);
  });

  it("recomputes the load test's p99, to within the histogram's precision", () => {
    for (const { events, result } of recordSteps("tester-that-waits-sees-nothing")) {
      const latencies = selectEvents(events, "attempt")
        .map(({ at, end }) => 1_000 * (end - at))
        .toSorted((a, b) => a - b);
      expect(latencies).toHaveLength(result.metrics["requests"]!);
      expect(latencies[Math.ceil(latencies.length * 0.99) - 1]! / result.metrics["p99"]!).toBeCloseTo(1, 1);
    }
  });
});

it("recounts the chats that timed out from their crosses", () => {
  expectRecount("long-requests-take-every-slot", "timedOut", (events) => {
    const timeouts = findMarks(events, "timeout").length;
    return (100 * timeouts) / (timeouts + findMarks(events, "chat").length);
  });
});

it("recounts lost commits from the puts that replaced a manifest", () => {
  expectRecount("check-then-put-loses-commits", "lost", (events) => findMarks(events, "overwrite").length);
});
