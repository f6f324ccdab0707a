import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Summary } from "./summary.ts";

/** The latest release's results for the handwritten cases. */
export interface Recording {
  readonly release: string;
  /** By case name. `input` is the case's hash. */
  readonly cases: Readonly<Record<string, Summary & { readonly input: string }>>;
}

const file = join(import.meta.dirname, "testdata", "recording.json");

export const readRecording = (): Recording => JSON.parse(readFileSync(file, "utf8")) as Recording;

/** Puts each path on its own line, which keeps the file short and its diffs readable. */
function format(value: unknown, depth: number): string {
  if (depth === 4 || typeof value !== "object" || Object.keys(value!).length === 0) return JSON.stringify(value);
  const indent = "  ".repeat(depth);
  const lines = Object.entries(value!).map(
    ([key, child]) => `${indent}  ${JSON.stringify(key)}: ${format(child, depth + 1)}`,
  );
  return `{\n${lines.join(",\n")}\n${indent}}`;
}

export const writeRecording = (recording: Recording): void => writeFileSync(file, `${format(recording, 0)}\n`);
