import { expect, it } from "vitest";
import manifest from "../../package.json" with { type: "json" };
import { repoPath } from "../../tools/shared/paths.mjs";
import { publicEntryPoints, readRecordedExports } from "../releases/recorded-exports.ts";
import { PackageExports } from "./package-exports.ts";

// Only the names in the user docs are promised. To remove any other, delete it from the recording too.

const packages = new PackageExports(repoPath(""));
const released = readRecordedExports(manifest.version);

it.each(publicEntryPoints)("%s keeps its released names and options", (entryPoint) => {
  const current = packages.read(entryPoint);
  const missing = Object.entries(released[entryPoint]!).flatMap(([name, members]) => {
    if (!Object.hasOwn(current, name)) return [name];
    return members
      .split(" ")
      .filter((member) => member !== "" && !current[name]!.includes(member))
      .map((member) => `${name} ${member}`);
  });
  expect(missing).toEqual([]);
});
