// Reads hidden fields, such as CSRF tokens, from an HTML page.
import { parse } from "parse5";
import type { DefaultTreeAdapterTypes } from "parse5";
import { responseReference } from "../requests/references.ts";
import { stripOrigin } from "../requests/url.ts";
import type { Response } from "../types.ts";

interface Field {
  readonly name: string;
  readonly value: string;
  /** The URL that its form posts to. */
  readonly action: string | undefined;
}

/** Every case sends its request again, so each page is parsed only once. */
const parsed = new WeakMap<Response, Field[]>();

function listFields(html: string): Field[] {
  const fields: Field[] = [];
  const stack: [DefaultTreeAdapterTypes.Node, action?: string][] = [[parse(html)]];
  while (stack.length > 0) {
    const [node, outerAction] = stack.pop()!;
    const attributes = new Map("attrs" in node ? node.attrs.map(({ name, value }) => [name, value]) : []);
    const action = node.nodeName === "form" ? attributes.get("action") : outerAction;
    const name = attributes.get("name");
    if (name !== undefined && (node.nodeName === "input" || node.nodeName === "meta"))
      fields.push({ name, action, value: attributes.get("value") ?? attributes.get("content") ?? "" });
    for (const child of "childNodes" in node ? node.childNodes.toReversed() : []) stack.push([child, action]);
  }
  return fields;
}

const splitPath = (url: string): string[] => stripOrigin(url).split("?", 1)[0]!.split("/");

/** Returns the values of a page's inputs and meta tags. Rails has a token per form, so the form for `path` comes first. */
export function readFormFields(page: Response, path: string): ReadonlyMap<string, string> {
  if (!parsed.has(page)) parsed.set(page, typeof page.body === "string" ? listFields(page.body) : []);
  const fields = parsed.get(page)!;
  const wanted = splitPath(path.replaceAll(responseReference, "*"));
  const isForPath = ({ action }: Field): boolean => {
    const parts = action === undefined ? [] : splitPath(action);
    return parts.length === wanted.length && wanted.every((part, index) => part === "*" || part === parts[index]);
  };
  const values = new Map<string, string>();
  for (const { name, value } of [...fields.filter(isForPath), ...fields])
    if (!values.has(name)) values.set(name, value);
  return values;
}
