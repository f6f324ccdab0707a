// Keeps values from the user's environment out of reports, which often end up in public CI logs.
import type { Step } from "../types.ts";
import { percentEncode } from "./bytes.ts";

export type Secrets = NonNullable<Step["secrets"]>;

/** A shorter match with part of a secret may be chance. */
export const fragmentLength = 8;

export const listSpellings = (value: string): string[] =>
  [
    ...new Set([
      value,
      percentEncode(value),
      percentEncode(value).replaceAll("%20", "+"),
      value.replaceAll(/[^!-~]+/g, percentEncode),
      JSON.stringify(value).slice(1, -1),
      value.replaceAll("'", "''"),
    ]),
  ].filter((text) => text !== "");

/**
 * Replaces each secret with its placeholder, even if the text only has part of it because it was cut or changed.
 *
 * @param publicText Parts of a secret that also occur here are left alone.
 */
export function hideSecrets(text: string, secrets: Secrets, publicText = ""): string {
  const hidden = new Map<number, string>();
  for (const [placeholder, value] of secrets.toReversed()) {
    for (const spelling of listSpellings(value)) {
      const length = Math.min(fragmentLength, spelling.length);
      for (let start = 0; start + length <= spelling.length; start++) {
        const fragment = spelling.slice(start, start + length);
        if (publicText.includes(fragment)) continue;
        for (let at = text.indexOf(fragment); at >= 0; at = text.indexOf(fragment, at + 1)) {
          // A value such as "1" would otherwise garble every word that contains it.
          if (length < 4 && /[\w$]/.test((text[at - 1] ?? "") + (text[at + length] ?? ""))) continue;
          for (let index = at; index < at + length; index++) hidden.set(index, placeholder);
        }
      }
    }
  }
  return text.replaceAll(/./gs, (char, at: number) =>
    hidden.has(at) ? (hidden.get(at - 1) === hidden.get(at) ? "" : hidden.get(at)!) : char,
  );
}
