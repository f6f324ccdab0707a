import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";
import { repoPath } from "../../tools/shared/paths.mjs";
import { readRecordedExports, recordsExports } from "../releases/recorded-exports.ts";
import type { RecordedExports } from "../releases/recorded-exports.ts";
import { listReleases } from "../releases/recordings.ts";
import { PackageExports } from "./package-exports.ts";
import earlierReleases from "./exports.json" with { type: "json" };

/*
 * Each release records every export of every stable entry point, with its parameters' members. `exports.json` has those
 * of the releases before 0.8.0. To rename one, keep the old name in the package's `released/` directory.
 */

const prefix = (names: readonly string[], members: string): readonly string[] =>
  names.flatMap((name) => members.split(" ").map((member) => `${name} ${member}`));

/** What has no alias. Don't add to this list. */
const notRestored: Readonly<Record<string, readonly string[]>> = {
  // Members of values that the package's own parsers return. Passing such a value on still works.
  "@fieldbook/content": prefix(
    ["renderChapter", "renderLensBox", "reviewStatus", "shortfallsOf"],
    "0:frontMatterLines 0:reviewDue",
  ),
  "@fieldbook/site/static": prefix(["verificationOf"], "0:frontMatterLines 0:reviewDue"),
  "@fieldbook/load/declare": prefix(["declaredNames", "graphIn"], "0:given"),
  "@fieldbook/operate": [
    ...prefix(["cautionsOf"], "1:usualRule 1:whole"),
    ...prefix(["walk"], "0:numbers 0:writtenAt"),
    "judge 1:holds",
    // These don't link to chapters, so they never read it.
    ...prefix(["shortServices", "writeJson", "writeOscal", "writeText"], "0:texts"),
  ],
  // `backUp` and `restore` now do these steps themselves, so that no caller can skip one.
  "@fieldbook/server": [
    ...["endOldAccess", "revokeStaleAccess", "recordRestore"],
    ...["readErasures", "writeErasures", "reapplyErasures", "repeatErasures"],
    ...prefix(["restore"], "1:answersWithinMs 1:dataFolder"),
  ],
  // A member of the built-in lessons.
  "@fieldbook/lab": ["playScene 1:harm"],
  "@fieldbook/systems": ["defineLesson 0:harm"],
  "@fieldbook/lab/drills": [
    // These take the result of `readDrill`, which has both sets of names.
    ...prefix(
      ["areDevices", "fingerprintOf", "outcomesOf", "singleOutcomes"],
      "0:debriefing 0:evening 0:looks 0:rings 0:usual",
    ),
  ],
};

const packages = new PackageExports(repoPath(""));

const recorded = readRecordedExports();
const releases: readonly RecordedExports[] = [earlierReleases, ...recorded.values()];

it("has the exports of every release since 0.8.0 (node tests/releases/record.ts)", () => {
  expect(new Set(recorded.keys())).toEqual(new Set(listReleases().filter(recordsExports)));
});

it.each([...new Set(releases.flatMap((release) => Object.keys(release)))])(
  "%s keeps its released names and options",
  (entryPoint) => {
    const current = packages.read(entryPoint);
    const released = releases.flatMap((release) => Object.entries(release[entryPoint] ?? {}));
    const missing = released.flatMap(([name, members]) => {
      if (!Object.hasOwn(current, name)) return [name];
      return members
        .split(" ")
        .filter((member) => member !== "" && !current[name]!.includes(member))
        .map((member) => `${name} ${member}`);
    });
    expect([...new Set(missing)].toSorted()).toEqual((notRestored[entryPoint] ?? []).toSorted());
  },
);

it("npm run keep-passed succeeds and says that it's no longer needed", () => {
  const output = execFileSync("npm", ["run", "--silent", "keep-passed"], { cwd: repoPath(""), encoding: "utf8" });
  expect(output).toContain("no longer needed");
});
