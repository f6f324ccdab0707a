// Splits a file into requests. Syntax that it doesn't know is an error, and is never sent as data.
import { UserError } from "@fieldbook/kernel";
import { toVerbatim } from "./bytes.ts";
import { curlStart, takeCommand } from "./curl-lines.ts";
import { parseCurl } from "./curl.ts";
import { listMisplaced, readDeclarations } from "./declarations.ts";
import { parseHttp } from "./http-request.ts";
import { listLabels } from "./labels.ts";
import { responseReference } from "./references.ts";
import { isComment } from "./request.ts";
import type { Request } from "./request.ts";
import { readArguments } from "./shell-words.ts";
import { moveCredentials, removeDotSegments, stripOrigin } from "./url.ts";
import { definition, Scope } from "./variables.ts";
import type { Step } from "../types.ts";

/** The time at which a simulated service's clock starts. */
const simulatedStartMs = 2_000_000_000_000;
const maxChars = 10_000_000;

type Taken = [request: Request, end: number];

function takeHttp(lines: readonly string[], start: number, scope: Scope): Taken {
  let end = start;
  while (end < lines.length && !lines[end]!.startsWith("###")) end++;
  const request = parseHttp(
    lines.slice(start, end).map((text, offset) => ({ text, index: start + offset })),
    scope,
  );
  return [{ ...request, path: removeDotSegments(request.path.replace(/\s#.*/, "").trimEnd()) }, end];
}

function takeCurl(lines: readonly string[], start: number, scope: Scope): Taken {
  const where = scope.locate(start);
  const [command, end] = takeCommand(lines, start, scope);
  const words = readArguments(command, where);
  for (const word of words) scope.assertFilled(word, start);
  const readFile = (path: string): string => {
    if (path === "-") throw new UserError(`${where}: Standard input isn't supported. Name a file, or paste the body.`);
    return toVerbatim(scope.readFile(path, start));
  };
  return [parseCurl(words, readFile, where), end];
}

function toStep(request: Request, tags: ReadonlyMap<string, string>, where: string): Step {
  const broken = request.headers.find(([, value]) => /[\0-\x08\n-\x1F\x7F]/.test(value));
  if (broken !== undefined)
    throw new UserError(`${where}: The ${broken[0]} header has a line break or control character. Remove it.`);
  // Every request goes to the simulated service, whichever host it names.
  // A URL from an earlier response, such as a Location header, only gets its path when it's sent.
  const isReference = request.path.search(responseReference) === 0;
  const path = isReference ? request.path : stripOrigin(request.path);
  // A literal ID has to fill its segment: /orders/1 and /orders/2 are one route, but /orders/ord_1 is another.
  const shape = (isReference ? path.replace(/^\{\{[^{}]*\}\}(?=\/)/, "").replace(/^\/?/, "/") : path)
    .replaceAll(/\{\{[^{}]*\}\}/g, ":id")
    .replace(/\?.*/s, "")
    .replaceAll(/(?<=\/)(\d+|[\da-f-]{24,})(?=\/|$)/gi, ":id");
  const isRead = tags.has("read") || /^(GET|HEAD|OPTIONS)$/.test(request.method);
  const role = tags.has("setup") ? "setup" : isRead ? "read" : "write";
  const port = Number(/^(?:\w+:\/\/)?[^/?#]*:(\d+)/.exec(request.path)?.[1]) || undefined;
  const [name, isIdempotent] = [tags.get("name"), tags.has("idempotent")];
  const route = `${request.method} ${shape}`;
  return {
    ...request,
    path,
    port,
    role,
    name,
    isIdempotent,
    route,
    ...(tags.has("no-cookie-jar") && { skipsCookieJar: true }),
  };
}

/** Reads a comment such as `# @name login`. An unknown tag is only a comment, unless it decides what's sent. */
function readTag(line: string, tags: Map<string, string>, where: string): void {
  const [, tag, value = ""] = /^\s*(?:#|\/\/)\s*@([\w-]+)\s*(?:=\s*)?(\S*)/.exec(line) ?? [];
  if (tag === "disabled" || tag === "loop")
    throw new UserError(`${where}: @${tag} isn't supported. Remove it, and list only the requests to send.`);
  if (tag !== undefined) tags.set(tag, value);
}

/**
 * Reads requests in REST Client's `.http` format, curl commands, or both.
 *
 * @param file Its path. The files that requests name are relative to it.
 * @param nowMs The service's time, for variables such as `{{$timestamp}}`.
 */
export function parseRequests(text: string, file: string, nowMs = simulatedStartMs): Step[] {
  if (text.length > maxChars) throw new UserError(`${file} is larger than 10 MB. Keep a few sample requests.`);
  const steps = readSteps(text, file, nowMs);
  const labels = listLabels(readTemplates(text, file) ?? steps);
  return steps.map((step, index) => ({ ...step, labels: labels[index] }));
}

/** Reads the requests without secrets or generated values, which mustn't affect a finding's key. */
function readTemplates(text: string, file: string): Step[] | undefined {
  try {
    return readSteps(text, file, undefined);
  } catch (error) {
    // A variable supplies syntax, such as a whole header, so only its real value parses.
    if (error instanceof UserError) return undefined;
    throw error;
  }
}

function readSteps(text: string, file: string, nowMs: number | undefined): Step[] {
  const lines = text.split(/\r?\n/);
  const scope = new Scope(lines, file, nowMs);
  const tags = new Map<string, string>();
  const steps: Step[] = [];
  const slice = (from: number, to?: number) =>
    lines.slice(from, to).map((line, offset) => ({ text: line, where: scope.locate(from + offset) }));
  let previousEnd = 0;
  for (let index = 0; index < lines.length;) {
    const [line, where] = [lines[index]!, scope.locate(index)];
    if (line.trim() === "" || isComment(line) || definition.test(line)) {
      readTag(line, tags, where);
      index++;
      continue;
    }
    const [request, end] = (curlStart.test(line) ? takeCurl : takeHttp)(lines, index, scope);
    const split = tags.has("setup") ? previousEnd : index;
    const declarations = readDeclarations(slice(previousEnd, split), slice(split, end));
    const step = { ...toStep(moveCredentials(request), tags, where), ...declarations, location: where };
    const secrets = scope.finishRequest(step);
    steps.push(secrets.length > 0 ? { ...step, secrets } : step);
    tags.clear();
    index = previousEnd = end;
  }
  const trailing = listMisplaced(slice(previousEnd));
  const last = trailing.length > 0 ? steps.pop() : undefined;
  if (last) steps.push({ ...last, unread: [...(last.unread ?? []), ...trailing] });
  if (steps.some(({ role }) => role !== "setup")) return steps;
  throw new UserError(`${file} has no request to probe. Add one without "# @setup", such as "POST /orders".`);
}
