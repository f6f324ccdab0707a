import { escapeRegExp } from "@fieldbook/kernel/internal";
import type { MapEntry, ScalarNode } from "./yaml-tree.ts";

/** A one-line form, such as "uniform <min> to <max>", and its kind. */
export interface ShortForm {
  readonly kind: string;
  readonly form: string;
}

const maxTextLength = 1_000;

/**
 * Matches a string against a form with angle-bracket slots. Slots match lazily.
 *
 * @returns The slots as map entries with their file positions, or `undefined` if the string doesn't match.
 */
export function matchShortForm(form: string, node: ScalarNode): readonly MapEntry[] | undefined {
  // Matching a long string against several slots would backtrack too much.
  if (node.text.length > maxTextLength && form.split("<").length > 2) return undefined;
  const slots = [...form.matchAll(/<(\w+)>/g)].map((match) => match[1]!);
  const pattern = form
    .split(/(<\w+>)/)
    .map((part) => (part.startsWith("<") ? "(\\S.*?)" : escapeRegExp(part).replaceAll(/\s+/g, "\\s+")))
    .join("");
  const result = new RegExp(`^${pattern}$`, "d").exec(node.text);
  if (result === null) return undefined;
  return slots.map((key, index) => {
    const column = node.at.column + (result.indices?.[index + 1]?.[0] ?? 0);
    const at = { ...node.at, column };
    return { key, keyAt: at, value: { kind: "scalar", text: result[index + 1]!, at } };
  });
}
