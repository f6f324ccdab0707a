// Builds the body of a request in REST Client's format.
import { decodeText } from "@fieldbook/input/decode-text";
import { UserError } from "@fieldbook/kernel";
import { toVerbatim } from "./bytes.ts";
import { responseReference } from "./references.ts";
import { isComment, quote } from "./request.ts";
import type { Scope } from "./variables.ts";

export interface Line {
  readonly text: string;
  /** Starts at 0. */
  readonly index: number;
}

const fileLine = /^<(?:(@)(\w*))?[ \t]+(\S.*)$/;
const definition = /^@[\w.-]+\s*=/;
const isBlank = ({ text }: Line): boolean => text.trim() === "";

/** Removes the comments and variable definitions around a body, and the comments in it unless it's free text. */
function selectLines(lines: readonly Line[], type: string | undefined): Line[] {
  const isContent = (line: Line): boolean => !isBlank(line) && !isComment(line.text) && !definition.test(line.text);
  const first = lines.find(isContent)?.text.trim() ?? "";
  const hasComments = type === undefined ? /^([[{]|< )/.test(first) : /json|graphql|urlencoded/.test(type);
  // In Markdown, YAML, or an uploaded script, a line that starts with # is data.
  const start = lines.findIndex(
    (line) => isContent(line) || (!hasComments && !type?.includes("xml") && isComment(line.text)),
  );
  return lines
    .slice(Math.max(start, 0), lines.findLastIndex(isContent) + 1)
    .filter(({ text }) => !(hasComments && isComment(text)))
    .map((line) => (hasComments && definition.test(line.text) ? { ...line, text: "" } : line));
}

/** Fills in a line's variables, or replaces it with the file that it names. */
function expandLine({ text, index }: Line, scope: Scope): string {
  const where = scope.locate(index);
  if (/^(GET|POST|PUT|PATCH|DELETE) (\/|http|\{\{)|^curl /.test(text))
    throw new UserError(`${where}: This request is inside the previous one's body. Put a ### line between them.`);
  const filled = scope.fill(text, index);
  scope.assertFilled(filled, index);
  const [, hasVariables, encoding, path] = fileLine.exec(text) === null ? [] : (fileLine.exec(filled) ?? []);
  if (path === undefined) return filled;
  const bytes = scope.readFile(path.trim(), index);
  if (hasVariables === undefined) return toVerbatim(bytes);
  if (encoding && !Buffer.isEncoding(encoding))
    throw new UserError(`${where}: The encoding ${quote(encoding)} isn't supported. Use utf8, latin1, or utf16le.`);
  const template = encoding ? bytes.toString(encoding as BufferEncoding) : decodeText(bytes, path.trim());
  const contents = scope.fill(template, index);
  scope.assertFilled(contents, index);
  return contents;
}

/** Joins each line that starts with `&` to the previous one. */
function joinForm(lines: readonly Line[], scope: Scope): string {
  const parts = lines.map(({ text, index }, position) => {
    if (position === 0 || text.trimStart().startsWith("&")) return text.trimStart();
    if (/^\s*[\w.%[\]-]+ *=/.test(text) || lines[position - 1]!.text.trimEnd().endsWith("&"))
      throw new UserError(
        `${scope.locate(index)}: This line would become part of the previous form field. Start it with &, or write the line break as %0A.`,
      );
    return `\n${text}`;
  });
  return parts.join("");
}

const joinLines = (lines: readonly Line[], ending = "\n"): string => lines.map(({ text }) => text).join(ending);

/** Wraps a query, and the JSON variables that may follow its last blank line. */
function wrapGraphQl(lines: readonly Line[], scope: Scope): string {
  const blank = lines.findLastIndex(
    (line, position) => isBlank(line) && /^\s*\{/.test(lines[position + 1]?.text ?? ""),
  );
  const query = joinLines(blank < 0 ? lines : lines.slice(0, blank)).trimEnd();
  const variables = blank < 0 ? "{}" : joinLines(lines.slice(blank + 1));
  try {
    JSON.parse(variables.replaceAll(responseReference, "0"));
  } catch {
    throw new UserError(
      `${scope.locate(lines[blank + 1]!.index)}: These GraphQL variables aren't valid JSON. Fix them.`,
    );
  }
  const operationName = /^\s*query\s+([^@{(\s]+)/i.exec(query)?.[1];
  // The variables stay text, because parsing would round a large number and can't take an unquoted reference.
  const compact = variables.replaceAll(/("[^"\\]*(?:\\.[^"\\]*)*")|\s+/g, "$1");
  return `${JSON.stringify({ query, operationName }).slice(0, -1)},"variables":${compact}}`;
}

/** Rejects text after a complete JSON value, which can only be a note or another client's syntax. */
function assertEndsWithJson(lines: readonly Line[], scope: Scope): void {
  if (!/^(\{\s*("|\}|$)|\[\s*([{"]|$))/.test(lines[0]?.text ?? "")) return;
  let depth = 0;
  let isComplete = false;
  for (const { text, index } of lines) {
    const bare = text.replaceAll(responseReference, "0");
    for (const { 0: token, index: offset } of bare.matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"?|\S/g)) {
      // Some services take several JSON values in one body.
      if (isComplete && depth === 0 && !/^[[{]/.test(token))
        throw new UserError(
          `${scope.locate(index)}: ${quote(bare.slice(offset))} follows the JSON body. Remove it, or put it on a # line.`,
        );
      depth += /^[[{]/.test(token) ? 1 : /^[\]}]/.test(token) ? -1 : 0;
      isComplete ||= depth === 0;
    }
  }
}

/** @param type The lowercase content type, or `graphql` for a request with `X-Request-Type: GraphQL`. */
export function readBody(written: readonly Line[], type: string | undefined, scope: Scope): string {
  const selected = selectLines(written, type);
  const lines = selected.map(({ text, index }, position) => {
    // Only the user's own lines are trimmed, so a file's bytes stay as they are.
    const start = position === 0 ? text.trimStart() : text;
    return {
      index,
      text: expandLine({ index, text: position === selected.length - 1 ? start.trimEnd() : start }, scope),
    };
  });
  if (type === "graphql") return wrapGraphQl(lines, scope);
  const hasFile = selected.some(({ text }) => fileLine.test(text));
  if (type?.startsWith("multipart/")) return joinLines(lines, "\r\n") + (hasFile ? "\r\n" : "");
  if (hasFile) return joinLines(lines);
  if (type === undefined || type.includes("json")) assertEndsWithJson(lines, scope);
  return (type?.startsWith("application/x-www-form-urlencoded") ? joinForm(lines, scope) : joinLines(lines)).trim();
}
