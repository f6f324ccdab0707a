// Turns a step into the request that's sent, and prints that request.
import { toPrintable } from "@fieldbook/kernel/printable";
import { hasRawBytes, percentEncode, toBytes } from "./bytes.ts";
import { hasReference, readPagePath, responseReference } from "./references.ts";
import { stripOrigin } from "./url.ts";
import type { Step, Variables } from "../types.ts";

/** A request in the form that `http.request` takes. */
export interface WireRequest {
  readonly method: string;
  readonly path: string;
  readonly headers: Variables;
  readonly body: string;
  /** The encoding to write the body in. Node also uses it for the headers. */
  readonly encoding: "utf8" | "latin1";
}

export interface Sender {
  readonly host: string;
  /** The cookies from earlier responses, as a header value. */
  readonly cookies: string;
  /** Returns a value from an earlier response. */
  readonly lookUp: (name: string, path: string, reference: string) => string;
}

export function toWire(step: Step, { host, cookies, lookUp }: Sender): WireRequest {
  const fill = (text: string, isForm = false): string =>
    text.replaceAll(responseReference, (reference, name: string, path: string) => {
      const value = lookUp(name, path, reference);
      // A browser encodes a page's values, and a Base64 token breaks otherwise.
      return /^\{\{\s*%/.test(reference) || (isForm && readPagePath(path)) ? percentEncode(value) : value;
    });
  const fillHeader = (name: string, value: string): string =>
    // Credentials from a response can only be encoded now. Base64 has no colon.
    name === "authorization" && hasReference(value)
      ? fill(value).replace(/(?<=^Basic )[^:]*:.*/is, (credentials) => toBytes(credentials).toString("base64"))
      : fill(value);
  const hasForm = step.headers.some(([name, value]) => name === "content-type" && /urlencoded/i.test(value));
  const body = fill(step.body, hasForm);
  // Every real client sends a user agent and an Accept header, and some services rely on that.
  const headers = new Map(Object.entries({ host, "user-agent": "fieldbook-probe", accept: "*/*" }));
  if (cookies !== "" && step.skipsCookieJar !== true) headers.set("cookie", cookies);
  for (const name of step.omittedHeaders ?? []) if (name !== "host") headers.delete(name);
  // A pasted length may not fit the filled-in body, and a compressed response couldn't be read.
  for (const [name, value] of step.headers)
    if (!/^(content-length|accept-encoding)$/.test(name)) headers.set(name, fillHeader(name, value));
  if (body !== "" && !headers.has("transfer-encoding")) headers.set("content-length", String(toBytes(body).length));
  // Node rejects a header outside Latin-1, so such a request is written byte by byte.
  const isBinary = hasRawBytes(body) || [...headers.values()].some((value) => /[^\0-\xFF]/.test(value));
  const encode = (text: string): string => (isBinary ? toBytes(text).toString("latin1") : text);
  return {
    method: step.method,
    path: stripOrigin(fill(step.path)).replaceAll(/[^!-~]+/g, percentEncode),
    headers: Object.fromEntries([...headers].map(([name, value]) => [name, encode(value)])),
    body: encode(body),
    encoding: isBinary ? "latin1" : "utf8",
  };
}

const maxPrintedChars = 2000;

/** Formats a request for a report, without the values that came from the user's environment. */
export function formatRequest({ method, path, headers, body, encoding }: WireRequest, { secrets = [] }: Step): string {
  const hide = (text: string): string => {
    let hidden = text;
    for (const [placeholder, value] of secrets.toSorted(([, one], [, other]) => other.length - one.length)) {
      const forms = [
        value,
        percentEncode(value),
        value.replaceAll(/[^!-~]+/g, percentEncode),
        JSON.stringify(value).slice(1, -1),
      ];
      for (const form of value === "" ? [] : new Set(forms)) hidden = hidden.replaceAll(form, () => placeholder);
    }
    return hidden;
  };
  const show = (wire: string): string => {
    const text = hide(Buffer.from(wire, encoding).toString());
    return text.length > maxPrintedChars ? `${text.slice(0, maxPrintedChars)}… (cut off)` : text;
  };
  const lines = Object.entries(headers).map(([name, value]) =>
    secrets.length > 0 && /^basic /i.test(value) ? `${name}: Basic (hidden)` : `${name}: ${show(value)}`,
  );
  return [`${method} ${show(path)}`, ...lines, ...(body === "" ? [] : ["", ...show(body).split(/\r?\n/)])]
    .map((line) => `  ${toPrintable(line)}`.trimEnd())
    .join("\n");
}
