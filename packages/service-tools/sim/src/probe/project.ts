// Works out a service's settings from its project's files.
import { decodeForScanning, decodeText } from "@fieldbook/input/decode-text";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { isEnvFile, redirectDatabases, simulatedPostgres } from "./environment.ts";
import { findStart, isFile, readManifest } from "./start-script.ts";
import type { Manifest, Start } from "./start-script.ts";
import { createExpander, parseDotenv } from "@fieldbook/probe";
import type { Plan, Variables } from "@fieldbook/probe";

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

type Project = Start & Pick<Plan, "cwd" | "localEnv" | "postgres" | "schema" | "migrate" | "schemaHint">;

const exampleFiles = ["example", "sample", "template", "dist", "defaults", "default"].flatMap((word) =>
  [".env.*", ".*.env", "env.*", "*.env", ".env-*", ".env_*", "env-*", ".env.local.*"].map((form) =>
    form.replace("*", word),
  ),
);
/** A secret that the service makes up for itself. One for an outside service would turn on that integration. */
const ownSecret =
  /(^|_)(JWT|SESSION|COOKIE|TOKEN|REFRESH|ENCRYPTION|CSRF)_(SECRET|KEY|SECRET_KEY)$|^(APP|(NEXT|BETTER_)?AUTH)_(SECRET|KEY)$|^SECRET(_KEY(_BASE)?)?$/;
const drivers = /^(pg|pg-promise|postgres|slonik|@prisma\/adapter-pg)$/;
/** A file such as `.env.gpg` only has the name of a settings file, so this accepts any bytes. */
const scanEnv = (path: string): Variables => parseDotenv(decodeForScanning(readFileSync(path)));
const filterEnv = (env: Variables, keep: (name: string, value: string) => boolean): Variables =>
  Object.fromEntries(Object.entries(env).filter((entry) => keep(...entry)));

function suggestMigration({ scripts = {} }: Manifest): string {
  const isMigration = (text: string): boolean =>
    /migrat/.test(text) && !/make|create|gen|down|undo|roll|revert|reset|new|test|status/.test(text);
  const name = Object.keys(scripts).find(isMigration);
  const inStart = `${scripts["prestart"]}&&${scripts["start"]}`.split("&&").find(isMigration)?.trim();
  return `If its tables are missing, add --migrate "${inStart ?? `npm run ${name ?? "migrate"}`}" or --schema FILE.`;
}

/** Returns the project's settings, and a line for each one that was inferred. */
export function inferProject(flags: ProjectFlags): { project: Project; inferred: string[] } {
  const { cwd, migrate } = flags;
  const [start, source] = findStart(cwd, flags.entry, flags.args);
  const dirs = [...new Set([start.serviceDir, cwd])];
  const example = dirs.flatMap((dir) => exampleFiles.map((name) => join(dir, name))).find(isFile);
  const localFiles = dirs.flatMap((dir) =>
    readdirSync(dir).flatMap((name) => (isEnvFile(name) ? join(dir, name) : [])),
  );
  const localEnv = Object.fromEntries(localFiles.filter(isFile).flatMap((path) => Object.entries(scanEnv(path))));
  const exampleEnv = example === undefined ? {} : parseDotenv(decodeText(readFileSync(example), example));
  const userEnv = parseDotenv(flags.envText ?? "");
  const secrets = Object.keys(exampleEnv).filter(
    (name) => exampleEnv[name] === "" && ownSecret.test(name) && !(name in userEnv),
  );
  const prisma = relative(cwd, join(start.serviceDir, "prisma/migrations"));
  const usesPrisma = flags.schema === undefined && migrate === undefined && existsSync(join(cwd, prisma));
  const schema = usesPrisma ? prisma : flags.schema;
  const postgres = flags.postgres === true || schema !== undefined || migrate !== undefined;
  const hasDriver = Object.keys(readManifest(start.serviceDir).dependencies ?? {}).some((name) => drivers.test(name));
  // An empty Redis setting often means that the service does without it.
  const isPostgresSetting = (name: string): boolean =>
    !/REDIS/i.test(name) && name in redirectDatabases({ [name]: "" }, simulatedPostgres);
  const written: Variables = {
    PORT: "3000",
    ...((postgres || hasDriver) && { DATABASE_URL: "" }),
    ...filterEnv(exampleEnv, (name, value) => value !== "" || isPostgresSetting(name)),
    ...Object.fromEntries(secrets.map((name) => [name, "0123456789abcdef".repeat(4)])),
    ...start.env,
    ...userEnv,
  };
  const expand = createExpander(written);
  const given = Object.fromEntries(Object.entries(written).map(([name, value]) => [name, expand(value, name)]));
  const usedLocalEnv = filterEnv(localEnv, (name, value) => value !== "" && !(name in userEnv));
  // An empty value in --env turns off Redis.
  const enabled = filterEnv(given, (name, value) => value !== "" || isPostgresSetting(name));
  const redirected = {
    ...redirectDatabases(usedLocalEnv, simulatedPostgres),
    ...redirectDatabases(enabled, simulatedPostgres),
  };
  const env = { ...given, ...redirected };
  const args = start.args.map((word) => (flags.args.includes(word) ? word : createExpander(env)(word)));
  const names = Object.keys(redirected);
  const command = [relative(cwd, resolve(start.serviceDir, start.entry)), ...args].join(" ");
  const inferred = [
    source !== undefined && `Entry file: ${command}, from ${source}`,
    start.preloads.length > 0 && `Preloads: ${start.preloads.join(", ")}`,
    example !== undefined && `Environment: ${relative(cwd, example)}`,
    secrets.length > 0 && `Placeholder secrets: ${secrets.join(", ")}`,
    usesPrisma && `Schema: ${prisma}`,
    names.length > 0 && `Pointed at private servers: ${names.join(", ")}`,
  ].filter((line) => line !== false);
  const schemaHint = suggestMigration(readManifest(cwd));
  return { project: { ...start, args, cwd, env, localEnv, postgres, schema, migrate, schemaHint }, inferred };
}
