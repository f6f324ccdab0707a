import { closeSync, openSync, readSync, statSync } from "node:fs";
import { isAbsolute } from "node:path";
import type { Command } from "./program.ts";

/** Enough for a shebang line. Every binary format has a zero byte by then. */
const maxBytes = 256;

/** Suggests why a program exited before responding to `init`. Returns an empty string if there's no likely cause. */
export function formatStartHint({ file, args }: Pick<Command, "file" | "args">): string {
  const relative = args.find(
    (argument) => !isAbsolute(argument) && statSync(argument, { throwIfNoEntry: false })?.isFile(),
  );
  if (relative !== undefined) {
    return ` Each node runs in its own directory, so it can't find “${relative}”. Use an absolute path: "$PWD/${relative}".`;
  }
  const head = readHead(file);
  if (/^#!.*\r\n/.test(head)) {
    return " Its shebang line ends with a carriage return. Save the file with Unix line endings.";
  }
  if (head.startsWith("#!") || head.includes("\0")) return "";
  return " It has no shebang line, so it ran as a shell script. Add a first line such as “#!/usr/bin/env python3”.";
}

function readHead(path: string): string {
  const bytes = Buffer.alloc(maxBytes);
  let file: number;
  try {
    file = openSync(path, "r");
  } catch {
    // Only a binary can be executable without being readable.
    return "\0";
  }
  const length = readSync(file, bytes);
  closeSync(file);
  return bytes.toString("latin1", 0, length);
}
