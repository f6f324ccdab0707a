import { closeSync, openSync, readSync, statSync } from "node:fs";

/** Large enough for a deep stack trace, since most languages print the error message before it. */
const maxBytes = 64 * 1024;

const maxLineLength = 400;

/** Matches a stack frame in JavaScript, Java, C#, Ruby, or Rust, or a two-line frame in Go. */
const frame = String.raw`(?:[ \t]+(?:at |from |\d+: |\.{3} \d+ ).*\n|.+\n\t.+\.go:\d+.*\n)`;
const frames = new RegExp(`^(${frame})${frame}+`, "gm");

/** Returns the last lines of a log, keeping only the innermost frame of any stack trace. */
export const takeLastLines = (text: string, lines = 5): readonly string[] =>
  `${text}\n`
    .replaceAll(frames, "$1")
    .split("\n")
    .filter((line) => line.trim() !== "")
    .slice(-lines)
    .map((line) => (line.length > maxLineLength ? `${line.slice(0, maxLineLength)}…` : line).trimEnd());

/** Reads the last lines of a log file. */
export function readLogTail(path: string): readonly string[] {
  const { size } = statSync(path);
  const bytes = Buffer.alloc(Math.min(size, maxBytes));
  const file = openSync(path, "r");
  readSync(file, bytes, 0, bytes.length, size - bytes.length);
  closeSync(file);
  return takeLastLines(bytes.toString("utf8"));
}
