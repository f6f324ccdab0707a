import { createHash } from "node:crypto";
import { readFileSync, statSync } from "node:fs";
import { release } from "node:os";
import { join } from "node:path";
import { InputGraph } from "./inputs.ts";
import { Project } from "./project.ts";
import { alwaysRun, changesLocale, isTestSetting } from "./rules.ts";

/** A digest of everything that a suite (a test file) reads, or the reason that it can't have one. */
export type SuiteDigest = { readonly digest: string } | { readonly mustRun: string };

/** The inputs that aren't files. */
export interface Environment {
  readonly programVersions: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
}

const hash = (...parts: readonly (string | Buffer)[]): string =>
  parts.reduce((sum, part) => sum.update(part).update("\0"), createHash("sha256")).digest("hex");

/** Computes each suite's digest from the files as they are now. */
export function computeDigests(
  root: string,
  suites: readonly string[],
  environment: Environment,
): Record<string, SuiteDigest> {
  const project = new Project(root);
  const graph = new InputGraph(project);
  const fileHashes = new Map<string, string>();
  function hashFile(file: string): string {
    if (!fileHashes.has(file)) {
      const isExecutable = (statSync(join(root, file)).mode & 0o100) !== 0;
      fileHashes.set(
        file,
        hash(JSON.stringify([file, isExecutable, project.untracked.has(file)]), readFileSync(join(root, file))),
      );
    }
    return fileHashes.get(file)!;
  }
  const settings = Object.keys(environment.env)
    .filter((name) => isTestSetting(name) || changesLocale(name, environment.env[name]))
    .map((name) => `${name}=${environment.env[name]}`);
  // Only a feature release, such as 6.1, changes what a sandbox can do.
  const kernel = release().split(".", 2).join(".");
  const isRoot = process.getuid?.() === 0;
  const platform = JSON.stringify([process.version, process.platform, process.arch, isRoot, settings.toSorted()]);

  function computeDigest(suite: string): SuiteDigest {
    if (alwaysRun.test(suite)) return { mustRun: "it tests the whole product" };
    const { files, startsPrograms, incompleteReason } = graph.findInputs(suite);
    if (incompleteReason !== undefined) return { mustRun: incompleteReason };
    const hashes = [...files.keys()].toSorted().map(hashFile);
    const digest = hash(platform, ...(startsPrograms ? [kernel, ...environment.programVersions] : []), ...hashes);
    return { digest: digest.slice(0, 20) };
  }
  return Object.fromEntries(suites.map((suite) => [suite, computeDigest(suite)]));
}
