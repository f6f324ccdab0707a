// The parts of a migration command's isolation that its parent and its worker share.
import { once } from "node:events";
import { connect, createServer } from "node:net";
import type { ListenOptions, Server } from "node:net";
import { pipeline } from "node:stream";
import { isolationFixes } from "@fieldbook/probe/isolation";

export interface IsolatedCommand {
  readonly command: string;
  /** The parent's namespaces. */
  readonly outerIds: readonly string[];
  /** The private database's Unix socket. Its directory is the only one that leads out of the namespaces. */
  readonly socket: string;
  /** The private database's TCP port. */
  readonly port: number;
  /** The variables that are for the command, but not for the worker that starts it. */
  readonly env: Readonly<Record<string, string>>;
}

/** Starts the worker's last line if the command wrote to the project. */
export const discardedPrefix = "Fieldbook discarded the migration's changes to ";

/** Forwards the connections to an address to a Unix socket. */
export async function relay(address: ListenOptions, socketPath: string): Promise<Server> {
  // An error closes both sockets, and the client reports it.
  const server = createServer((client) => void pipeline(client, connect(socketPath), client, () => {}));
  await once(server.listen(address).unref(), "listening");
  return server;
}

export const describeUnisolatedMigration = (subject: string, problem: string, other: string, optOut: string): string =>
  [
    `${subject} can't be isolated here: ${problem}`,
    "Without isolation, it could change the real databases in its config, so it wasn't started.",
    ...(process.platform === "linux" ? [isolationFixes] : []),
    `Use ${other} instead. Or, if it can't reach any data that matters, add ${optOut}.`,
  ].join("\n");
