// Builds the request that a curl command sends.
import { UserError } from "@fieldbook/kernel";
import { percentEncode, toBytes, toRawBytes } from "./bytes.ts";
import { joinFormParts, toFormPart } from "./curl-form.ts";
import { listOptions } from "./curl-options.ts";
import type { Option } from "./curl-options.ts";
import { encodeAroundReferences, hasReference, responseReference } from "./references.ts";
import { mergeHeaders, parseHeader, quote } from "./request.ts";
import type { Header, Request } from "./request.ts";
import { removeDotSegments } from "./url.ts";

type ReadFile = (path: string) => string;

function readData([name, value]: Option, readFile: ReadFile): string {
  if (name === "--data-urlencode") {
    const at = value.includes("=") ? value.indexOf("=") : value.indexOf("@");
    const content = value[at] === "@" ? readFile(value.slice(at + 1)) : value.slice(at + 1);
    return (at > 0 ? `${value.slice(0, at)}=` : "") + encodeAroundReferences(content, percentEncode);
  }
  if (name === "--data-raw" || !value.startsWith("@")) return value;
  const contents = readFile(value.slice(1));
  return name === "--data" || name === "--data-ascii" ? contents.replaceAll(/[\r\n]/g, "") : contents;
}

function readUrl(options: readonly Option[], isGlob: boolean, where: string): string {
  const [url, second] = options.flatMap(([name, value]) => (name === "--url" ? value : []));
  if (!url) throw new UserError(`${where}: This curl command has no URL. Add one.`);
  if (second !== undefined)
    throw new UserError(`${where}: ${quote(second)} is a second URL. Put quotes around the value before it.`);
  if (!isGlob) return url;
  const glob = /(?<!\\)(\[(\d+-\d+|[a-z]-[a-z])(:\d+)?\]|\{[^{}",]*,[^{}"]*\})/i.exec(
    url.replaceAll(responseReference, ""),
  );
  if (glob === null) return url.replaceAll(/\\([[\]{}])/g, "$1");
  throw new UserError(`${where}: curl sends a request for each value in ${quote(glob[0])}. Write one URL, or add -g.`);
}

/** Returns the headers that options such as `-u` stand for. `-H` overrides them. */
function readOptionHeaders(options: readonly Option[], where: string): Header[] {
  const cookies: string[] = [];
  const headers = options.flatMap(([name, value]): Header[] => {
    if (name === "--user-agent") return [["user-agent", value]];
    if (name === "--referer") return [["referer", value.replace(/;auto$/, "")]];
    if (name === "--oauth2-bearer") return [["authorization", `Bearer ${value}`]];
    // Without "=", it names a cookie file. Cookies carry over anyway.
    if (name === "--cookie" && value.includes("=")) return cookies.push(value) === 1 ? [["cookie", ""]] : [];
    if (name !== "--user") return [];
    if (!value.includes(":"))
      throw new UserError(`${where}: curl would prompt for a password. Write -u USER:PASSWORD.`);
    return [["authorization", `Basic ${hasReference(value) ? value : toBytes(value).toString("base64")}`]];
  });
  return headers.map(([name, value]) => [name, name === "cookie" ? cookies.join("; ") : value]);
}

/** As in curl, `-H 'Name:'` removes a header, and `-H 'Name;'` sends an empty one. */
function readHeaders(
  options: readonly Option[],
  defaults: readonly Header[],
  where: string,
): Pick<Request, "headers" | "omittedHeaders"> {
  const implied = new Map(readOptionHeaders(options, where));
  const omitted = new Set([...implied].flatMap(([name, value]) => (value === "" ? name : [])));
  const written = options.flatMap(([option, line]): Header[] => {
    if (option !== "--header") return [];
    if (line.startsWith("@"))
      throw new UserError(`${where}: -H @FILE isn't supported. Pass each header with its own -H.`);
    const [name, value] = parseHeader(line.replace(/^([^:;]+);$/, "$1:"), where);
    if (value !== "" || line.endsWith(";")) return [[name, value]];
    omitted.add(name);
    return [];
  });
  const kept = [...defaults, ...implied].filter(([name]) => !omitted.has(name));
  const headers = mergeHeaders(kept, written, ", ").map(([name, value]): Header => [name, toRawBytes(toBytes(value))]);
  return { headers, ...(omitted.size > 0 && { omittedHeaders: [...omitted] }) };
}

/** Reads the words after `curl`. */
export function parseCurl(words: readonly string[], readFile: ReadFile, where: string): Request {
  const options = listOptions(words, where);
  const last = new Map(options);
  const data = options
    .filter(([name]) => /^--(data|json)/.test(name))
    .map((option, index) => (index === 0 || option[0] === "--json" ? "" : "&") + readData(option, readFile));
  const parts = options.flatMap(([name, value]) =>
    name.startsWith("--form") ? toFormPart(name, value, readFile, where) : [],
  );
  const isQuery = last.has("--get");
  const hasData = data.length > 0 && !isQuery;
  const bodyKinds = [data.length > 0 && (hasData || parts.length > 0), parts.length > 0, last.has("--head")];
  if (bodyKinds.filter(Boolean).length > 1)
    throw new UserError(`${where}: curl can't combine -d, -F, and -I. Use one of them.`);
  const url = readUrl(options, !last.has("--globoff"), where).replace(/#.*/s, "");
  const query = isQuery && data.length > 0 ? (url.includes("?") ? "&" : "?") + data.join("") : "";
  const defaults: Header[] = hasData ? [["content-type", "application/x-www-form-urlencoded"]] : [];
  if (last.has("--json")) defaults.push(["content-type", "application/json"], ["accept", "application/json"]);
  const implied = last.has("--head") ? "HEAD" : hasData || parts.length > 0 ? "POST" : "GET";
  const method = last.get("--request")?.toUpperCase() ?? implied;
  if (!/^[A-Z-]+$/.test(method) || method === "CONNECT")
    throw new UserError(`${where}: The method ${quote(method)} isn't supported. Use one such as POST.`);
  const path = (last.has("--path-as-is") ? url : removeDotSegments(url)) + query;
  const request = { method, path, ...readHeaders(options, defaults, where), body: hasData ? data.join("") : "" };
  if (parts.length === 0) return request;
  const [type, body] = joinFormParts(parts, new Map(request.headers).get("content-type"));
  return {
    ...request,
    body,
    headers: [["content-type", type], ...request.headers.filter(([name]) => name !== "content-type")],
  };
}
