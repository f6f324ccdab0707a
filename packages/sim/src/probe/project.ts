// Works out how to start a service from its project's files.
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import * as util from "node:util";
import { UserError } from "@fieldbook/kernel";
import { isEnvFile, redirectDatabases, simulatedPostgres } from "./environment.ts";
import { splitCommands } from "./shell-words.ts";
import type { Plan, Variables } from "./types.ts";

interface Manifest {
  readonly main?: string;
  readonly nodemonConfig?: unknown;
  readonly scripts?: Variables;
  readonly dependencies?: Variables;
}

export interface ProjectFlags {
  readonly cwd: string;
  readonly entry?: string | undefined;
  readonly args: readonly string[];
  /** The text of the `--env` file. */
  readonly envText?: string | undefined;
  readonly schema?: string | undefined;
  readonly migrate?: string | undefined;
  readonly postgres?: boolean | undefined;
}

type Start = Pick<Plan, "entry" | "args" | "env">;
type Project = Start & Pick<Plan, "cwd" | "localEnv" | "postgres" | "schema" | "migrate" | "schemaHint">;

const exampleFiles = [".env.example", ".env.sample", ".env.template", ".env.dist", ".example.env", "env.example"];
const isFile = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isFile() === true;
const parseEnv = (text: string): Variables => util.parseEnv(text) as Variables;

function readManifest(cwd: string): Manifest {
  const path = join(cwd, "package.json");
  try {
    return isFile(path) ? { ...(JSON.parse(readFileSync(path, "utf8")) as Manifest) } : {};
  } catch (error) {
    throw new UserError(`Can't read ${path}: ${(error as Error).message}. Fix its JSON.`);
  }
}

const findEntry = (cwd: string, path: string): string | undefined =>
  ["", ".js", ".ts", "/index.js", "/index.ts"].map((end) => path + end).find((file) => isFile(resolve(cwd, file)));

const runners = /^(node|nodemon|tsx|ts-node(-dev)?|babel-node|npm|yarn|pnpm)$/;
const takesValue =
  /^(-[rwiexdPC]|--(require|import|(experimental-)?loader|env-file(-if-exists)?|conditions|max[-_]old[-_]space[-_]size|title|ignore|ext|exec|delay|config|signal|project|tsconfig|presets|extensions))$/;

function hasNodemonCommand(cwd: string, { nodemonConfig }: Manifest, args: readonly string[]): boolean {
  const file = join(cwd, "nodemon.json");
  const config = isFile(file) ? readFileSync(file, "utf8") : JSON.stringify(nodemonConfig ?? {});
  return /"(exec|script)"/.test(config) || args.some((word) => /^(-x$|--exec|--config)/.test(word));
}

/** Follows a script to the file that its last command runs. */
function readScript(cwd: string, manifest: Manifest, name: string, depth = 0): Start | undefined {
  const commands = splitCommands(manifest.scripts?.[name] ?? "") ?? [];
  const words = commands.at(-1) ?? [];
  const runner = words.findIndex((word) => runners.test(word));
  // After a cd, the same path could name another file.
  if (runner < 0 || depth > 5 || commands.some(([first]) => first === "cd")) return undefined;
  const env = parseEnv(
    words
      .slice(0, runner)
      .filter((word) => word.includes("="))
      .join("\n"),
  );
  const rest = words.slice(runner + 1);
  if (/npm|yarn/.test(words[runner]!)) {
    const inner = readScript(cwd, manifest, rest.find((word) => word !== "run") ?? "", depth + 1);
    return inner && { ...inner, env: { ...env, ...inner.env } };
  }
  // Node's --watch is a flag, but nodemon's takes a directory.
  const isValue = (option = ""): boolean =>
    takesValue.test(option) || (option === "--watch" && words[runner] === "nodemon");
  const index = rest.findIndex((word, at) => !word.startsWith("-") && word !== "watch" && !isValue(rest[at - 1]));
  // Without a file, nodemon runs the package's main file, unless its config names a command.
  const isBare = index < 0 && words[runner] === "nodemon" && !hasNodemonCommand(cwd, manifest, rest);
  const path = isBare ? "." : rest[index];
  const entry = path && findEntry(cwd, path === "." ? (manifest.main ?? "index") : path);
  return entry ? { entry, env, args: isBare ? [] : rest.slice(index + 1) } : undefined;
}

