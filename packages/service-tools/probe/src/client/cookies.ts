// A cookie jar for one service. It ignores paths, domains, and the passing of time.
import { unescape } from "node:querystring";
import type { Response } from "../types.ts";

export type Cookies = ReadonlyMap<string, string>;

function isDeletion(header: string): boolean {
  const maxAge = /;\s*max-age=(-?\d+)/i.exec(header)?.[1];
  if (maxAge !== undefined) return Number(maxAge) <= 0;
  return Date.parse(/;\s*expires=([^;]+)/i.exec(header)?.[1] ?? "") < Date.now();
}

/** Returns the cookies that a browser has after a response. */
export function storeCookies(before: Cookies, { headers }: Response): Cookies {
  const cookies = new Map(before);
  for (const header of [headers?.["set-cookie"] ?? []].flat()) {
    const [name = "", value = ""] = header.split(";", 1)[0]!.split(/=(.*)/);
    if (isDeletion(header)) cookies.delete(name);
    else cookies.set(name, value);
  }
  return cookies;
}

export const formatCookies = (cookies: Cookies): string => [...cookies].map((pair) => pair.join("=")).join("; ");

/** A page's script decodes a cookie before it copies the value into a header. */
export const decodeCookies = (cookies: Cookies): Cookies =>
  new Map([...cookies].map(([name, value]) => [name, unescape(value)]));
