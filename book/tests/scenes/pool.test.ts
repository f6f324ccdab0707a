import { selectEvents } from "@fieldbook/lab/internal";
import { expect, test } from "vitest";
import { expectRecount, listRecordings } from "./scenes.fixture.ts";

test("the error rate is that of the responses after the warm-up", () => {
  for (const { events, metrics } of listRecordings("one-broken-server-fails-two-thirds")) {
    const responses = selectEvents(events, "attempt").filter(({ end }) => end >= 6_000);
    const failed = responses.filter(({ outcome }) => outcome !== "ok");
    // The metric divides by arrivals, and the requests still in flight at the end have no response to record.
    expect((100 * failed.length) / responses.length).toBeCloseTo(metrics["failed"]!, 0);
  }
});

test("the tenants that go down are those whose instances are all broken", () => {
  expectRecount("one-in-twenty-eight", "harmed", (events) => {
    const broken = new Set(
      selectEvents(events, "mark")
        .filter(({ name }) => name === "broken")
        .map(({ of }) => of),
    );
    const tenants = selectEvents(events, "state");
    return (
      (100 * tenants.filter(({ of }) => of.split(",").every((instance) => broken.has(instance))).length) /
      tenants.length
    );
  });
});
