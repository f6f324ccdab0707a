// Starts in new namespaces, and runs a migration command that can only reach the private servers.
import { spawn } from "node:child_process";
import { dirname } from "node:path";
import { enterIsolation, IsolationError } from "@fieldbook/probe/isolation";
import { describeUnisolatedMigration, discardedPrefix, relay } from "./migration-isolation.ts";
import type { IsolatedCommand } from "./migration-isolation.ts";

const { command, outerIds, socket, port, env } = JSON.parse(process.argv[2]!) as IsolatedCommand;

const cwd = process.cwd();

function isolate(): ReturnType<typeof enterIsolation> {
  try {
    return enterIsolation(cwd, outerIds, dirname(socket));
  } catch (error) {
    if (!(error instanceof IsolationError)) throw error;
    process.stderr.write(describeUnisolatedMigration("It", error.reason, '"schema"', '"isolation: false"'));
    return process.exit(1);
  }
}

const files = isolate();
await relay({ host: "127.0.0.1", port }, socket);
spawn("/bin/sh", ["-c", command], { env: { ...process.env, ...env }, stdio: "inherit" }).on("exit", (code, signal) => {
  if (signal !== null) process.stderr.write(`It was killed by ${signal}.\n`);
  const written = files.listWritten().filter((path) => path.startsWith(`${cwd}/`) && !path.includes("/.cache/"));
  if (written.length > 0) process.stderr.write(`\n${discardedPrefix}${written.slice(0, 5).join(", ")}\n`);
  process.exit(code ?? 1);
});
