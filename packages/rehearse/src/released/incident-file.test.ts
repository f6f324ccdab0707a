import { expect, expectTypeOf, it } from "vitest";
import { buildDebrief, createFileIncident, formatBriefing, formatGrade, loadIncident } from "../index.ts";
import type { Shop } from "../postgres-stack/shop.ts";

// A program can build this itself, and a detached rehearsal that 0.9.0 started sends it along with the grade.
const file = {
  path: "ours.md",
  title: "Ours",
  alert: "Checkout is down.",
  fault: "true",
  faultLine: 5,
  mayChange: [],
  hints: [],
  whatHappened: "A job held a lock.",
};

it("briefs and debriefs a file that only has 0.9.0's fields", () => {
  const incident = loadIncident(file);
  const timeline = { start: 0, bucketSeconds: 1, buckets: [], failedRequests: 0, commands: [] };
  const debrief = buildDebrief({ incident, seed: 0, checks: [], timeline, changes: [], isRevealed: true });
  expect(formatBriefing(incident)).toContain("PAGE  Checkout is down.");
  expect(formatGrade(debrief)).toContain("What happened: A job held a lock.");
});

it("still types such a file's system as the shop", () => {
  const incident = createFileIncident(file);
  expectTypeOf<Awaited<ReturnType<typeof incident.start>>>().toExtend<Shop>();
  expect(incident.hosts).toEqual(["db1"]);
});
