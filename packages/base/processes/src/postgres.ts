// Launches throwaway PostgreSQL servers on loopback.
import { freePort } from "./free-port.ts";
import type { SupervisedProcess } from "./supervised-process.ts";
import type { StartOptions } from "./supervisor.ts";

/** Starts one of an installation's programs, in a directory that the unprivileged user owns. */
export type StartPostgresProgram = (
  program: "initdb" | "postgres",
  args: readonly string[],
  options: StartOptions,
) => SupervisedProcess;

const startOptions: StartOptions = {
  // Without a locale, macOS starts a thread to look one up, and the server exits with "postmaster became multithreaded."
  env: { LC_ALL: "C" },
  unprivileged: true,
  killSignal: "SIGQUIT",
};

/** Only processes crash in these tests, never the machine, so fsync makes no difference. */
const defaultSettings = ["listen_addresses=127.0.0.1", "unix_socket_directories=", "fsync=off"];

/** @param authFlags The `initdb` flags that choose the superuser and how clients authenticate. */
export async function initPostgres(
  start: StartPostgresProgram,
  dataDir: string,
  authFlags: readonly string[],
): Promise<void> {
  const args = ["-D", dataDir, "--no-sync", "--encoding=UTF8", "--locale=C", ...authFlags];
  await start("initdb", args, startOptions).waitForSuccess();
}

/**
 * Starts a server on a free port. It isn't ready yet when this returns.
 *
 * @param settings Overrides, as `name=value`.
 */
export async function launchPostgres(
  start: StartPostgresProgram,
  dataDir: string,
  settings: readonly string[],
): Promise<{ readonly server: SupervisedProcess; readonly port: number }> {
  const port = await freePort();
  const flags = [`port=${port}`, ...defaultSettings, ...settings].map((setting) => `--${setting}`);
  return { server: start("postgres", ["-D", dataDir, ...flags], startOptions), port };
}
