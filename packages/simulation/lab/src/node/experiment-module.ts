import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { System } from "@fieldbook/engine";
import type { AnyExperiment } from "../experiment.ts";
import { ExperimentError } from "../experiment.ts";
import { experiments, findExperiment } from "../experiments/index.ts";
import { systemExperiment } from "../systems/system-experiment.ts";
import { listDefinedIds, listMentionedIds } from "./defined-ids.ts";
import { importFile } from "./import-file.ts";
import { importBundled } from "@fieldbook/installation";
import { getPackageDir, packages, listSourceFiles } from "./sources.ts";

/** The module that defines an experiment, or the system that it's derived from. */
export interface ExperimentModule {
  readonly path: string;
  readonly isSystem: boolean;
}

/** The module that turns a system into an experiment. */
export const systemExperimentModule = join(getPackageDir("lab"), "src", "systems", "system-experiment.ts");

const bookDir = join(packages, "..", "book");

/** Scenarios and systems defined next to their chapters. */
const listBookFiles = (suffix: ".scenario.ts" | ".system.ts"): string[] =>
  existsSync(bookDir)
    ? readdirSync(bookDir, { recursive: true, encoding: "utf8" })
        .filter((path) => path.endsWith(suffix))
        .map((path) => join(bookDir, path))
    : [];

/**
 * Returns the file that exports a built-in protocol with its mutants attached.
 *
 * @throws Error if it's missing, because pages and digests would otherwise silently omit the mutants.
 */
function resolveMutantsFile(protocolFile: string, id: string): string {
  const path = join(dirname(protocolFile), `${id}-bugs.ts`);
  if (!existsSync(path))
    throw new Error(`${path} is missing. Export the "${id}" system and its mutants from that file.`);
  return path;
}

/**
 * Finds the modules that define experiments, without running them.
 *
 * @param read Returns a file's text.
 * @returns Undefined for an ID with no module or several.
 */
export function findModules(read = (path: string) => readFileSync(path, "utf8")) {
  const experimentFiles = listSourceFiles("lab").filter((path) => path.includes("experiments"));
  const locations = [
    { paths: [...experimentFiles, ...listBookFiles(".scenario.ts")], isSystem: false },
    { paths: [...listSourceFiles("systems"), ...listBookFiles(".system.ts")], isSystem: true },
  ];
  const mentionsByPath = new Map<string, readonly string[]>();
  const idsByPath = new Map<string, readonly string[]>();
  const definesId = (path: string, id: string): boolean => {
    if (!mentionsByPath.has(path)) mentionsByPath.set(path, listMentionedIds(read(path)));
    if (!mentionsByPath.get(path)!.includes(id)) return false;
    if (!idsByPath.has(path)) idsByPath.set(path, listDefinedIds(read(path), path));
    return idsByPath.get(path)!.includes(id);
  };
  return (id: string): ExperimentModule | undefined => {
    for (const { paths, isSystem } of locations) {
      const matches = paths.filter((path) => definesId(path, id));
      if (matches.length > 1) return undefined;
      const [path] = matches;
      if (path === undefined) continue;
      return { path: isSystem && path.startsWith(packages) ? resolveMutantsFile(path, id) : path, isSystem };
    }
    return undefined;
  };
}

/**
 * Loads a built-in experiment, or a scenario or system defined next to a chapter.
 *
 * @throws ExperimentError listing the known IDs.
 * @throws LoadError if the file can't be imported.
 */
export async function loadExperiment(id: string): Promise<AnyExperiment> {
  if (experiments.some((experiment) => experiment.id === id)) return findExperiment(id);
  for (const path of [...listBookFiles(".scenario.ts"), ...listBookFiles(".system.ts")]) {
    const text = readFileSync(path, "utf8");
    if (!listMentionedIds(text).includes(id)) continue;
    // Import before parsing, so that a syntax error is a LoadError.
    const module = await (importBundled(path) ?? importFile(path));
    if (!listDefinedIds(text, path).includes(id)) continue;
    const exported = Object.values(module).find((item) => (item as Partial<AnyExperiment> | undefined)?.id === id);
    if (exported === undefined) throw new ExperimentError(`${path} exports no experiment "${id}". Export it.`);
    return path.endsWith(".system.ts") ? systemExperiment(exported as System) : (exported as AnyExperiment);
  }
  return findExperiment(id);
}
