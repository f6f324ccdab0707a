// Waits for a command, and explains its failure.
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { listSockets, readProc } from "@fieldbook/processes";
import type { SupervisedProcess } from "@fieldbook/processes";
import { capitalize } from "@fieldbook/kernel/internal";
import { readBytes } from "../isolation/changed-files.ts";

const maxLogBytes = 64_000;
const maxStartMs = 300_000;
/** How long a silent service may listen only on other ports. */
const maxElsewhereMs = 20_000;
const reachableHosts = new Set(["127.0.0.1", "0.0.0.0", "::"]);
const usePort =
  "Have it listen on 127.0.0.1:$PORT, and put the command in single quotes so that your shell leaves $PORT alone.";

/** The number of TCP sockets in this network namespace, for each IP version. */
const countSockets = (): string =>
  ["sockstat", "sockstat6"]
    .map((name) => readProc(() => /TCP6?: inuse \d+/.exec(readFileSync(`/proc/net/${name}`, "latin1"))?.[0]))
    .join();

/** Listing sockets scans a large kernel table, which would compete with the service's startup. Counting them is cheap. */
async function awaitSocketChange(service: SupervisedProcess, count: string): Promise<void> {
  for (let left = 25; left > 0; left--) {
    await sleep(20);
    if (service.exit !== undefined || countSockets() !== count) return;
  }
}

/** Waits until the command's own process tree listens on the port. Returns the problem, if there is one. */
export async function waitForListener(service: SupervisedProcess, port: number): Promise<string | undefined> {
  const startedAt = performance.now();
  let [seen, changedAt] = ["", startedAt];
  while (service.exit === undefined) {
    const count = countSockets();
    const addresses = (listSockets(service.pids()) ?? []).flatMap(({ state, local }) =>
      state === "listening" ? local : [],
    );
    if (addresses.some((address) => address.port === port && reachableHosts.has(address.host))) return undefined;
    const elsewhere = [...new Set(addresses.map((address) => `${address.host} port ${address.port}`))].join(" and ");
    const now = performance.now();
    if (elsewhere + service.log() !== seen) [seen, changedAt] = [elsewhere + service.log(), now];
    const isLate = now - startedAt > maxStartMs;
    if (elsewhere !== "" && (isLate || now - changedAt > maxElsewhereMs))
      return `is listening on ${elsewhere}, but PORT is ${port}. ${usePort}`;
    if (isLate) return `wasn't listening after ${maxStartMs / 1000} s. ${usePort}`;
    await awaitSocketChange(service, count);
  }
  const { code, description } = await service.exited;
  return `${description} before it listened.${code === 0 ? " Run the server in the foreground, not as a daemon." : ""}`;
}

/** Patterns in a failed command's output. They only choose the advice, never the verdict. */
const advice: readonly (readonly [RegExp, string])[] = [
  [
    /command not found|No module named|Cannot find module/,
    "Install its dependencies and activate their environment first.",
  ],
  [
    /already in use|EADDRINUSE|Connection in use|already running/i,
    "Each instance needs its own ports and PID file. Derive them from $PORT, or add --instances 1.",
  ],
  [/not a valid port|invalid port|port.*(requires|missing) (an )?argument/i, usePort],
  [
    /does not support SSL|SSL is not enabled|SSL is required/i,
    "The private database has no TLS. Turn it off with --env.",
  ],
  [/relation .* does not exist|Table .* doesn't exist/, "Create the tables with --migrate COMMAND or --schema FILE."],
  [
    /\.s\.PGSQL|through socket|\.sock\b/,
    "Your machine's database sockets are hidden. Have it connect to $DATABASE_URL, or $DB_HOST and $DB_PORT.",
  ],
  [
    /(role|database) ".*" does not exist|Access denied for user|Unknown database|password authentication failed/,
    "Have it use $DB_NAME, $DB_USER, and $DB_PASSWORD.",
  ],
  [
    /EXDEV|cross-device link/i,
    "Its private copy of your files can't rename an existing directory. Do that step before you run the probe.",
  ],
  [/Read-only file system/, "It can only write to a private copy of your files. Point that path at $TMPDIR."],
];

const defaultAdvice =
  "It doesn't inherit your shell's variables, and it can't download anything. " +
  "Put its settings in --env FILE, as in MY_DATABASE=$DATABASE_URL.";

function formatTail(log: string): string[] {
  const lines = log.split("\n").filter((line) => line.trim() !== "");
  // Some runtimes print the error before the stack trace, and some after it.
  const withoutFrames =
    lines.length > 30
      ? lines.filter((line) => !/^\s+(at |from |File "|\.\.\. \d|[~^]+$)|:\d+:in |^#\d+ /.test(line))
      : lines;
  return withoutFrames.slice(-30).map((line) => `    ${line.slice(0, 400)}`);
}

/** Quotes the log files among these paths. They're about to be discarded, and may have the only trace of an error. */
export const quoteLogFiles = (paths: readonly string[]): string[] =>
  paths
    .filter((path) => path.endsWith(".log"))
    .flatMap((path) => {
      const bytes = readBytes(path, -maxLogBytes, maxLogBytes);
      // A database's own logs are binary.
      const tail = bytes.includes(0) ? [] : formatTail(bytes.toString());
      return tail.length === 0 ? [] : [`${path} ends with:`, ...tail].join("\n");
    })
    .slice(0, 3);

/** @param refusals The connections that were refused, which are the likeliest cause. */
export function explainFailure(problem: string, log: string, refusals: readonly string[]): string {
  const tail = formatTail(log);
  const fixes = [...refusals.map(capitalize), ...advice.flatMap(([pattern, fix]) => (pattern.test(log) ? fix : []))];
  if (fixes.length === 0 && !problem.includes(usePort)) fixes.push(defaultAdvice);
  return [problem, ...(tail.length > 0 ? ["Its output ends with:", ...tail] : []), ...fixes].join("\n");
}
