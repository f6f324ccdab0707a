import * as util from "node:util";
import { UserError } from "@fieldbook/kernel";
import { expand } from "dotenv-expand";
import type { Variables } from "../types.ts";

export const parseDotenv = (text: string): Variables => util.parseEnv(text) as Variables;

/** Stands for a dollar sign that dotenv-expand must leave alone. Decoded text never contains a lone surrogate. */
const literalDollar = "\uD800";
const reference = /(?<!\\)\$(?:\{(\w+)(:?[-+])?|([A-Za-z_]\w*))/g;
const maxLength = 1_000_000;

/**
 * Returns a function that fills in `$NAME`, `${NAME}`, and `${NAME:-default}` from `env`, as dotenv-expand does.
 * Unlike there, an unknown name stays as it is, because it may be part of a password.
 */
export function createExpander(env: Variables): (text: string, ownName?: string) => string {
  const resolved = new Map<string, string>();
  // The library never returns from a cycle, so it only gets values that are already expanded.
  const open = new Set<string | undefined>();
  const expandText = (text: string, ownName?: string): string => {
    if (!text.includes("$")) return text;
    open.add(ownName);
    const known = Object.create(null) as Record<string, string>;
    let length = text.length;
    const template = text.replaceAll(reference, (whole, braced?: string, operator?: string, bare?: string) => {
      const name = braced ?? bare!;
      if (!Object.hasOwn(env, name) || open.has(name)) return operator ? whole : literalDollar + whole.slice(1);
      if (!resolved.has(name)) resolved.set(name, expandText(env[name]!, name));
      length += resolved.get(name)!.length;
      if (length > maxLength) throw new UserError(`${ownName ?? text} expands to more than 1 MB. Shorten it.`);
      known[name] ??= resolved.get(name)!.replaceAll("$", literalDollar);
      return whole;
    });
    open.delete(ownName);
    return expand({ parsed: { "": template }, processEnv: known }).parsed![""]!.replaceAll(/\uD800/gu, "$");
  };
  return expandText;
}
