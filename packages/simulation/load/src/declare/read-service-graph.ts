import { checkGraphStructure } from "../graph/check/check-graph.ts";
import type { ServiceGraph } from "../graph/declaration.ts";
import { DeclarationError } from "./declaration-error.ts";
import { graph } from "./read-graph.ts";
import { ParseContext } from "./parse-context.ts";
import type { NamedKind } from "./parse-context.ts";
import type { DeclarationEdit } from "./tree-edit.ts";
import { applyEdit } from "./tree-edit.ts";
import type { YamlNode } from "./yaml-tree.ts";
import { parseYaml } from "./yaml-tree.ts";

/**
 * Parses a service graph from YAML. The keys are those of {@link ServiceGraph}, with units on the values. See
 * `docs/reference/service-graph.md`.
 *
 * @param fileName Used in error messages.
 * @param edits Applied in order before parsing.
 * @throws DeclarationError listing every problem, with its line and a fix.
 * @throws EditError if an edit doesn't match the file.
 * @example
 * const graph = readServiceGraph(readFileSync("shop.yaml", "utf8"), "shop.yaml");
 */
export function readServiceGraph(text: string, fileName: string, edits: readonly DeclarationEdit[] = []): ServiceGraph {
  const parsed = parseYaml(text);
  if (!("tree" in parsed)) {
    throw new DeclarationError(
      parsed.map(({ at, message, hint }) => ({ file: fileName, ...at, path: "", message, hint })),
    );
  }
  const tree = edits.reduce(applyEdit, parsed.tree);
  const context = new ParseContext(fileName, collectDeclaredNames(tree));
  for (const { at, message, hint } of parsed.diagnostics) context.reject(at, "", message, hint);
  const read = readGraphTree(tree, context);
  if (read === undefined) throw new DeclarationError(context.sortedProblems());
  return read;
}

/** Reads a service graph from a parsed tree. Returns `undefined` if the file has any error. */
export function readGraphTree(tree: YamlNode, context: ParseContext): ServiceGraph | undefined {
  const parsed = graph.read(tree, "", context);
  if (parsed !== undefined && context.problems.length === 0) checkGraphStructure(parsed, context);
  return context.problems.length === 0 ? parsed : undefined;
}

const sectionByKind: Readonly<Record<NamedKind, string>> = {
  service: "services",
  source: "sources",
  zone: "zones",
  credential: "credentials",
};

/** Collects the names that the file declares, so that references to them can be checked. */
export function collectDeclaredNames(tree: YamlNode): Readonly<Record<NamedKind, readonly string[]>> {
  const listNames = (kind: NamedKind): readonly string[] => {
    const entry = tree.kind === "map" ? tree.entries.find(({ key }) => key === sectionByKind[kind]) : undefined;
    return entry?.value.kind === "map" ? entry.value.entries.map(({ key }) => key) : [];
  };
  return {
    service: listNames("service"),
    source: listNames("source"),
    zone: listNames("zone"),
    credential: listNames("credential"),
  };
}
