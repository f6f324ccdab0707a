import { expect, it } from "vitest";
import { getStepKeys, toRehearsalKey } from "../course/progress.ts";
import { matchPasses } from "./match-passes.ts";
import { formatProgressText } from "./progress-text.ts";
import type { TrackData } from "./track-data.ts";

const createStep = (title: string, key: string) => ({
  kind: key.split(":")[0]!,
  label: "",
  title,
  keys: getStepKeys(key),
});

const track: TrackData = {
  id: "on-call",
  title: "On call",
  steps: [
    createStep("Escalation", "page:Escalation policy"),
    createStep("You lead", "drill:you-lead"),
    { ...createStep("Redis", toRehearsalKey(["redis-full"])), incident: "redis-full", variations: 5 },
    { ...createStep("Café", toRehearsalKey(["pages/cafe", "pages/old"])), incident: "Café", variations: 1 },
  ],
};
const redisKey = "fieldbook-pass:redis-full:no-ttl";

it("copies progress without a drill's score, and only counts a rehearsal that was passed", () => {
  const work = new Map([
    ["fieldbook-step:page:Escalation policy", "done"],
    ["on-call:you-lead", "4711"],
    [redisKey, "2027-01-05"],
    ["fieldbook-step:rehearsal:pages/cafe,pages/old", "done"],
  ]);
  expect(formatProgressText(track, work)).toBe(`On call: 3 of 4 done (self-reported)
[x] Escalation: Checked
[x] You lead: Played
[x] Redis: Passed Jan 5, 2027 (1 of 5 variations)
[ ] Café`);
});

it.each([
  ["redis-full", "2027-01-06", [{ title: "Redis", key: redisKey, day: "2027-01-06" }]],
  ["Cafe\u0301", "undated", [{ title: "Café", key: "fieldbook-pass:pages/cafe:no-ttl", day: "undated" }]],
  ["redis-full", "2027-01-04", "known"],
  ["redis-full", "undated", "known"],
  ["redis-full", "2027-01-07", "future"],
  ["failover", "2027-01-05", "other track"],
])("matches a pass at %s from %s", (incident, day, expected) => {
  const work = new Map([[redisKey, "2027-01-05"]]);
  const now = Date.parse("2027-01-05T20:00Z");
  expect(matchPasses([{ incident, variation: "no-ttl", day }], track, work, now)).toEqual(expected);
});

it.each([
  ["undated", "other track"],
  ["2027-01-03", "other track"],
  // It's still January 4 in California.
  ["2027-01-04", [{ title: "Café", key: "fieldbook-pass:pages/cafe:fault", day: "2027-01-04" }]],
])("only offers a pass from %s if the page had taken the incident's name by then", (day, expected) => {
  const steps = [{ ...track.steps[3]!, nameReusedAt: "2027-01-05T02:00:00Z" }];
  const passes = [{ incident: "Café", variation: "fault", day }];
  expect(matchPasses(passes, { ...track, steps }, new Map(), Date.parse("2027-02-01"))).toEqual(expected);
});
