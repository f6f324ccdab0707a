// Launches throwaway MySQL and MariaDB servers. A server isn't ready yet when its launcher returns.
import { join } from "node:path";
import { freePort } from "@fieldbook/processes";
import type { Sandbox } from "../sandbox.ts";

/** Options for both setup and the server. `--no-defaults` has to come first. */
const buildCommonOptions = ({ directory }: Sandbox): string[] => [
  "--no-defaults",
  `--datadir=${join(directory, "data")}`,
  `--tmpdir=${directory}`,
  // The server won't run as root without this flag.
  ...(process.getuid?.() === 0 ? ["--user=root"] : []),
  "--skip-name-resolve",
  "--innodb-flush-log-at-trx-commit=2",
];

async function start(sandbox: Sandbox, program: string, options: readonly string[]) {
  const target = sandbox.target(await freePort(), "fieldbook");
  const setup = `create database fieldbook;
create user fieldbook@'127.0.0.1' identified by '${sandbox.password}';
grant all on *.* to fieldbook@'127.0.0.1';
`;
  const listen = ["--bind-address=127.0.0.1", `--port=${target.port}`, "--socket=socket"];
  const init = `--init-file=${sandbox.writeFile("setup.sql", setup)}`;
  const server = sandbox.start(program, [
    ...buildCommonOptions(sandbox),
    ...listen,
    init,
    "--skip-log-bin",
    ...options,
  ]);
  return { server, target };
}

export async function launchMysql(sandbox: Sandbox, options: readonly string[] = []) {
  await sandbox.run("mysqld", [...buildCommonOptions(sandbox), "--initialize"]);
  // The X plugin would listen on every interface.
  return start(sandbox, "mysqld", ["--mysqlx=OFF", ...options]);
}

/** Disables the plugin that sends usage statistics. */
const noFeedback = "--loose-feedback=OFF";

export async function launchMariadb(sandbox: Sandbox, options: readonly string[] = []) {
  await sandbox.run("mariadb-install-db", [...buildCommonOptions(sandbox), noFeedback, "--skip-test-db"]);
  return start(sandbox, "mariadbd", [noFeedback, ...options]);
}
