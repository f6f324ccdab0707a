import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";
import { repoPath } from "../../tools/shared/paths.mjs";
import { PackageExports } from "./package-exports.ts";
import snapshot from "./exports.json" with { type: "json" };

/*
 * The snapshot has every export of every workspace entry point in all releases, with its parameters' members. To
 * rename one, keep the old name in the package's `released/` directory.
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

it.each(Object.entries<Record<string, string>>(snapshot))(
  "%s keeps its released names and options",
  (entryPoint, released) => {
    const current = packages.read(entryPoint);
    const missing = Object.entries(released).flatMap(([name, members]) => {
      if (!Object.hasOwn(current, name)) return [name];
      return members
        .split(" ")
        .filter((member) => member !== "" && !current[name]!.includes(member))
        .map((member) => `${name} ${member}`);
    });
    expect(missing.toSorted()).toEqual((notRestored[entryPoint] ?? []).toSorted());
  },
);

it("npm run keep-passed succeeds and says that it's no longer needed", () => {
  const output = execFileSync("npm", ["run", "--silent", "keep-passed"], { cwd: repoPath(""), encoding: "utf8" });
  expect(output).toContain("no longer needed");
});
