// Writes the Bash commands that send a race's requests without the probe.
import type { Target } from "../backend.ts";
import { percentEncode } from "../requests/bytes.ts";
import { listPageReferences, listReferences, responseReference } from "../requests/references.ts";
import type { Secrets } from "../requests/secrets.ts";
import { escapeBytes, quote, toFile, toWord } from "./shell.ts";

export interface Sequence {
  readonly before: readonly Target[];
  readonly pair: readonly [Target, Target];
  readonly after: readonly Target[];
  /** The time for the first request to reach a delay that the user adds. */
  readonly headStartSeconds: number;
  /** Whether the second request is sent again if it's rejected. */
  readonly retries?: boolean;
}

/** Longer commands would flood a log. */
const maxBodyChars = 20_000;

function formatHeader([name, value]: readonly [string, string], secrets: Secrets): string {
  const basic = (name === "authorization" && /^Basic (.+)/is.exec(value)?.[1]) || "";
  // Base64 would disguise a secret without hiding it.
  const isEncoded = /^[\w+/=]+$/.test(basic) && !secrets.some(([, secret]) => secret.includes(basic));
  const credentials = isEncoded ? Buffer.from(basic, "base64").toString() : basic;
  if (credentials.includes(":")) return `-u ${toWord(credentials, secrets)}`;
  return `-H ${toWord(value === "" ? `${name};` : `${name}: ${value}`, secrets)}`;
}

function formatBody({ body, headers }: Target, secrets: Secrets): string[] {
  if (body === "") return [];
  const type = headers.find(([name]) => name === "content-type")?.[1];
  // An argument can't hold a NUL byte.
  const data = body.includes("\0")
    ? `--data-binary @<(printf %b ${toWord(body, secrets, false, (text) => quote(text.replaceAll(/[^ -~]+|\\/g, escapeBytes)))})`
    : `--data-raw ${toWord(body, secrets, /urlencoded/i.test(type ?? ""))}`;
  return type === undefined ? ["-H content-type:", data] : [data];
}

function formatUrl({ path, instance }: Target, secrets: Secrets): string {
  const origin = instance ? '"${SERVICE2:-$SERVICE}"' : '"$SERVICE"';
  const word = toWord(path, secrets, false, (text) => quote(text.replaceAll(/[^!-~]+/g, percentEncode)));
  // A URL from a response may name another host, but every request goes to the service.
  if (path.search(responseReference) !== 0) return origin + word;
  return `${origin}/"$(printf %s ${word} | sed -E 's,^([a-z]+://[^/]*)?/?,,')"`;
}

function formatArguments(request: Target, secrets: Secrets, hasJar: boolean): string {
  const { method, path, body, headers, omittedHeaders = [], skipsCookieJar } = request;
  const isImplied = method === (body === "" ? "GET" : "POST");
  return [
    ...(isImplied ? [] : [method === "HEAD" ? "-I" : `-X ${quote(method)}`]),
    ...(path.includes("/.") ? ["--path-as-is"] : []),
    `-g ${formatUrl(request, secrets)}`,
    ...(hasJar && !skipsCookieJar && !headers.some(([name]) => name === "cookie") ? ["-b jar"] : []),
    ...omittedHeaders.map((name) => `-H ${quote(`${name}:`)}`),
    ...headers
      .filter(([name]) => !/^(content-length|accept-encoding)$/.test(name))
      .map((header) => formatHeader(header, secrets)),
    ...formatBody(request, secrets),
  ].join(" ");
}

/** Returns the script's lines. There are none if a request uses a WebSocket or is too large to print. */
export function formatCommands(
  { before, pair, after, headStartSeconds, retries }: Sequence,
  secrets: Secrets,
): string[] {
  const all = [...before, ...pair, ...after];
  if (all.some(({ method, body }) => method === "WEBSOCKET" || body.length > maxBodyChars)) return [];
  const hasJar = before.length > 0;
  const [used, followed] = [listReferences(all), listPageReferences(all)];
  const prepare = (request: Target): string => {
    const { name = "", skipsCookieJar } = request;
    const jar = skipsCookieJar ? "unused-jar" : "jar";
    const output = used.includes(name) ? `-D ${toFile(name, "head")} -o ${toFile(name, "body")}` : "-o /dev/null";
    const command = `curl -sS ${formatArguments(request, secrets, true)} -c ${jar} ${output}`;
    return followed.includes(name) ? `${command} -L; cp ${jar} ${toFile(name, "jar")}` : command;
  };
  const show = (request: Target): string => `${formatArguments(request, secrets, hasJar)} -w ' %{http_code}\\n'`;
  const [first, second] = pair.map(show);
  const overlap =
    headStartSeconds > 0
      ? [
          `curl -sS ${first} &`,
          `sleep ${headStartSeconds}`,
          `${retries ? `curl -fsS ${second} || ` : ""}curl -sS ${second}`,
          "wait",
        ]
      : ["curl --no-progress-meter --parallel --parallel-immediate \\", `  ${first} --next \\`, `  ${second}`];
  const lines = [...before.map(prepare), ...overlap, ...after.map((request) => `curl -sS ${show(request)}`)];
  const variables = new Set(['"${SERVICE:?}"', ...(lines.join("\n").match(/"\$\{\w+:\?\}"/g) ?? [])]);
  const workDir = `replay_dir=$(mktemp -d) && cd "$replay_dir" || exit; trap 'rm -r "$replay_dir"' EXIT`;
  return [
    `( : ${[...variables].join(" ")}`,
    ...[...(hasJar ? [workDir] : []), ...lines].map((line) => `  ${line}`),
    ")",
  ];
}
