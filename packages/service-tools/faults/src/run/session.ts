import type { Sample } from "../config/config.ts";

/** The result of logging in. */
export interface Session {
  readonly cookies: ReadonlyMap<string, string>;
  /** Captured values by name. */
  readonly values: ReadonlyMap<string, string>;
}

export const emptySession: Session = { cookies: new Map(), values: new Map() };

/** Returns the session with a response's cookies set or deleted. */
export function applyCookies(old: Session, setCookies: readonly string[] = []): Session {
  const cookies = new Map(old.cookies);
  for (const header of setCookies) {
    const [, name, value] = /^\s*([^=;\s]+)\s*=([^;]*)/.exec(header) ?? [];
    if (name === undefined || value === undefined) continue;
    const maxAge = /;\s*max-age=(-?\d+)/i.exec(header)?.[1];
    const expires = Date.parse(/;\s*expires=([^;]+)/i.exec(header)?.[1] ?? "");
    if (value === "" || (maxAge === undefined ? expires < Date.now() : Number(maxAge) <= 0)) cookies.delete(name);
    else cookies.set(name, value.trim());
  }
  return { ...old, cookies };
}

/** Adds a login response's cookies and captures. Returns the name of a capture that doesn't match, if there is one. */
export function updateSession(
  old: Session,
  step: Sample,
  setCookies: readonly string[],
  body: string,
): Session | string {
  const { cookies } = applyCookies(old, setCookies);
  const values = new Map(old.values);
  for (const [name, pattern] of Object.entries(step.capture ?? {})) {
    const value = pattern.exec(body)?.[1];
    if (value === undefined) return name;
    values.set(name, value);
  }
  return { cookies, values };
}

interface Message {
  readonly method: string;
  readonly path: string;
  readonly headers: Record<string, string>;
  readonly body: string | undefined;
}

/** Fills in `{id}`, `{cookie.NAME}`, and captured values. Each is escaped for its context. */
export function buildRequest(sample: Sample, { cookies, values }: Session, id: string): Message {
  const lookUp = (name: string): string | undefined =>
    name.startsWith("cookie.")
      ? cookies.get(name.slice("cookie.".length))
      : (values.get(name) ?? (name === "id" ? id : undefined));
  const fill = (text: string, escape = (value: string) => value): string =>
    text.replaceAll(/\{([\w.-]+)\}/g, (placeholder, name: string) => {
      const value = lookUp(name);
      return value === undefined ? placeholder : escape(value);
    });
  // curl and fetch send this too, and some services return a 406 without it.
  const headers: Record<string, string> = { accept: "*/*" };
  let body = sample.body === undefined ? undefined : fill(sample.body);
  if (sample.json !== undefined) {
    headers["content-type"] = "application/json";
    body = fill(JSON.stringify(sample.json), (value) => JSON.stringify(value).slice(1, -1));
  } else if (sample.form !== undefined) {
    headers["content-type"] = "application/x-www-form-urlencoded";
    body = new URLSearchParams(Object.entries(sample.form).map(([name, value]) => [name, fill(value)])).toString();
  }
  for (const [name, value] of Object.entries(sample.headers ?? {})) {
    headers[name.toLowerCase()] = fill(value, (text) => text.replaceAll(/[^ -~]+/g, encodeURIComponent));
  }
  // A compressed body couldn't be matched.
  if ((sample.contains ?? sample.excludes) !== undefined) delete headers["accept-encoding"];
  const pairs = [headers["cookie"] ?? [], [...cookies].map((cookie) => cookie.join("="))].flat();
  if (pairs.length > 0) headers["cookie"] = pairs.join("; ");
  if (body !== undefined) headers["content-length"] = String(Buffer.byteLength(body));
  return { method: sample.method, path: fill(sample.path, encodeURIComponent), headers, body };
}
