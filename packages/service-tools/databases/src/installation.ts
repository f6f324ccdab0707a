import { accessSync, constants, realpathSync } from "node:fs";
import { isBuiltin } from "node:module";
import { delimiter, dirname, join, resolve } from "node:path";
import { runProgram } from "@fieldbook/processes";
import { UserError } from "@fieldbook/kernel";
import type { Product } from "./product.ts";
import type { Installation } from "./sandbox.ts";

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/** @throws UserError if the product's client is built into a newer Node. Fieldbook includes the other clients. */
export function assertClientInstalled({ title, client }: Product): void {
  if (client?.startsWith("node:") !== true || isBuiltin(client)) return;
  throw new UserError(
    `Testing ${title} needs ${client}, which Node ${process.versions.node} doesn't have. Use Node 22.13 or later.`,
  );
}

/**
 * Finds a product's programs. It checks every match on the PATH, because forks install themselves under the original's
 * name: MariaDB as `mysqld`, and Valkey as `redis-server`.
 *
 * @throws UserError naming what's missing and how to install it.
 */
export async function findInstallation(product: Product, path = ""): Promise<Installation & { version?: string }> {
  assertClientInstalled(product);
  if (product.server === undefined) return { paths: new Map() };
  const { programs, version: pattern, install, unprivileged, killSignal } = product.server;
  const directories = path.split(delimiter).flatMap((directory) => (directory === "" ? [] : resolve(directory)));
  const find = (name: string, from: readonly string[]): string[] =>
    from.map((directory) => join(directory, name)).filter(isExecutable);
  const candidates = find(programs[0], directories);
  for (const server of candidates) {
    const { stdout, stderr } = await runProgram(server, ["--version"]);
    const version = pattern.exec(stdout + stderr)?.[1];
    if (version === undefined) continue;
    const paths = programs.map((name) => {
      // Look next to the server first, so that all the programs have the same version.
      const [programPath] =
        name === programs[0] ? [server] : find(name, [dirname(realpathSync(server)), ...directories]);
      if (programPath === undefined) throw new UserError(`${name} isn't on the PATH. Install ${install}.`);
      return [name, programPath] as const;
    });
    return { paths: new Map(paths), version, unprivileged, killSignal };
  }
  const problem =
    candidates.length === 0 ? `${programs[0]} isn't on the PATH` : `${candidates[0]} isn't ${product.title}`;
  throw new UserError(`${problem}. Install ${install}.`);
}
