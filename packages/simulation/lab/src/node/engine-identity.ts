import { createHash } from "node:crypto";
import { join } from "node:path";
import type { EngineIdentity } from "../evidence.ts";
import { CodeGraph } from "./code-graph.ts";
import { findModules, systemExperimentModule } from "./experiment-module.ts";
import { isPackaged, prebuilt, readPrebuilt } from "@fieldbook/installation";
import { version } from "@fieldbook/installation/release";
import { getPackageDir, packages, listSourceFiles } from "./sources.ts";

/** The packages that can affect a run or its verdict. */
const simulationPackages = ["kernel", "check", "engine", "slo", "load", "systems", "lab"];

/** The modules that tally and check runs for every experiment. */
const verdictModules = ["campaign", "claim", "evidence", "judge"].map((name) =>
  join(getPackageDir("lab"), "src", `${name}.ts`),
);

/**
 * Returns Fieldbook's version and a digest of this checkout's simulation sources. It hashes their text, because the
 * server and most commands need it at startup and parsing them all would take a second.
 */
export function engineIdentity(): EngineIdentity {
  return prebuilt("engine-identity", () => {
    const graph = new CodeGraph(packages);
    const hash = createHash("sha256");
    for (const path of simulationPackages.flatMap((name) => listSourceFiles(name).toSorted())) {
      hash.update(`${graph.text(path)}\0`);
    }
    return { version, digest: hash.digest("hex").slice(0, 12) };
  });
}

/**
 * Computes a digest per experiment, covering its transitive imports and the modules that tally and check runs. Changes
 * elsewhere don't invalidate its evidence, and neither do comments, types, formatting, or moving a file. If an
 * experiment's module isn't found, the whole engine's digest is used.
 *
 * @returns A function that takes an experiment's ID.
 */
export function experimentIdentities(): (experiment: string) => EngineIdentity {
  if (isPackaged) {
    const stored = new Map(readPrebuilt<[string, EngineIdentity][]>("experiment-identities"));
    return (experiment) => stored.get(experiment) ?? engineIdentity();
  }
  const graph = new CodeGraph(packages);
  const moduleOf = findModules((path) => graph.text(path));
  const cache = new Map<string, EngineIdentity>();
  const compute = (experiment: string): EngineIdentity => {
    const module = moduleOf(experiment);
    if (module === undefined) return engineIdentity();
    const roots = module.isSystem ? [module.path, systemExperimentModule] : [module.path];
    return { version, digest: graph.digest([...roots, ...verdictModules]) };
  };
  return (experiment) => {
    const identity = cache.get(experiment) ?? compute(experiment);
    cache.set(experiment, identity);
    return identity;
  };
}
