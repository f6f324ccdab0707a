import { expect, it } from "vitest";
import { gradeCheck } from "../grade.ts";
import { deletedData } from "../incidents/deleted-data.ts";
import { incidents } from "../incidents/index.ts";
import { redisFull } from "../incidents/redis-full.ts";
import { buildDebrief } from "./debrief.ts";
import type { Attempt } from "./debrief.ts";
import { formatGrade } from "./format-grade.ts";

const timeline = { start: -1, bucketSeconds: 30, buckets: [], failedRequests: 61, recoveredAt: 25, commands: [] };

/** Builds a debrief from each check's result, by its name. The default is Redis with eviction turned on. */
function debrief(results: Readonly<Record<string, boolean | undefined>>, attempt: Partial<Attempt> = {}) {
  const { incident = redisFull } = attempt;
  const checks = Object.entries(results).map(([name, ok]) =>
    gradeCheck(incident, { name, ok, saw: "evidence", consequence: "It hurts." }, false),
  );
  return buildDebrief({ incident, seed: 3, checks, timeline, changes: [], isRevealed: true, ...attempt });
}

it("leads with the failure, its clue, and its fix, and ends with how to replay", () => {
  const results = { service: true, "nothing lost": true, durable: undefined, eviction: false };
  const grade = formatGrade(debrief(results, { changes: ["added an index"] }));
  expect(grade.split("\n\n").slice(0, 4).join("\n\n")).toBe(`Not yet. Checkout came back, but 1 check failed.

  ✕ eviction: evidence
    It hurts.
    Clue:  INFO showed maxmemory_policy:volatile-lru and evicted_keys:200.
    Fix:   Turn off eviction, give the queue room with a higher limit, and save
           both settings.
      redis-cli -h cache CONFIG SET maxmemory-policy noeviction
      redis-cli -h cache CONFIG SET maxmemory 32mb
      redis-cli -h cache CONFIG REWRITE
    See:   step 7 of the runbook, "Check writes and eviction"

  ? durable: evidence
  ✓ 2 other checks passed (--verbose lists them)
  A fix may uncover more, since some checks depend on others.

The grade doesn't say whether these changes are safe, so review them:
  - added an index`);
  expect(grade).toMatch(/Time to recover: 0:25 \(61 failed requests\).*What happened: .*redis-full --seed 3$/su);
  expect(formatGrade(debrief(results), { isVerbose: true })).toContain("✓ nothing lost: evidence");
});

it("replays with traffic if the attempt had it", () => {
  expect(debrief({ service: true }, { incident: deletedData, hasTraffic: true }).replayCommand).toMatch(/ --traffic$/u);
});

it("doesn't cite another complication's clue", () => {
  expect(formatGrade(debrief({ eviction: false }, { seed: 1 }))).not.toContain("volatile-lru");
});

it("explains checks that have the same fix once", () => {
  const { failures } = debrief({ service: false, durable: false, "an hour later": false }, { seed: 0 });
  expect(failures.map(({ checks }) => checks.map(({ name }) => name))).toEqual([
    ["service", "an hour later"],
    ["durable"],
  ]);
});

it("doesn't wrap a command in a narrow terminal", () => {
  const grade = formatGrade(debrief({ eviction: false }), { width: 40 });
  expect(grade).toContain("redis-cli -h cache CONFIG SET maxmemory-policy noeviction\n");
  expect(grade.split("\n").filter((line) => line.length > 40 && !/redis-cli|fieldbook/u.test(line))).toEqual([]);
});

it("never infers a recovery from the timeline alone", () => {
  expect(debrief({ service: false }).recovery).toContain("didn't recover");
  expect([true, false].map((service) => debrief({ service }).timeline.recoveredAt)).toEqual([25, undefined]);
  expect(debrief({ service: undefined }).recovery).toContain("unknown");
  const { headline, recovery } = debrief({ service: true, "rows back": false }, { incident: deletedData });
  expect(headline + recovery).not.toMatch(/recover|back/u);
});

it.each(incidents)("says the same for every complication of $name while the cause is hidden", (incident) => {
  const debriefs = incident.complications.map(({ name }, seed) => {
    const results = Object.fromEntries(incident.variations[name]!.explains.map((check) => [check, false]));
    const hidden = debrief({ ...results, service: false }, { incident, seed, changes: [name], isRevealed: false });
    return JSON.stringify({ ...hidden, seed: 0, replayCommand: "" });
  });
  expect(new Set(debriefs).size).toBe(1);
  expect(debriefs[0]).not.toContain("evidence");
});

it.each([
  ["passed", "unknown"],
  ["failed", "failed"],
] as const)("doesn't call a runbook's stop a pass (%s)", (verdict, shown) => {
  const stop = { title: "Look", line: 2, reason: "it hung" };
  expect(debrief({ "nothing lost": true }, { outcome: "stopped", stop, verdict })).toMatchObject({
    verdict: shown,
    headline: 'Unfinished. The runbook stopped at "Look" (line 2), because it hung.',
  });
});

it("doesn't suggest a step to a runbook, which may already have it", () => {
  const grade = formatGrade(debrief({ eviction: false }, { outcome: "unfixed", verdict: "failed" }));
  expect(grade).not.toMatch(/Fix:|step \d|redis-cli/u);
});

it("only says that you passed if every check did", () => {
  expect([true, undefined].map((durable) => debrief({ service: true, durable }).headline)).toEqual([
    "Passed.",
    "No verdict. 1 check couldn't be completed.",
  ]);
});

it("gives the root cause before the complication", () => {
  expect(debrief({ service: true }, { incident: deletedData, seed: 1 }).whatHappened).toMatch(
    /cleanup job.*Customer 7/u,
  );
});
