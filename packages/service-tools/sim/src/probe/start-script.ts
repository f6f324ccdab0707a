// Follows a project's start script to the file that it runs.
import { existsSync, readFileSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { UserError } from "@fieldbook/kernel";
import { splitCommands } from "@fieldbook/probe";
import type { Plan, Variables } from "@fieldbook/probe";
import { runAdvice } from "./run-advice.ts";

export interface Manifest {
  readonly main?: string;
  readonly nodemonConfig?: { readonly exec?: string; readonly script?: string };
  readonly scripts?: Variables;
  readonly dependencies?: Variables;
}

export type Start = Pick<Plan, "serviceDir" | "entry" | "args" | "env" | "preloads">;

export const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();

function readJson(path: string): object {
  try {
    return isFile(path) ? { ...(JSON.parse(readFileSync(path, "utf8")) as object) } : {};
  } catch (error) {
    throw new UserError(`Can't read ${path}: ${(error as Error).message}. Fix its JSON.`);
  }
}

export const readManifest = (dir: string): Manifest => readJson(join(dir, "package.json"));

const maxDepth = 10;
const runners = /^(node|nodemon|node-dev|tsx|ts-node(-dev|-esm)?|tsnd|babel-node|pm2(-runtime)?|forever)$/;
const wrappers = /^(exec|env|export|cross-env|npx|dotenvx?|env-cmd|dumb-init)$/;
/** These start other programs, so their own code isn't the service. */
const launchers = /^(concurrently|npm-run-all|run-[sp]|turbo|nx|lerna|tsc(-watch)?|vite|webpack|gulp|grunt)$/;
/** The simulator compiles TypeScript itself. */
const compilers = /^(ts-node|tsx|@swc|esbuild-register|sucrase|source-map-support)\b/;
const takesValue =
  /^(-[rwiexdPC]|--(require|import|(experimental-)?loader|env-file(-if-exists)?|conditions|max[-_]old[-_]space[-_]size|title|name|ignore|ext|exec|delay|config|signal|project|tsconfig|presets|extensions))$/;

function startFile(dir: string, path: string, args: readonly string[]): Start | undefined {
  const main = join(path, readManifest(resolve(dir, path)).main ?? "index");
  const candidates = [path, main].flatMap((base) => ["", ".js", ".ts"].map((end) => base + end));
  const entry = candidates.find((file) => isFile(resolve(dir, file)) && !/\.(json|ya?ml|config\.c?js)$/.test(file));
  return entry === undefined ? undefined : { serviceDir: dir, entry, args, env: {}, preloads: [] };
}

function followRunner(dir: string, runner: string, words: readonly string[], depth: number): Start | undefined {
  // Node's --watch is a flag, but nodemon's takes a directory.
  const isValue = (option = ""): boolean => takesValue.test(option) || (option === "--watch" && runner === "nodemon");
  const isVerb = (word: string): boolean =>
    word === (runner === "tsx" ? "watch" : /^(pm2|forever)/.test(runner) && "start");
  const index = words.findIndex((word, at) => !word.startsWith("-") && !isVerb(word) && !isValue(words[at - 1]));
  const options = words
    .slice(0, index < 0 ? undefined : index)
    .flatMap((word) => (/^--.+=/.test(word) ? word.split("=") : word));
  const valuesOf = (option: RegExp): string[] => options.filter((_word, at) => option.test(options[at - 1] ?? ""));
  let path = words[index];
  if (path === undefined && runner === "nodemon") {
    const file = resolve(dir, valuesOf(/^--config$/)[0] ?? "nodemon.json");
    const config = { ...readManifest(dir).nodemonConfig, ...readJson(file) };
    const command = valuesOf(/^(-x|--exec)$/)[0] ?? config.exec;
    if (command !== undefined) return followText(dir, command, [], depth + 1);
    path = config.script ?? ".";
  }
  const start = path === undefined ? undefined : startFile(dir, path, index < 0 ? [] : words.slice(index + 1));
  return start && { ...start, preloads: valuesOf(/^(-r|--require|--import)$/).filter((name) => !compilers.test(name)) };
}

function findBin(dir: string, name: string): string | undefined {
  const path = join(dir, "node_modules", ".bin", name);
  return isFile(path) ? path : dirname(dir) === dir ? undefined : findBin(dirname(dir), name);
}

/** Follows a package's command, such as `next start`, or an executable file in the project. */
function followProgram(dir: string, name: string, args: readonly string[], depth: number): Start | undefined {
  const path = name.includes("/") ? resolve(dir, name) : findBin(dir, name);
  if (path === undefined || !isFile(path)) return undefined;
  const text = readFileSync(path, "utf8");
  if (/^#!.*\b(node|tsx)\b/.test(text)) return startFile(dir, relative(realpathSync(dir), realpathSync(path)), args);
  // pnpm writes shell scripts instead of links.
  const target = /exec node +"\$basedir\/([^"]+)"/.exec(text)?.[1];
  if (target !== undefined) return startFile(dir, relative(dir, join(dirname(path), target)), args);
  return followText(dir, text.replaceAll(/^\s*#.*|"?\$@"?/gm, ""), args, depth + 1);
}

function followCommand(dir: string, [first = "", ...rest]: readonly string[], depth: number): Start | undefined {
  const name = basename(first);
  if (/^\w+=/.test(first)) return followCommand(dir, rest, depth);
  if (wrappers.test(name)) {
    const isCommand = (word: string, at: number): boolean =>
      !/^(-|run$)/.test(word) && !/^-[efc]$/.test(rest[at - 1] ?? "");
    return followCommand(dir, rest.slice(Math.max(0, rest.findIndex(isCommand))), depth);
  }
  if (runners.test(name)) return followRunner(dir, name, rest, depth);
  if (/^(ba)?sh$/.test(name))
    return rest[0] === "-c"
      ? followText(dir, rest[1] ?? "", [], depth + 1)
      : followProgram(dir, `./${rest[0]}`, rest.slice(1), depth);
  if (/^(p?npm|yarn)$/.test(name)) {
    const split = rest.flatMap((word) => (/^--(prefix|cwd|dir|workspace)=/.test(word) ? word.split("=") : word));
    const at = split.findIndex((word) => /^(--(prefix|cwd|dir|workspace)|-[Cw])$/.test(word));
    const target = at < 0 ? dir : resolve(dir, split.splice(at, 2)[1] ?? "");
    const [script = "", ...args] = split.filter((word) => !/^(run|run-script|exec|-s|--silent|--)$/.test(word));
    return followText(target, readManifest(target).scripts?.[script] ?? script, args, depth + 1);
  }
  if (name === "nest")
    return startFile(dir, "dist/main", []) ?? startFile(dir, "dist/src/main", []) ?? startFile(dir, "src/main", []);
  return launchers.test(name) ? undefined : followProgram(dir, first, rest, depth);
}

/** Follows the last command. The earlier ones, such as a build, only count if they set the directory or a variable. */
function followText(from: string, text: string, args: readonly string[], depth: number): Start | undefined {
  const commands = splitCommands(text.replaceAll(/\$\{\w+:-([^}]*)\}/g, "$1")) ?? [];
  const last = commands.pop();
  if (last === undefined || depth > maxDepth) return undefined;
  const end = last.findIndex((word) => /^(\||\d?>)/.test(word));
  const dir = resolve(from, ...commands.flatMap(([first, path = ""]) => (first === "cd" ? path : [])));
  const start = followCommand(dir, [...last.slice(0, end < 0 ? undefined : end), ...args], depth);
  const env = [...commands.filter(([first]) => first === "export").flat(), ...last].flatMap((word) => {
    const [, name, value = ""] = /^(\w+)=([^$]*)$/.exec(word) ?? [];
    return name === undefined ? [] : [[name, value] as const];
  });
  return start && { ...start, env: { ...Object.fromEntries(env), ...start.env } };
}

/** Returns how to start the service, and where that came from unless the user named the entry file. */
export function findStart(cwd: string, entry: string | undefined, args: readonly string[]): [Start, string?] {
  if (entry !== undefined) {
    if (isFile(resolve(cwd, entry))) return [{ serviceDir: cwd, entry, args, env: {}, preloads: [] }];
    throw new UserError(`Can't find the entry file ${entry}. Check the path, or build the project first.`);
  }
  const { scripts = {} } = readManifest(cwd);
  for (const name of ["start", "start:prod", "start:production", "start:server", "serve", "server"]) {
    // npm has the same default.
    const start = followText(cwd, scripts[name] ?? (name === "start" ? "node server.js" : ""), [], 0);
    if (start !== undefined) return [{ ...start, args: [...start.args, ...args] }, `the ${name} script`];
  }
  const script = scripts["start"];
  const problem = script === undefined ? "There's no start script here" : `Can't find the file that "${script}" runs`;
  throw new UserError(
    `${problem}. Build the project, or name the entry file: fieldbook probe server.js requests.http\n${runAdvice}`,
  );
}
