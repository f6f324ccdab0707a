import { createHash } from "node:crypto";
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { InputGraph } from "./inputs.ts";
import { Project } from "./project.ts";
import { alwaysRun, isTestSetting } from "./rules.ts";

/** A digest of everything that a suite reads, or the reason that it can't have one. */
export type SuiteDigest = { readonly digest: string } | { readonly mustRun: string };

/** The inputs that aren't files. */
export interface Machine {
  readonly programVersions: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
}

const hash = (...parts: readonly (string | Buffer)[]): string =>
  parts.reduce((sum, part) => sum.update(part).update("\0"), createHash("sha256")).digest("hex");

/** Computes each suite's digest from the files as they are now. */
export function computeDigests(root: string, suites: readonly string[], machine: Machine): Record<string, SuiteDigest> {
  const graph = new InputGraph(new Project(root));
  const fileHashes = new Map<string, string>();
  function hashFile(file: string): string {
    if (!fileHashes.has(file)) {
      const isExecutable = (statSync(join(root, file)).mode & 0o100) !== 0;
      fileHashes.set(file, hash(file, String(isExecutable), readFileSync(join(root, file))));
    }
    return fileHashes.get(file)!;
  }
  const settings = Object.keys(machine.env)
    .filter(isTestSetting)
    .map((name) => `${name}=${machine.env[name]}`);
  const isRoot = process.getuid?.() === 0;
  const platform = JSON.stringify([process.version, process.platform, process.arch, isRoot, settings.toSorted()]);

  function computeDigest(suite: string): SuiteDigest {
    if (alwaysRun.test(suite)) return { mustRun: "it tests the whole product" };
    const { files, startsPrograms, doubt } = graph.findInputs(suite);
    if (doubt !== undefined) return { mustRun: doubt };
    const hashes = [...files.keys()].toSorted().map(hashFile);
    const digest = hash(platform, ...(startsPrograms ? machine.programVersions : []), ...hashes);
    return { digest: digest.slice(0, 20) };
  }
  return Object.fromEntries(suites.map((suite) => [suite, computeDigest(suite)]));
}
