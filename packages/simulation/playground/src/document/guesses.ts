import { isMap, isNode, isSeq, parseDocument, Scalar } from "yaml";
import { groupBy } from "@fieldbook/kernel";

/** Wraps a value so that it's written with a `# guessed` comment. Editing the value removes the comment. */
export const guess = (value: string | number): Scalar => Object.assign(new Scalar(value), { comment: " guessed" });

/** Like `guess`, for a worker count that the input says nothing about. It's never fitted to the load. */
export const placeholder = (value: number): Scalar =>
  Object.assign(new Scalar(value), { comment: " guessed (placeholder)" });

/** The service that an imported graph's users call until someone names the real entry point. */
export const unknownEntry = "unknown-entry";

/** The keys that `listCallSites` uses for the short forms of steps. */
const canonicalKeys = new Map([
  ["parallel", "calls"],
  ["one-of", "calls"],
  ["fan-out", "call"],
]);

function collect(node: unknown, path: string, mark: RegExp): string[] {
  if (!isNode(node)) return [];
  if (mark.test(node.comment ?? "")) return [path];
  if (isSeq(node)) return node.items.flatMap((item, index) => collect(item, `${path}[${index}]`, mark));
  if (!isMap(node)) return [];
  return node.items.flatMap(({ key, value }) => {
    const name = (path.endsWith("]") ? canonicalKeys.get(String(key)) : undefined) ?? String(key);
    return collect(value, path === "" ? name : `${path}.${name}`, mark);
  });
}

/** Lists the paths of the values that are marked `# guessed`, such as "services.web.instances". */
export const listGuessedPaths = (text: string): string[] => collect(parseDocument(text).contents, "", /^\s*guessed\b/);

export const listPlaceholderPaths = (text: string): string[] =>
  collect(parseDocument(text).contents, "", /^\s*guessed \(placeholder\)/);

/**
 * Reports whether a graph has placeholder capacities and no real ones, so that a simulation would only measure them.
 *
 * @param guesses The guessed paths that the user hasn't overridden.
 */
export function lacksCapacities(text: string, guesses: readonly string[] = listGuessedPaths(text)): boolean {
  const services: unknown = parseDocument(text).get("services");
  return (
    isMap(services) &&
    listPlaceholderPaths(text).length > 0 &&
    services.items.every(({ key }) => guesses.includes(`services.${String(key)}.concurrency`))
  );
}

const loadPath = /\.arrivals\b/;
const capacityPath = /\.(?:instances|concurrency)$/;

export const isLoadOrCapacity = (path: string): boolean => loadPath.test(path) || capacityPath.test(path);

const labels: readonly (readonly [RegExp, string])[] = [
  [loadPath, "load"],
  [/\.(?:cache|keys)\b/, "caching"],
  [capacityPath, "capacity"],
  [/\.work$/, "processing time"],
  [/\.timeout$/, "timeouts"],
  [/\.retry\b/, "retries"],
  [/\.(?:to|share|call)$/, "calls"],
];

/** Groups guessed paths by what they describe, as in "load (users); capacity (web, db)". */
export function describeGuesses(paths: readonly string[]): string {
  const groups = groupBy(paths, (path) => labels.find(([pattern]) => pattern.test(path))?.[1] ?? "other settings");
  return [...groups]
    .map(([label, group]) => {
      const owners = [...new Set(group.map((path) => path.split(".")[1] ?? path))];
      return `${label} (${owners.slice(0, 5).join(", ")}${owners.length > 5 ? `, and ${owners.length - 5} more` : ""})`;
    })
    .join("; ");
}
