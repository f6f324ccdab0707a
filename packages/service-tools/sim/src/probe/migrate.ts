// The probe's migration command runs in a mirror of the project, where it never sees a real address.
import {
  accessSync,
  constants,
  copyFileSync,
  mkdirSync,
  readdirSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { Supervisor } from "@fieldbook/processes";
import { runGuardedMigration } from "../databases/run-migration.ts";
import { blockAddresses, isEnvFile, redirectDatabases } from "./environment.ts";
import type { Plan, Variables } from "@fieldbook/probe";

const commonNames = [
  ..."DATABASE_URL PGHOST PGPORT PGUSER PGPASSWORD PGDATABASE".split(" "),
  ..."DB_HOST DB_PORT DB_USER DB_USERNAME DB_PASSWORD DB_NAME DB_DATABASE".split(" "),
];

const maxDepth = 4;
/** Leaves out database dumps. */
const canCopy = (path: string): boolean => isReadable(path) && statSync(path).size < 10_000_000;

/** A Docker volume in the project often belongs to another user. */
function isReadable(path: string): boolean {
  try {
    accessSync(path, constants.R_OK);
    return true;
  } catch {
    return false;
  }
}

/**
 * Recreates directories and copies shell scripts, so that a path such as `scripts/../.env` stays inside.
 * SQL files are copied too, because `find -type f` and some migration tools skip links.
 */
function linkProject(from: string, to: string, envFile: string, depth = 0): void {
  for (const entry of readdirSync(from, { withFileTypes: true })) {
    const [source, target] = [join(from, entry.name), join(to, entry.name)];
    if (entry.isDirectory() && depth < maxDepth && !/^(node_modules|\.git)$/.test(entry.name) && isReadable(source)) {
      mkdirSync(target);
      linkProject(source, target, envFile, depth + 1);
    } else if (entry.isFile() && /\.(sh|sql)$/.test(entry.name) && canCopy(source)) copyFileSync(source, target);
    else symlinkSync(isEnvFile(entry.name) && !/\.[cm]?[jt]s$/.test(entry.name) ? envFile : source, target);
  }
}

/** Runs the command in a directory of links to the project's files, in which each `.env` file is replaced. */
export async function runMigration(
  command: string,
  url: string,
  plan: Pick<Plan, "cwd" | "env" | "localEnv">,
): Promise<void> {
  // psql would take the address from the service file that PGSERVICE selects.
  const { PGSERVICE: _service, ...given }: Variables = { ...plan.localEnv, ...plan.env };
  const common = redirectDatabases(Object.fromEntries(commonNames.map((name) => [name, ""])), url);
  const redirected = Object.entries(redirectDatabases(given, url)).map(([name, value]): [string, string] => [
    name,
    value.replace(/^(redis:\/\/)?redis\b/, "$1blocked.invalid"),
  ]);
  const env = { ...blockAddresses(given), ...common, ...Object.fromEntries(redirected) };
  const supervisor = new Supervisor("probe");
  try {
    const [cwd, envFile] = [supervisor.makeDir("project"), join(supervisor.dir, "env")];
    // The rest are already in the environment, and no quoting suits both shells and dotenv.
    const lines = Object.entries(env).filter(([name, value]) => /^\w+$/.test(name) && !/['\n]/.test(value));
    writeFileSync(envFile, lines.map(([name, value]) => `${name}='${value}'\n`).join(""));
    linkProject(plan.cwd, cwd, envFile);
    const PATH = [join(plan.cwd, "node_modules", ".bin"), dirname(process.execPath), process.env["PATH"]].join(
      delimiter,
    );
    const advice =
      "It may only connect to the private database, which is in DATABASE_URL, DB_HOST, and the PG* variables. " +
      "Make it read those, or use --schema.";
    await runGuardedMigration(supervisor, {
      command,
      url: new URL(url),
      cwd,
      env: { ...env, PATH },
      envFile,
      needsNamespaces: false,
      advice,
    });
  } finally {
    await supervisor.close();
  }
}