function findStart({ cwd, entry, args }: ProjectFlags, manifest: Manifest): Start {
  if (entry !== undefined) {
    if (isFile(resolve(cwd, entry))) return { entry, args, env: {} };
    throw new UserError(`Can't find the entry file ${entry}. Check the path, or build the project first.`);
  }
  const start = readScript(cwd, manifest, "start");
  if (start !== undefined) return { ...start, args: [...start.args, ...args] };
  const script = manifest.scripts?.["start"];
  const problem = script === undefined ? "There's no start script here" : `Can't find the file that "${script}" runs`;
  throw new UserError(`${problem}. Build the project, or name the entry file: fieldbook probe server.js requests.http`);
}

/** Returns the project's settings, and a line for each one that was inferred. */
export function inferProject(flags: ProjectFlags): { project: Project; inferred: string[] } {
  const { cwd, migrate } = flags;
  const manifest = readManifest(cwd);
  const start = findStart(flags, manifest);
  const read = (name: string): Variables => parseEnv(readFileSync(join(cwd, name), "utf8"));
  const example = exampleFiles.find((name) => isFile(join(cwd, name)));
  const localFiles = readdirSync(cwd).filter((name) => isEnvFile(name) && isFile(join(cwd, name)));
  const localEnv = Object.fromEntries(localFiles.flatMap((name) => Object.entries(read(name))));
  const exampleEnv = Object.entries(example === undefined ? {} : read(example));
  const isSecret = ([name, value]: [string, string]): boolean =>
    value === "" && /(^|_)(JWT|SESSION|COOKIE|APP|TOKEN)_(SECRET|KEY)$|^SECRET(_KEY)?$/.test(name);
  const secrets = exampleEnv.filter(isSecret).map(([name]) => name);
  const prisma = "prisma/migrations";
  const usesPrisma = flags.schema === undefined && migrate === undefined && existsSync(join(cwd, prisma));
  const schema = usesPrisma ? prisma : flags.schema;
  const postgres = flags.postgres === true || schema !== undefined || migrate !== undefined;
  const hasDriver = Object.keys(manifest.dependencies ?? {}).some((name) => /^(pg|pg-promise|postgres)$/.test(name));
  const given: Variables = {
    PORT: "3000",
    ...((postgres || hasDriver) && { DATABASE_URL: "" }),
    ...Object.fromEntries(
      exampleEnv.filter(
        ([name, value]) =>
          value !== "" ||
          (/^(?!.*REDIS).*(HOST|PORT|URL)$/.test(name) &&
            name in redirectDatabases({ [name]: value }, simulatedPostgres)),
      ),
    ),
    ...Object.fromEntries(secrets.map((name) => [name, "0123456789abcdef".repeat(4)])),
    ...start.env,
    ...parseEnv(flags.envText ?? ""),
  };
  const usedLocalEnv = Object.fromEntries(Object.entries(localEnv).filter(([, value]) => value !== ""));
  const redirected = {
    ...redirectDatabases(usedLocalEnv, simulatedPostgres),
    ...redirectDatabases(given, simulatedPostgres),
  };
  const names = Object.keys(redirected);
  const script = Object.keys(manifest.scripts ?? {}).find((name) =>
    /migrat(?!.*(make|create|gen|down|undo|roll))/.test(name),
  );
  const schemaHint = `If its tables are missing, add --migrate "npm run ${script ?? "migrate"}" or --schema FILE.`;
  const inferred = [
    flags.entry === undefined && `Entry file: ${[start.entry, ...start.args].join(" ")}, from the start script`,
    example !== undefined && `Environment: ${example}`,
    secrets.length > 0 && `Placeholder secrets: ${secrets.join(", ")}`,
    usesPrisma && `Schema: ${prisma}`,
    names.length > 0 && `Pointed at private servers: ${names.join(", ")}`,
  ].filter((line) => line !== false);
  const env = { ...given, ...redirected };
  return { project: { ...start, cwd, env, localEnv, postgres, schema, migrate, schemaHint }, inferred };
}
