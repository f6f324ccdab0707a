// Placeholders for values from earlier responses, such as {{login.response.body.$.token}}. They're filled in on sending.
import type { Step } from "../types.ts";

/** With a leading `%`, the value is percent-encoded. */
export const responseReference = /\{\{\s*%?([\w-]+)\.response\.([^{}\s]+)\s*\}\}/g;

/** Lists the names of the earlier requests whose responses a text uses. */
export const listReferences = (value: unknown): string[] =>
  [...JSON.stringify(value).matchAll(responseReference)].map(([, name]) => name!);

/** Splits a path such as `form.user[token]` or `cookies.connect.sid`. The name is taken as it's written. */
export const readPagePath = (path: string): string[] | undefined => /^(form|cookies)\.(.+)/.exec(path)?.slice(1);

/** Lists the names of the earlier requests whose form fields or cookies a text uses. */
export const listPageReferences = (value: unknown): string[] =>
  [...JSON.stringify(value).matchAll(responseReference)].flatMap(([, name, path]) =>
    readPagePath(path!) ? name! : [],
  );

/** Rewrites each of a request's references. */
export function replaceReferences(step: Step, replace: (whole: string, name: string, path: string) => string): Step {
  const edit = (text: string): string => text.replaceAll(responseReference, replace);
  const headers = step.headers.map(([name, value]) => [name, edit(value)] as const);
  return { ...step, headers, path: edit(step.path), body: edit(step.body) };
}

export const hasReference = (text: string): boolean => text.search(responseReference) >= 0;

/** Percent-encodes a text, and marks its references to be encoded when they're filled in. */
export function encodeAroundReferences(text: string, encode: (text: string) => string): string {
  let [result, offset] = ["", 0];
  for (const { 0: whole, 1: name, 2: path, index } of text.matchAll(responseReference)) {
    result += `${encode(text.slice(offset, index))}{{%${name}.response.${path}}}`;
    offset = index + whole.length;
  }
  return result + encode(text.slice(offset));
}

/** A `key` of `undefined` is a wildcard. A deep selector also searches every descendant. */
interface Selector {
  readonly key: string | undefined;
  readonly isDeep: boolean;
}

const selector = /(\.{0,2})(?:\[(?:'([^']*)'|"([^"]*)"|([\w*-]+))\]|([^.[\]()/]+))/gy;

/** Parses a path such as `body.$.items[0].id`. It returns `undefined` for XPath, and for a filter or slice. */
export function parsePath(path: string): Selector[] | undefined {
  const text = /^headers/i.test(path) ? path.toLowerCase() : path.replace(/^body\.[$*](?=$|[.[])/, "body");
  const matches = [...text.matchAll(selector)];
  if (matches.reduce((length, [whole]) => length + whole.length, 0) < text.length) return undefined;
  return matches.map(([, dots, single, double, index, name]) => ({
    key: (index ?? name) === "*" ? undefined : (single ?? double ?? index ?? name),
    isDeep: dots === "..",
  }));
}

function findFirst(value: unknown, selectors: readonly Selector[], depth: number): unknown {
  if (depth === selectors.length || value === undefined) return value;
  const { key, isDeep } = selectors[depth]!;
  const parent = Object(value) as Record<string, unknown>;
  const children = typeof value === "object" ? Object.values(parent) : [];
  for (const child of key === undefined ? children : Object.hasOwn(parent, key) ? [parent[key]] : []) {
    const found = findFirst(child, selectors, depth + 1);
    if (found !== undefined) return found;
  }
  for (const child of isDeep ? children : []) {
    const found = findFirst(child, selectors, depth);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Returns the first match of a path in a request or response, as text. */
export function selectText(message: object | undefined, path: string): string | undefined {
  const selectors = parsePath(path);
  const value = selectors && findFirst(message, selectors, 0);
  if (Array.isArray(value) && selectors![0]!.key === "headers") return value.join(",");
  return value === undefined || typeof value === "string" ? value : JSON.stringify(value);
}
