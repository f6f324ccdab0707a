/** Reads the options on an incident's `sh fault` block, such as `on=ours hosts=redis,worker`. */
import { toPrintable, toSingleLine } from "@fieldbook/kernel/printable";
import { ContentError } from "../content-error.ts";
import type { Difficulty } from "./runbook-steps.ts";

/** A fault block's options, and the location of its opening fence. */
export interface FaultFence {
  readonly path: string;
  readonly line: number;
  readonly options: ReadonlyMap<string, string | undefined>;
}

/** The options that describe a team's own system. */
export interface OwnOptions {
  /** The hosts besides app, which every sandbox has. */
  readonly hosts: readonly string[];
  /** Debian packages, sorted. The names are safe to pass to a shell or to apt. */
  readonly packages: readonly string[];
  /** The seconds that an acknowledged ID may take to be stored. */
  readonly within: number;
  /** The name of the directory next to the file that the sandbox gets at /srv/files. */
  readonly filesDir?: string | undefined;
  /** Whether a game leaves the healthy system's own grade to a second copy, which takes it during play. */
  readonly startsQuickly: boolean;
}

/** These describe one fault, so each variation has its own. */
export const variationOptionNames = ["variation", "may-change", "data-loss"];
export const commonOptionNames = ["on", "name", "lesson", "difficulty", ...variationOptionNames];
export const ownOptionNames = ["hosts", "packages", "files", "within", "start"];

const difficulties: readonly Difficulty[] = ["easy", "medium", "hard"];

const maxNameLength = 40;
const maxHosts = 8;
const defaultWithin = 5;
const maxWithin = 60;

/** The sandbox has its own entries with these names, next to those of the hosts. */
const reservedHosts = new Set(["localhost", "error", "ram-kb", "resize", "separate"]);

const reject = ({ path, line }: FaultFence, problem: string, hint: string): ContentError =>
  new ContentError({ path, line }, toPrintable(problem), hint);

function readList(fence: FaultFence, option: string, example: string): readonly string[] {
  const names = (fence.options.get(option) ?? "").split(/[\s,]+/u).filter((name) => name !== "");
  if (names.length > 0 || !fence.options.has(option)) return [...new Set(names)];
  const hint = `It takes a list without spaces, as in "sh fault ${option}=${example}".`;
  throw reject(fence, `${option} has no names.`, hint);
}

export const readMayChange = (fence: FaultFence): readonly string[] =>
  readList(fence, "may-change", "orders.id,work_mem").map(toPrintable);

export function readOn(fence: FaultFence): "checkout" | "ours" | undefined {
  if (!fence.options.has("on")) return undefined;
  const value = fence.options.get("on") ?? "";
  const target = value.toLowerCase();
  if (target === "checkout" || target === "ours") return target;
  const problem = value === "" ? '"on" has no value.' : `A fault can't run on "${value}".`;
  throw reject(fence, problem, "Write on=ours or on=checkout, or remove it to break the plain shop.");
}

export function readName(fence: FaultFence): string | undefined {
  if (!fence.options.has("name")) return undefined;
  const name = toSingleLine(fence.options.get("name") ?? "");
  // A quote is left over from name="" or from an opening quote that isn't closed.
  if (name !== "" && !name.startsWith('"') && name.length <= maxNameLength) return name;
  const problem = `name takes 1 to ${maxNameLength} characters.`;
  throw reject(fence, problem, 'Write it as it would start a sentence, as in name="The build queue".');
}

/** The name is a key in saved progress and in links, and is safe in a shell without quotes. */
export function readVariationName(fence: FaultFence): string | undefined {
  if (!fence.options.has("variation")) return undefined;
  const name = fence.options.get("variation") ?? "";
  if (/^[a-z][a-z\d-]{0,39}$/u.test(name)) return name;
  const hint = "Use up to 40 lowercase letters, digits, and hyphens, starting with a letter, as in variation=cut-off.";
  throw reject(fence, name === "" ? '"variation" has no value.' : `"${name}" isn't a valid variation name.`, hint);
}

