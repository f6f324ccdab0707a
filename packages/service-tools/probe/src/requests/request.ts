// The pieces that the .http and curl readers share.
import { UserError } from "@fieldbook/kernel";
import { toPrintable } from "@fieldbook/kernel/printable";
import type { Step } from "../types.ts";

export type Header = readonly [name: string, value: string];

/** A request as its reader returns it. Its `path` is still the whole URL. */
export type Request = Pick<Step, "method" | "path" | "headers" | "body" | "omittedHeaders">;

/** Quotes the user's text for an error message. */
export const quote = (text: string): string => `"${toPrintable(text.length > 80 ? `${text.slice(0, 80)}…` : text)}"`;

export function parseHeader(line: string, where: string): Header {
  const match = /^([\w!#$%&'*+.^`|~-]+):(.*)$/s.exec(line);
  if (match === null)
    throw new UserError(
      `${where}: ${quote(line)} isn't a header. Write "Name: value", with a blank line before a body.`,
    );
  return [match[1]!.toLowerCase(), match[2]!.trim()];
}

/** Joins the values of a repeated header, which HTTP defines as equivalent. A written header replaces a default. */
export function mergeHeaders(defaults: readonly Header[], written: readonly Header[], comma: string): Header[] {
  const values = new Map<string, Set<string>>();
  for (const [name, value] of written) values.set(name, (values.get(name) ?? new Set<string>()).add(value));
  const joined = [...values].map(([name, set]): Header => [name, [...set].join(name === "cookie" ? "; " : comma)]);
  return [...new Map([...defaults, ...joined])];
}

export const isComment = (line: string): boolean => /^\s*(#|\/\/)/.test(line);
