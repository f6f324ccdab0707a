import { parseIncidentFile } from "@fieldbook/content/incident-file";
import { expect, it } from "vitest";
import { findSyntaxErrors } from "../blocks/syntax-errors.ts";
import { createFileIncident } from "../incidents/file/file-incident.ts";
import { formatBriefing } from "./briefing.ts";
import { buildDebrief } from "./debrief.ts";
import { formatGrade } from "./format-grade.ts";
import { listHints } from "./hints.ts";

const section = (name: string, options: string, code = "true"): string =>
  `## ${name}\n\n~~~sh fault variation=${name} ${options}\n${code}\n~~~\n\n### Hints\n\nFix ${name}.\n\n### What happened\n\nIt was ${name}.\n\n`;

const start = "## Alert\n\nDown.\n\n## Briefing\n\nThere's one database.\n\n";
const first = section("north", "lesson=physics/replication#split-brain");
const incident = createFileIncident(parseIncidentFile(start + first + section("south", "may-change=x"), "ours.md"));

const showDebrief = (seed: number, isRevealed: boolean): string => {
  const timeline = { start: 0, bucketSeconds: 1, buckets: [], failedRequests: 0, commands: [] };
  const debrief = buildDebrief({ incident, seed, checks: [], timeline, changes: [], isRevealed });
  return formatGrade(debrief, { width: 80, isVerbose: false });
};

it("has one briefing for every variation", () => {
  const briefings = [incident, ...incident.variations!].map((item) => formatBriefing(item));
  expect(new Set(briefings).size).toBe(1);
  expect(briefings[0]).toContain("There's one database.");
  expect(briefings[0]).not.toMatch(/north|south/u);
});

it.each([
  [0, "north", "south"],
  [1, "south", "north"],
  [102, "north", "south"],
])("only shows the hints and the cause for seed %i", (seed, shown, hidden) => {
  expect(incident.complications[seed % 2]!.name).toBe(shown);
  const text = [...listHints(incident, seed), showDebrief(seed, true)].join("\n");
  expect(text).toContain(`Fix ${shown}.`);
  expect(text).toContain(`It was ${shown}.`);
  expect(text).toContain("fieldbook docs 'physics/replication#split-brain'");
  expect(text).toContain(`ours.md --seed ${seed}`);
  expect(text).not.toContain(hidden);
});

it("hides the cause and the lesson from a player who didn't try", () => {
  expect(showDebrief(0, false)).not.toMatch(/north|split-brain/u);
});

it("finds a syntax error in a later variation", () => {
  const errors = findSyntaxErrors(parseIncidentFile(start + first + section("south", "", "fi"), "ours.md"));
  expect(errors).toMatchObject([{ line: 26 }]);
});
