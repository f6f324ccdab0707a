import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import manifest from "../../package.json" with { type: "json" };
import type { Summary } from "./summary.ts";

/** One release's result for one case. `input` is the case's hash, and `unsupported` the release's error. */
export type Entry = { readonly input: string } & (Summary | { readonly unsupported: string });

/** One release's entries, by case name. */
export type Recording = Readonly<Record<string, Entry>>;

const dir = join(import.meta.dirname, "testdata", "recordings");
const getFile = (release: string): string => join(dir, `${release}.json`);

export const compareReleases = (a: string, b: string): number => a.localeCompare(b, "en", { numeric: true });

/** Lists the recorded releases, oldest first. */
export const listReleases = (): string[] =>
  readdirSync(dir)
    .map((file) => basename(file, ".json"))
    .toSorted(compareReleases);

export const readRecording = (release: string = manifest.version): Recording =>
  existsSync(getFile(release)) ? (JSON.parse(readFileSync(getFile(release), "utf8")) as Recording) : {};

/** Puts each path on its own line, which keeps the file short and its diffs readable. */
function format(value: unknown, depth: number): string {
  if (depth === 3 || typeof value !== "object" || Object.keys(value!).length === 0) return JSON.stringify(value);
  const indent = "  ".repeat(depth);
  const lines = Object.entries(value!).map(
    ([key, child]) => `${indent}  ${JSON.stringify(key)}: ${format(child, depth + 1)}`,
  );
  return `{\n${lines.join(",\n")}\n${indent}}`;
}

export function writeRecording(release: string, recording: Recording): void {
  mkdirSync(dir, { recursive: true });
  writeFileSync(getFile(release), `${format(recording, 0)}\n`);
}
