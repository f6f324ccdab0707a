/** Finds the libraries that the service uses, from its binary's build info or its dependency manifest. */
import { createReadStream, existsSync } from "node:fs";
import { readdir, readFile, realpath } from "node:fs/promises";
import { basename, delimiter, dirname, join, resolve } from "node:path";
import type { Config } from "../config/config.ts";
import type { Language } from "./client-settings.ts";

/** Package names in lowercase, by language. */
export type Packages = Readonly<Partial<Record<Language, ReadonlySet<string>>>>;

/** Evidence is optional, so a file that's missing or unreadable is no evidence. */
async function readIfPossible<Value>(reading: Promise<Value>): Promise<Value | undefined> {
  try {
    return await reading;
  } catch (error) {
    if (error instanceof SyntaxError || "errno" in (error as object)) return undefined;
    throw error;
  }
}

async function readGoModules(binary: string): Promise<string[]> {
  const modules: string[] = [];
  let tail = "";
  for await (const chunk of createReadStream(binary, { encoding: "latin1", highWaterMark: 2 ** 20 })) {
    const text = tail + (chunk as string);
    for (const [, path] of text.matchAll(/\ndep\t([!-~]{1,200})\t/g)) modules.push(path!.replace(/\/v\d+$/, ""));
    tail = text.slice(-256);
  }
  return modules;
}

/** Reads the nearest package.json, as Node does. Development dependencies aren't evidence of what the service calls. */
async function readNodePackages(dir: string): Promise<string[]> {
  const path = join(dir, "package.json");
  if (!existsSync(path)) return dirname(dir) === dir ? [] : readNodePackages(dirname(dir));
  const manifest = JSON.parse(await readFile(path, "utf8")) as { dependencies?: object } | null;
  return Object.keys(manifest?.dependencies ?? {});
}

/** Returns a reader that finds names in a directory's manifests, outside comments. */
const scan = (files: RegExp, names: RegExp) => async (dir: string) => {
  const paths = (await readdir(dir)).filter((name) => files.test(name)).map((name) => join(dir, name));
  const texts = await Promise.all(paths.map((path) => readIfPossible(readFile(path, "utf8"))));
  const code = texts
    .join("\n")
    .replaceAll(/<!--(?:.*?-->|.*)/gs, "")
    .replaceAll(/(^|\s)(#|\/\/).*/gm, "");
  return [...code.matchAll(names)].map(([, name]) => name!);
};

const runtimes: readonly { language: Language; program: RegExp; read: (dir: string) => Promise<string[]> }[] = [
  { language: "node", program: /^(node|npm|npx|pnpm|yarn|tsx)$/, read: readNodePackages },
  {
    language: "python",
    program: /^(python[\d.]*|[a-z]+corn|flask|uwsgi)$/,
    read: scan(/^(requirements\.(txt|in)|pyproject\.toml|Pipfile)$/, /(?:^|["'])([\w.-]+)/gm),
  },
  {
    language: "java",
    program: /^(java|mvnw?|gradlew?)$/,
    read: scan(/^(pom\.xml|build\.gradle(\.kts)?)$/, /(?:<artifactId>|:)([\w.-]+)/g),
  },
  {
    language: "ruby",
    program: /^(ruby[\d.]*|bundle|puma|rails)$/,
    read: scan(/^Gemfile(\.lock)?$/, /^(?: {4}|[ \t]*gem ["'])([\w-]+)/gm),
  },
];

/** Returns the running executables, which see through a wrapper script, or else the start command's program. */
async function findPrograms({ start, dir }: Pick<Config, "start" | "dir">, pids: readonly number[]): Promise<string[]> {
  const running = await Promise.all(pids.map((pid) => readIfPossible(realpath(`/proc/${pid}/exe`))));
  const found = running.filter((path) => path !== undefined);
  if (found.length > 0) return [...new Set(found)];
  const words = typeof start === "string" ? start.split(/\s+/) : start;
  const program = words.find((word) => word !== "exec" && !word.includes("=")) ?? "";
  const dirs = program.includes("/") ? [dir] : (process.env["PATH"] ?? "").split(delimiter);
  return [dirs.map((parent) => resolve(parent, program)).find((path) => existsSync(path)) ?? program];
}

/** A manifest only counts if its runtime is running, because a Go service may have a package.json for its frontend. */
export async function findPackages(config: Pick<Config, "start" | "dir">, pids: readonly number[]): Promise<Packages> {
  const packages: Partial<Record<Language, Set<string>>> = {};
  for (const program of await findPrograms(config, pids)) {
    const runtime = runtimes.find((candidate) => candidate.program.test(basename(program)));
    const names = await readIfPossible(runtime === undefined ? readGoModules(program) : runtime.read(config.dir));
    for (const name of names ?? []) (packages[runtime?.language ?? "go"] ??= new Set()).add(name.toLowerCase());
  }
  return packages;
}
