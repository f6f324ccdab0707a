/** A release's exported names and option members, which `tests/released-names/exports.test.ts` checks. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { PackageExports } from "../released-names/package-exports.ts";

/** By entry point, and then by name: the members of an export's parameters, separated by spaces. */
export type RecordedExports = Readonly<Record<string, Readonly<Record<string, string>>>>;

const dir = join(import.meta.dirname, "testdata", "exports");

/** The workspaces behind the package's `fieldbook/*` subpaths. Any other export can change in any release. */
export const publicEntryPoints = [
  "check",
  "engine",
  "exercises",
  "host",
  "kernel",
  "lab",
  "load",
  "sim",
  "systems",
].map((name) => `@fieldbook/${name}`);

/** Reads the exports of every public entry point from a checkout's source. */
function listExports(checkout: string): RecordedExports {
  const packages = new PackageExports(checkout);
  const listNames = (entryPoint: string) =>
    Object.entries(packages.read(entryPoint))
      .map(([name, members]) => [name, members.toSorted().join(" ")] as const)
      .toSorted(([a], [b]) => a.localeCompare(b, "en"));
  return Object.fromEntries(
    publicEntryPoints.map((entryPoint) => [entryPoint, Object.fromEntries(listNames(entryPoint))]),
  );
}

export function recordExports(release: string, checkout: string): void {
  mkdirSync(dir, { recursive: true });
  writeFileSync(join(dir, `${release}.json`), `${JSON.stringify(listExports(checkout), null, 2)}\n`);
}

export const readRecordedExports = (release: string): RecordedExports =>
  JSON.parse(readFileSync(join(dir, `${release}.json`), "utf8")) as RecordedExports;
