import { decodeText } from "@fieldbook/input/decode-text";
import ignore from "ignore";
import { existsSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { normalizeOwner } from "./facts.ts";

/** GitHub's search order, followed by GitLab's location. */
const searchPaths = [".github/CODEOWNERS", "CODEOWNERS", "docs/CODEOWNERS", ".gitlab/CODEOWNERS"];

/** Whether a pattern covers a whole directory, which means that it matches a file there whatever its name. */
function covers(pattern: string, dir: string): boolean {
  // Unlike in .gitignore, "/services/*" only matches the files directly in that directory.
  if (/(?<!\*\*)\/\*$/.test(pattern)) return pattern === "/*" && dir === "";
  return ignore({ ignorecase: false, allowRelativePaths: true })
    .add(pattern)
    .ignores(posix.join(dir, "\u{E000}".repeat(20)));
}

interface Line {
  readonly pattern: string;
  readonly owners: readonly string[];
}

/** Parses CODEOWNERS. Lines in a GitLab section such as `[Payments] @team` default to the section's owners. */
function parseCodeOwners(text: string): readonly Line[] {
  let sectionOwners: readonly string[] = [];
  return text.split(/\r?\n/).flatMap((rawLine): readonly Line[] => {
    const line = rawLine.replace(/(^|\s)#.*$/, "").trim();
    const heading = /^\^?\[[^\]]*\](?:\[\d+\])?(.*)$/.exec(line);
    if (heading !== null) {
      sectionOwners = heading[1]!.trim().split(/\s+/).filter(Boolean);
      return [];
    }
    const [pattern = "", ...owners] = line.split(/(?<!\\)\s+/);
    return pattern === "" ? [] : [{ pattern, owners: owners.length > 0 ? owners : sectionOwners }];
  });
}

/**
 * Returns a directory's owners from the last matching line. If the line has exactly one team, only that team is
 * returned.
 */
export function readCodeOwners(root: string, dir: string): readonly string[] {
  const file = searchPaths.map((name) => join(root, name)).find((name) => existsSync(name));
  if (file === undefined) return [];
  const owners =
    parseCodeOwners(decodeText(readFileSync(file), file)).findLast(({ pattern }) => covers(pattern, dir))?.owners ?? [];
  const teams = owners.filter((owner) => owner.includes("/"));
  return (teams.length === 1 ? teams : owners).map(normalizeOwner);
}
