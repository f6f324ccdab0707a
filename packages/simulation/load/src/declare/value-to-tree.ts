import type { YamlNode } from "./yaml-tree.ts";

const noPosition = { line: 0, column: 0 } as const;

/** Converts a TypeScript value to a YAML tree, so that it gets the same validation as a file. */
export function toYamlTree(value: unknown): YamlNode {
  if (value === undefined || value === null) return { kind: "nothing", at: noPosition };
  if (Array.isArray(value)) return { kind: "list", items: value.map(toYamlTree), at: noPosition };
  if (typeof value !== "object")
    return { kind: "scalar", text: `${value as string | number | boolean}`, rawValue: value, at: noPosition };
  const entries = Object.entries(value)
    .filter(([, child]) => child !== undefined)
    .map(([key, child]) => ({ key, keyAt: noPosition, value: toYamlTree(child) }));
  return { kind: "map", entries, at: noPosition };
}
