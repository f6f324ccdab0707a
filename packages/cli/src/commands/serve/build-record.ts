/** Records what a site was built from, so that a restart can skip the build. */
import { writeFileAtomically } from "@fieldbook/processes/atomic-write";
import { createHash } from "node:crypto";
import { existsSync, lstatSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** It's inside the site, so one rename publishes both. Its first line is a hash, and the rest is the build's warnings. */
export const recordFile = ".build-record";

/** Includes the size of each of the site's files, so that a restart repairs any that a power failure truncated. */
function hashBuild(siteDir: string, inputsHash: string): string {
  const files = readdirSync(siteDir, { recursive: true, encoding: "utf8" }).flatMap((path) => {
    const stats = lstatSync(join(siteDir, path));
    return stats.isFile() && path !== recordFile ? `${path} ${stats.size}` : [];
  });
  return createHash("sha256")
    .update(JSON.stringify([inputsHash, files.toSorted()]))
    .digest("hex");
}

export function recordBuild(siteDir: string, inputsHash: string, warnings: string): void {
  writeFileSync(join(siteDir, recordFile), `${hashBuild(siteDir, inputsHash)}\n${warnings}`);
}

function readRecord(siteDir: string): { readonly hash: string; readonly warnings: string } | undefined {
  const file = join(siteDir, recordFile);
  if (!existsSync(file)) return undefined;
  const [hash = "", ...lines] = readFileSync(file, "utf8").split("\n");
  return { hash, warnings: lines.join("\n") };
}

export const readBuildWarnings = (siteDir: string): string => readRecord(siteDir)?.warnings ?? "";

/** Adds an edit's warnings. The hash is cleared, so a restart builds the site, and stores an outline that has the edit. */
export function recordEdit(siteDir: string, warnings: string): void {
  const lines = new Set((readBuildWarnings(siteDir) + warnings).split(/(?<=\n)/));
  writeFileAtomically(join(siteDir, recordFile), `\n${[...lines].join("")}`, { isDurable: false });
}

/** Returns the site's build, if it had these inputs and its files are complete. */
export function findBuild(siteDir: string, inputsHash: string): { readonly warnings: string } | undefined {
  const record = readRecord(siteDir);
  return record !== undefined && record.hash === hashBuild(siteDir, inputsHash)
    ? { warnings: record.warnings }
    : undefined;
}
