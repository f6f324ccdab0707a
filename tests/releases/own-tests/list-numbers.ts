import { createHash } from "node:crypto";
import { parse } from "yaml";
import type { Numbers } from "../summary.ts";

const nameKeys = ["service", "item", "name", "id", "source"];

/** Returns the name of an element in a report, such as a service or a checklist item. */
export const findName = (element: unknown): string | undefined =>
  nameKeys.map((key) => (element as Record<string, unknown> | null)?.[key]).find((name) => typeof name === "string");

/** Reads the two results that are only in a string: `ready`'s replica counts, and the graph that `import` drafts. */
function extractEmbeddedNumbers(path: string, text: string): unknown {
  if (path.endsWith(".found")) return text.match(/\d+(?= replicas)/g)?.map(Number);
  return path === "$.text" ? parse(text) : undefined;
}

/** A simulation's series would otherwise take most of the recording. */
function formatList(values: readonly (number | boolean)[]): string {
  const text = values.join(" ");
  if (values.length <= 8) return text;
  return `${values.length} values with hash ${createHash("sha256").update(text).digest("hex").slice(0, 8)}`;
}

/**
 * Lists a JSON document's numbers and booleans. A path includes each element's name, so a new checklist item or another
 * order changes nothing. Elements without a name share a path.
 *
 * @example
 * listNumbers({ services: [{ name: "web", errors: [0, 3] }] }); // { "$.services[web].errors[]": "0 3" }
 */
export function listNumbers(document: unknown): Numbers {
  const lists = new Map<string, (number | boolean)[]>();
  function visit(path: string, value: unknown): void {
    if (typeof value === "number" || typeof value === "boolean") {
      if (!lists.has(path)) lists.set(path, []);
      // The last digits can depend on the processor, or on the order of a sum.
      const isFraction = typeof value === "number" && !Number.isInteger(value);
      lists.get(path)!.push(isFraction ? Number(value.toPrecision(9)) : value);
    } else if (typeof value === "string") {
      const content = extractEmbeddedNumbers(path, value);
      if (typeof content === "object") visit(path, content);
    } else if (Array.isArray(value)) {
      for (const element of value) visit(`${path}[${findName(element) ?? ""}]`, element);
    } else for (const [key, child] of Object.entries(value ?? {})) visit(`${path}.${key}`, child);
  }
  visit("$", document);
  return Object.fromEntries([...lists].map(([path, values]) => [path, formatList(values)]));
}

/** Returns the numbers on which two runs agree, which leaves out timings and unseeded samples. */
export const keepStableNumbers = (first: Numbers = {}, second: Numbers = {}): Numbers =>
  Object.fromEntries(Object.entries(first).filter(([path, value]) => second[path] === value));
