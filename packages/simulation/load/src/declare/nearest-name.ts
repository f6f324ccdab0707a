import { editDistance } from "@fieldbook/kernel";

/** Longer strings aren't misspelled names, and comparing them would be slow. */
const maxNameLength = 64;

/** Strips case and separators, so that "warm-up", "warm_up", and "warmUp" compare equal. */
const normalize = (name: string): string => name.toLowerCase().replaceAll(/[^a-z0-9]/g, "");

/** Returns the known name that was probably intended, or `undefined` if none is close. */
export function nearestName(input: string, knownNames: readonly string[]): string | undefined {
  const normalized = normalize(input);
  const exactMatch = knownNames.find((name) => normalize(name) === normalized);
  if (exactMatch !== undefined) return exactMatch;
  if (normalized.length > maxNameLength) return undefined;
  const near = knownNames
    .map((name) => ({ name, distance: editDistance(normalized, normalize(name)) }))
    .filter(({ name, distance }) => distance <= Math.max(1, Math.floor(Math.min(name.length, input.length) / 3)));
  return near.toSorted((a, b) => a.distance - b.distance)[0]?.name;
}

/** Suggests the closest known name, or else lists all of them. */
export function suggest(input: string, knownNames: readonly string[]): string {
  const near = nearestName(input, knownNames);
  if (near !== undefined) return `Use ${near}.`;
  if (knownNames.length === 0) return "None are defined.";
  return `Valid options: ${knownNames.join(", ")}.`;
}
