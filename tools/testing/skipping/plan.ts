import { repoPath, root } from "../../shared/paths.mjs";
import { computeDigests } from "./digests.ts";
import { listUnchanged, readPasses } from "./passes.ts";
import type { Digests } from "./passes.ts";
import type { Plan } from "./plan-file.ts";
import { readVersions } from "./programs.ts";

const committedPasses = repoPath("tools", "testing", "skipping", "passes.json");

export async function computeCurrentDigests(suites: readonly string[]): Promise<Digests> {
  return computeDigests(root, suites, { programVersions: await readVersions(), env: process.env });
}

export async function makePlan(
  suites: readonly string[],
  skipsUnchanged: boolean,
  passesFile = committedPasses,
): Promise<Plan> {
  const digests = await computeCurrentDigests(suites);
  return { digests, passesFile, skipped: skipsUnchanged ? listUnchanged(digests, readPasses(passesFile)) : [] };
}
