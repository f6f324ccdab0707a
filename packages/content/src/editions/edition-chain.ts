import { dirname, join } from "node:path";
import { ContentError } from "../content-error.ts";
import { openEditionDir } from "./edition-dir.ts";
import type { EditionDir } from "./edition-dir.ts";
import { assertNoTagsInText, parseEdition } from "./edition-file.ts";
import type { EditionPlan } from "./edition-file.ts";

interface Link {
  readonly plan: EditionPlan;
  readonly dir: EditionDir;
}

/**
 * Returns the edition and its bases, lowest first.
 *
 * @throws ContentError
 */
export function readChain(path: string, descendants: readonly EditionDir[] = []): readonly Link[] {
  const dir = openEditionDir(path);
  const plan = parseEdition(dir.read("edition.yaml"), dir.resolvePath("edition.yaml"));
  for (const file of ["glossary.yaml", "sources.yaml", "ledger.yaml"]) {
    if (dir.has(file)) assertNoTagsInText(dir.read(file), dir.resolvePath(file));
  }
  const link: Link = { plan, dir };
  if (plan.base === "fieldbook") return [link];
  const basePath = join(dirname(dir.path), plan.base);
  const cycleStart = [...descendants, dir].findIndex((candidate) => candidate.path === basePath);
  if (cycleStart >= 0) {
    const names = [...descendants, dir].slice(cycleStart).map(({ name }) => name);
    throw new ContentError(
      plan.locationOf("base"),
      `These editions are based on each other: ${[...names, plan.base].join(" → ")}.`,
      "Set base: fieldbook in one of them.",
    );
  }
  return [...readChain(basePath, [...descendants, dir]), link];
}

/** Lists the local paths of an edition's bases, lowest first, and then its own. */
export const listChainDirs = (path: string): readonly string[] => readChain(path).map(({ dir }) => dir.path);