export function readLesson(fence: FaultFence): string | undefined {
  if (!fence.options.has("lesson")) return undefined;
  const lesson = fence.options.get("lesson") ?? "";
  if (/^\w[\w/-]*(?:#[\w-]+)?$/u.test(lesson)) return lesson;
  const hint = "Write the ID that `fieldbook docs` takes, as in lesson=physics/replication#split-brain.";
  throw reject(fence, lesson === "" ? '"lesson" has no value.' : `"${lesson}" isn't the ID of a page.`, hint);
}

export function readDifficulty(fence: FaultFence): Difficulty | undefined {
  if (!fence.options.has("difficulty")) return undefined;
  const value = fence.options.get("difficulty") ?? "";
  const difficulty = difficulties.find((name) => name === value.toLowerCase());
  if (difficulty !== undefined) return difficulty;
  const problem = value === "" ? '"difficulty" has no value.' : `difficulty can't be "${value}".`;
  throw reject(fence, problem, "Write easy, medium, or hard.");
}

function readStart(fence: FaultFence): boolean {
  if (!fence.options.has("start")) return false;
  const value = fence.options.get("start") ?? "";
  if (value.toLowerCase() === "quick") return true;
  const problem = value === "" ? '"start" has no value.' : `start can't be "${value}".`;
  throw reject(fence, problem, "Write start=quick, or remove it.");
}

function readHosts(fence: FaultFence): readonly string[] {
  const hosts = readList(fence, "hosts", "broker,worker").filter((host) => host !== "app");
  for (const host of hosts) {
    if (reservedHosts.has(host)) throw reject(fence, `The host name "${host}" is reserved.`, "Choose another.");
    if (/^[a-z](?:[a-z\d-]{0,30}[a-z\d])?$/u.test(host)) continue;
    const hint = "Use up to 32 lowercase letters, digits, and hyphens, starting with a letter, as in hosts=db1,worker.";
    throw reject(fence, `"${host}" isn't a valid host name.`, hint);
  }
  if (hosts.length <= maxHosts) return hosts;
  const problem = `There are ${hosts.length} hosts, and the limit is ${maxHosts}.`;
  throw reject(fence, problem, "Run several services on one host.");
}

/** Follows Debian's policy, except that apt reads a final hyphen as a request to remove the package. */
const isPackageName = (name: string): boolean => /^[a-z\d][a-z\d+.-]*[a-z\d+]$/u.test(name);

function readPackages(fence: FaultFence): readonly string[] {
  const packages = readList(fence, "packages", "redis-server,python3-redis");
  const invalid = packages.find((name) => !isPackageName(name));
  if (invalid === undefined) return packages.toSorted();
  const hint = "Use Debian's names, without versions, as in packages=redis-server,python3-redis.";
  throw reject(fence, `"${invalid}" isn't a valid package name.`, hint);
}

function readWithin(fence: FaultFence): number {
  if (!fence.options.has("within")) return defaultWithin;
  const value = fence.options.get("within") ?? "";
  if (/^\d+$/u.test(value) && Number(value) >= 1 && Number(value) <= maxWithin) return Number(value);
  throw reject(
    fence,
    `within takes 1 to ${maxWithin} seconds, not "${value}".`,
    "Write a whole number, as in within=10.",
  );
}

/** @throws ContentError */
export function readDataLoss(fence: FaultFence, on: string | undefined): boolean {
  if (!fence.options.has("data-loss")) return false;
  if (on === "checkout") {
    throw reject(fence, "data-loss= doesn't work with on=checkout.", "Its fault can't lose orders, so remove it.");
  }
  const value = fence.options.get("data-loss") ?? "";
  if (value.toLowerCase() === "permanent") return true;
  const hint = "Write data-loss=permanent if no fix can restore what the fault deletes. Otherwise, remove it.";
  throw reject(fence, value === "" ? '"data-loss" has no value.' : `data-loss can't be "${value}".`, hint);
}

/** Returns the directory that a value of `files=` names, or `undefined` if it isn't one next to the file. */
function parseFilesDir(value: string): string | undefined {
  const name = /^(?:\.\/)?([^./\\][^/\\]*)\/?$/u.exec(value)?.[1];
  return name !== undefined && name === toPrintable(name) ? name : undefined;
}

function readFilesDir(fence: FaultFence): string | undefined {
  if (!fence.options.has("files")) return undefined;
  const value = fence.options.get("files") ?? "";
  const name = parseFilesDir(value);
  if (name !== undefined) return name;
  const hint = "Name a directory that's next to this file and isn't hidden, as in files=build-queue.";
  throw reject(fence, value === "" ? '"files" has no value.' : `files can't be "${value}".`, hint);
}

/** @throws ContentError */
export const readOwnOptions = (fence: FaultFence): OwnOptions => ({
  hosts: readHosts(fence),
  packages: readPackages(fence),
  within: readWithin(fence),
  filesDir: readFilesDir(fence),
  startsQuickly: readStart(fence),
});
