import { isMap, parseDocument } from "yaml";
import type { PageSource } from "./page-source.ts";

/** A line that starts a top-level entry. Indented lines, list items, comments, and closing brackets continue one. */
export const entryStart = /^(?=[^\s#\]}-])/m;

/** An entry on one line, followed only by blank lines and comments. */
const oneLineEntry = /^([\w-]+:[ \t]+)(\S.*)((?:\n[ \t]*(?:#.*)?)*)$/;

/** Returns an entry's key, or `undefined` if it isn't a valid entry. */
function readKey(entry: string): string | undefined {
  const { contents, errors } = parseDocument(entry, { logLevel: "silent" });
  return errors.length === 0 && isMap(contents) ? String(contents.items[0]?.key) : undefined;
}

/**
 * Makes invalid front matter readable one entry at a time, so that a mistake in one doesn't lose the rest. An invalid
 * value on one line, as in `title: Runbook: restart`, is read as text. Line numbers don't change.
 */
export function repairYaml(yaml: string, source: PageSource): string {
  const keys = new Set<string>();
  const entries: string[] = [];
  // The first line of the page is the opening "---".
  let line = 2;
  for (const entry of yaml.split(entryStart)) {
    const repaired =
      readKey(entry) === undefined
        ? entry.replace(
            oneLineEntry,
            (_, key: string, value: string, rest: string) => key + JSON.stringify(value) + rest,
          )
        : entry;
    const key = readKey(repaired);
    const blankLines = entry.replaceAll(/[^\n]/g, "");
    if (key !== undefined && !keys.has(key)) {
      keys.add(key);
      entries.push(repaired);
      if (repaired !== entry)
        source.warn(line, `The value of ${key} isn't valid YAML, so it's read as text.`, "Put it in quotes.");
    } else {
      entries.push(blankLines);
      if (key !== undefined) source.warn(line, `${key} is set twice, so this one is ignored.`, "Remove one of them.");
      else if (/^[ \t]*[^\s#]/m.test(entry))
        source.warn(line, "This isn't valid YAML, so it's ignored.", "Check its indentation, quotes, and brackets.");
    }
    line += blankLines.length;
  }
  return entries.join("");
}
