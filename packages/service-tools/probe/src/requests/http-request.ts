// Reads one request in REST Client's format: https://github.com/Huachao/vscode-restclient#making-request
import { UserError } from "@fieldbook/kernel";
import { readBody } from "./http-body.ts";
import type { Line } from "./http-body.ts";
import { hasReference } from "./references.ts";
import { isComment, mergeHeaders, parseHeader, quote } from "./request.ts";
import type { Header, Request } from "./request.ts";
import { definition } from "./variables.ts";
import type { Scope } from "./variables.ts";

const requestLine =
  /^(?:(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS|TRACE|LOCK|UNLOCK|PROPFIND|PROPPATCH|COPY|MOVE|MKCOL|MKCALENDAR|ACL|SEARCH|WEBSOCKET)\s+|(?=https?:|\/(?!\*)|\{\{))(\S.*)$/i;

/** Other clients' syntax, which would otherwise be sent as data. */
const foreignSyntax: readonly (readonly [pattern: RegExp, name: string, fix: string])[] = [
  [
    /^>\s*(\{%|\S+\.js$)/,
    "a response handler script",
    'Remove it. To use a response, put "# @name login" above its request and write {{login.response.body.$.token}}',
  ],
  [/^<\s*\{%|^\{\{(@[\w ]+|\+?[a-z]*)$/, "a script", 'Remove it, and set variables with "@name = value"'],
  [/^(>>!?|<>) +[^\s./]*[./]\S+$/, "a file for the response", "Remove it"],
  [/^\?\? +(status|header|body|duration|js|xpath)\b/, "an assertion", "Remove it"],
  [/^(Invoke-(WebRequest|RestMethod)|\$session =|(await )?fetch\()/, "PowerShell or JavaScript", "Copy as cURL (bash)"],
];

function assertSupported({ text, index }: Line, scope: Scope, isBody: boolean): void {
  // A body may quote code, so only what can follow a request counts there.
  const [, name, fix] =
    foreignSyntax.slice(0, isBody ? -1 : undefined).find(([pattern]) => pattern.test(text.trim())) ?? [];
  if (name !== undefined)
    throw new UserError(`${scope.locate(index)}: ${quote(text.trim())} is ${name}, which isn't supported. ${fix}.`);
}

/** REST Client encodes `Basic user:password` and `Basic user password`, and signs requests for some other schemes. */
function readAuthorization(value: string, where: string): string {
  const [scheme = "", user = "", ...rest] = value
    .replaceAll(/\{\{[^{}]*\}\}/g, (text) => text.replaceAll(/\s/g, ""))
    .split(/\s+/);
  if (/^(digest|aws|cognito)$/i.test(scheme) && rest.length > 0 && !user.includes("="))
    throw new UserError(`${where}: ${scheme} authentication isn't supported. Use Basic, a token, or a cookie.`);
  if (!/^basic$/i.test(scheme) || (rest.length === 0 && !user.includes(":"))) return value;
  const credentials = user.includes(":") ? [user, ...rest].join(" ") : `${user}:${rest.join(" ")}`;
  return `Basic ${hasReference(credentials) ? credentials : Buffer.from(credentials).toString("base64")}`;
}

function readHeader({ text, index }: Line, scope: Scope): Header {
  const [name, value] = parseHeader(text.trim(), scope.locate(index));
  return [name, name === "authorization" ? readAuthorization(value, scope.locate(index)) : value];
}

/** Reads the lines from the request line up to the next `###`. */
export function parseHttp(lines: readonly Line[], scope: Scope): Request {
  const blank = lines.findIndex(({ text }) => text.trim() === "");
  const end = blank < 0 ? lines.length : blank;
  for (const [position, line] of lines.entries()) assertSupported(line, scope, position > end);
  const head = lines
    .slice(0, end)
    .filter(({ text }) => !isComment(text) && !definition.test(text))
    .map(({ text, index }) => ({ index, text: scope.fill(text, index).trim() }));
  for (const { text, index } of head) scope.assertFilled(text, index);
  const firstHeader = head.findIndex(({ text }, position) => position > 0 && !/^[?&]/.test(text));
  const urlLines = head.splice(0, firstHeader < 0 ? head.length : firstHeader);
  const url = urlLines.map(({ text }) => text.replace(/\sHTTP\/[\d.]+$/i, "").trimEnd()).join("");
  const [, method = "GET", path] = requestLine.exec(url) ?? [];
  const where = scope.locate(lines[0]!.index);
  if (path === undefined)
    throw new UserError(
      `${where}: Expected a request, such as "POST /orders", or a curl command; got ${quote(lines[0]!.text.trim())}.`,
    );
  const written = head.map((line) => readHeader(line, scope));
  const isGraphQl = ([name, value]: Header): boolean => name === "x-request-type" && /^graphql$/i.test(value);
  const type = written.findLast(([name]) => name === "content-type")?.[1].toLowerCase();
  const body = readBody(lines.slice(end), written.some(isGraphQl) ? "graphql" : type, scope);
  if (/^websocket$/i.test(method) && /^===/m.test(body))
    throw new UserError(`${where}: The === separator isn't supported. Send one message in each WEBSOCKET request.`);
  const defaults: Header[] = /^[[{]/.test(body) ? [["content-type", "application/json"]] : [];
  const sent = written.filter((header) => !isGraphQl(header));
  const headers = mergeHeaders(defaults, sent, ",");
  return { method: method.toUpperCase(), path, headers, body };
}
