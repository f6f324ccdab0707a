import { createHash } from "node:crypto";
import { relative, resolve } from "node:path";
import { CodeGraph } from "./code-graph.ts";
import { engineIdentity } from "./engine-identity.ts";
import { packages } from "./sources.ts";
import { isFile } from "./load-system.ts";

/**
 * Returns a digest of the code that a system's runs depend on: the engine, plus a custom system's file and all its
 * imports.
 *
 * @param system An ID or file path, as for `loadSystem`.
 */
export function codeOf(system: string): string {
  const engine = engineIdentity().digest;
  if (!isFile(system)) return engine;
  const file = resolve(system.split("#")[0]!);
  const hash = createHash("sha256").update(engine);
  const graph = new CodeGraph(packages);
  for (const path of graph.listReachable([file]).filter((reached) => !reached.startsWith(packages))) {
    hash.update(`${relative(file, path).replaceAll("\\", "/")}\0${graph.text(path)}\0`);
  }
  return hash.digest("hex").slice(0, 12);
}

/** Returns a digest of a project module and its transitive imports, ignoring comments, types, formatting, and paths. */
export const computeModuleDigest = (path: string): string => new CodeGraph(packages).digest([path]);
