// URLs are handled as text, because `URL` would encode their placeholders and some characters that clients leave alone.
import { unescape } from "node:querystring";
import { hasReference } from "./references.ts";
import type { Request } from "./request.ts";

/** Removes the scheme, host, and fragment from a URL. */
export const stripOrigin = (url: string): string => url.replace(/#.*/s, "").replace(/^(\w+:\/\/)?[^/?]*\/?/, "/");

/** Resolves `.` and `..` in a URL's path. */
export function removeDotSegments(url: string): string {
  const [, origin, path = "", rest] = /^((?:\w+:\/\/)?[^/?#]*)([^?#]*)(.*)$/s.exec(url)!;
  const kept: string[] = [];
  for (const segment of path.split("/").slice(1)) {
    if (segment === "..") kept.pop();
    else if (segment !== ".") kept.push(segment);
  }
  if (/\/\.\.?$/.test(path)) kept.push("");
  return path === "" ? url : `${origin}/${kept.join("/")}${rest}`;
}

/** Moves a URL's user and password to an `Authorization` header, unless the request has its own. */
export function moveCredentials(request: Request): Request {
  const [, scheme = "", user, rest] = /^(\w+:\/\/)?([^/?#]*)@(.*)$/s.exec(request.path) ?? [];
  if (user === undefined) return request;
  const path = scheme + rest!;
  if (request.headers.some(([name]) => name === "authorization")) return { ...request, path };
  const credentials = unescape(user.includes(":") ? user : `${user}:`);
  const encoded = hasReference(credentials) ? credentials : Buffer.from(credentials).toString("base64");
  return { ...request, path, headers: [...request.headers, ["authorization", `Basic ${encoded}`]] };
}
