/** Identifies what a runbook's test depends on, so that a pass only counts for what was run. */
import { version } from "@fieldbook/installation/release";
import { createHash } from "node:crypto";
import type { IncidentFile } from "../extract/incident-file.ts";
import type { RunbookStep } from "../extract/runbook-steps.ts";

const describeBlock = ({ kind, language, mark, isFault, unreadable, code, expected, advice }: RunbookStep): unknown => [
  [kind, language, mark, isFault, unreadable],
  code,
  expected,
  advice,
];

/** Listing what doesn't count, rather than what does, means that a new option or block is covered by default. */
const ignoredKeys = new Set([
  "path",
  "title",
  "name",
  "alert",
  "hints",
  "whatHappened",
  "richText",
  "filesDir",
  "line",
  "faultLine",
]);

/** Sorts an object's keys and drops the ones that don't affect a run. A file's path in `files=` does. */
const normalize = (value: object): unknown =>
  Object.entries(value)
    .filter(([key, item]) => !ignoredKeys.has(key) && item !== undefined)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, item]: [string, unknown]) => [
      key,
      typeof item === "object" && item !== null && !Array.isArray(item) ? normalize(item) : item,
    ]);

/**
 * Hashes every block of a runbook, with its marks, expectations, and advice, and the incident's scripts, options, and
 * files. Rewording any other text, or renaming either file, doesn't change it.
 *
 * @param incident A team's file, or the name of a stock incident, which can change with any release.
 */
export const computeTestDigest = (
  blocks: readonly RunbookStep[],
  incident: IncidentFile | string,
  release = version,
): string =>
  createHash("sha256")
    .update(JSON.stringify(blocks.map(describeBlock)))
    .update(JSON.stringify(typeof incident === "string" ? [incident, release] : normalize(incident)))
    .digest("hex")
    .slice(0, 16);
