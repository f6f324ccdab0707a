// Replaces secrets in text, including the parts that are left after a value is cut off.
import { credentialName, listEncodedForms, listRandomParts, listTextForms } from "./secret-values.ts";
import type { Secret } from "./secret-values.ts";

export type Mask = (text: string) => string;

/** A match of this length isn't chance. A shorter value has to be a whole word. */
const partLength = 12;
const randomPartLength = 8;
const minPrefixLength = 4;

const listWindows = (text: string, length: number): string[] =>
  Array.from({ length: Math.max(0, text.length - length + 1) }, (_, start) => text.slice(start, start + length));

/** Lists the pieces that give away part of a value. A report cuts long values at either end. */
function listPieces({ value, isExact }: Secret): string[] {
  if (isExact) return [];
  const forms = [...listTextForms(value), ...listEncodedForms(value)];
  const prefixes = listWindows(value, minPrefixLength)
    .slice(0, partLength - minPrefixLength)
    .map((_, index) => `${value.slice(0, minPrefixLength + index)}...`);
  return [
    ...forms.flatMap((form) => listWindows(form, partLength)),
    ...listRandomParts(value).flatMap((part) => listWindows(part, randomPartLength)),
    ...prefixes,
  ];
}

/** An escape, such as `\n` or `%20`, separates words too. */
const isWholeWord = (text: string, start: number, end: number): boolean =>
  (!/[a-z\d]/i.test(text[start - 1] ?? "") ||
    /(\\[a-z]|%[\dA-F]{2})$/.test(text.slice(Math.max(0, start - 3), start))) &&
  !/[a-z\d]/i.test(text[end] ?? "");

/**
 * @param publicText Pieces of a secret that also occur here are left alone. Without it, only whole values are hidden.
 */
export function createMask(secrets: readonly Secret[], publicText?: string): Mask {
  // The longest is applied last, so its placeholder wins.
  const sorted = secrets.toSorted((a, b) => a.value.length - b.value.length);
  const wholes = sorted.flatMap(({ value, placeholder }) => [
    ...listTextForms(value).map((form) => ({ form, placeholder, isWord: value.length < partLength })),
    ...listEncodedForms(value).map((form) => ({ form, placeholder, isWord: false })),
  ]);
  const pieces = new Map<string, string>();
  for (const secret of publicText === undefined ? [] : sorted)
    for (const piece of listPieces(secret)) pieces.set(piece, secret.placeholder);
  const lengths = new Set([...pieces.keys()].map(({ length }) => length));
  return (text) => {
    const hidden = new Map<number, string>();
    const hide = (start: number, end: number, placeholder: string): void => {
      for (let index = start; index < end; index++) hidden.set(index, placeholder);
    };
    for (const length of lengths) {
      for (let at = 0; at + length <= text.length; at++) {
        const piece = text.slice(at, at + length);
        const shown = piece.replace(/\.{3}$/, "");
        if (pieces.has(piece) && !publicText!.includes(shown)) hide(at, at + shown.length, pieces.get(piece)!);
      }
    }
    for (const { form, placeholder, isWord } of wholes) {
      for (let at = text.indexOf(form); at >= 0; at = text.indexOf(form, at + 1))
        if (!isWord || isWholeWord(text, at, at + form.length)) hide(at, at + form.length, placeholder);
    }
    if (hidden.size === 0) return text;
    return text.replaceAll(/[^]/g, (char, at: number) =>
      hidden.has(at) ? (hidden.get(at - 1) === hidden.get(at) ? "" : hidden.get(at)!) : char,
    );
  };
}

/** Hides the password, token, and credential parameters of any URL, wherever the service got it. */
export const hideUrlCredentials: Mask = (text) =>
  text
    .replaceAll(/(:\/\/[^\s/:@"']*:)(?![$]|\{\{|HIDDEN)[^\s/"']+@/g, "$1HIDDEN@")
    .replaceAll(/(?<=:\/\/)[\w.-]+(?=@)/g, (user) => (listRandomParts(user).length > 0 ? "HIDDEN" : user))
    .replaceAll(/([?&]([\w.-]+)=)(?![$]|\{\{|HIDDEN)[^\s&"'\\]{8,}/g, (whole, start: string, name: string) =>
      credentialName.test(name) ? `${start}HIDDEN` : whole,
    );

const minTokenLength = 20;

/** Whether a path segment may be a token. One that a report has cut off may be any length. */
const mayBeToken = (segment: string): boolean =>
  (segment.length >= minTokenLength || segment.endsWith("...")) && listRandomParts(segment).length > 0;

/**
 * Hides the tokens in the path of a URL or a call, such as a webhook's from a config file.
 *
 * @param publicText Segments that also occur here are left alone.
 */
export const hidePathTokens = (text: string, publicText: string): string =>
  text.replaceAll(
    /(\b(?:GET|HEAD|POST|PUT|PATCH|DELETE) |https?:\/\/[^\s/"']+)(\/[^\s?#"'\\]*)/g,
    (_, start: string, path: string) =>
      start +
      path.replaceAll(/[^/]+/g, (segment) =>
        mayBeToken(segment) && !publicText.includes(segment) ? "HIDDEN" : segment,
      ),
  );
