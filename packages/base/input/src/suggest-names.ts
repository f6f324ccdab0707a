import { editDistance } from "@fieldbook/kernel";

const maxListed = 12;

/**
 * Suggests alternatives for an unknown name: the closest match if it looks like a typo, otherwise the known names (only
 * the closest ones if there are many).
 */
export function suggestNames(input: string, candidates: Iterable<string>): string {
  const names = [...candidates];
  if (names.length === 0) return "There are none yet.";
  const distances = new Map(names.map((name) => [name, editDistance(input, name)]));
  const byDistance = names.toSorted((a, b) => distances.get(a)! - distances.get(b)!);
  const [nearest = ""] = byDistance;
  if (distances.get(nearest)! <= input.length / 3) return `Did you mean "${nearest}"?`;
  const rest = names.length - maxListed;
  if (rest <= 0) return `Available: ${names.join(", ")}.`;
  return `Available: ${byDistance.slice(0, maxListed).join(", ")}, and ${rest} more.`;
}
