/** Each release's exported names and option members, which `tests/released-names/exports.test.ts` checks. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { PackageExports } from "../released-names/package-exports.ts";
import { compareReleases } from "./recordings.ts";

/** By entry point, and then by name: the members of an export's parameters, separated by spaces. */
export type RecordedExports = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** The exports of earlier releases are in `tests/released-names/exports.json`. */
const firstRecorded = "0.8.0";

const dir = join(import.meta.dirname, "testdata", "exports");

export const recordsExports = (release: string): boolean => compareReleases(release, firstRecorded) >= 0;

/** These can change in any release, as CONTRIBUTING.md says. */
const isUnstable = (entryPoint: string): boolean =>
  entryPoint.split("/").includes("internal") || entryPoint.startsWith("@fieldbook/kernel/");

function listEntryPoints(checkout: string): readonly string[] {
  const workspaces = ["book", ...readdirSync(join(checkout, "packages")).map((name) => join("packages", name))];
  return workspaces
    .map((workspace) => join(checkout, workspace, "package.json"))
    .filter((file) => existsSync(file))
    .map((file) => JSON.parse(readFileSync(file, "utf8")) as { name: string; exports?: Record<string, string> })
    .flatMap(({ name, exports = {} }) => Object.keys(exports).map((subpath) => name + subpath.slice(1)))
    .filter((entryPoint) => !isUnstable(entryPoint))
    .toSorted();
}

/** Reads the exports of every stable entry point from a checkout's source. */
function listExports(checkout: string): RecordedExports {
  const packages = new PackageExports(checkout);
  const listNames = (entryPoint: string) =>
    Object.entries(packages.read(entryPoint))
      .map(([name, members]) => [name, members.toSorted().join(" ")] as const)
      .toSorted(([a], [b]) => a.localeCompare(b, "en"));
  return Object.fromEntries(
    listEntryPoints(checkout).map((entryPoint) => [entryPoint, Object.fromEntries(listNames(entryPoint))]),
  );
}

export function recordExports(release: string, checkout: string): void {
  if (!recordsExports(release)) return;
  mkdirSync(dir, { recursive: true });
  writeFileSync(join(dir, `${release}.json`), `${JSON.stringify(listExports(checkout), null, 2)}\n`);
}

/** Returns the recorded exports by release. */
export const readRecordedExports = (): ReadonlyMap<string, RecordedExports> =>
  new Map(
    readdirSync(dir).map((file) => [
      basename(file, ".json"),
      JSON.parse(readFileSync(join(dir, file), "utf8")) as RecordedExports,
    ]),
  );
