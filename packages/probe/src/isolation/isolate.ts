// Sets up the namespaces from the inside. They prevent accidents, but they don't contain a malicious program.
import { existsSync, readFileSync, readlinkSync } from "node:fs";
import { hostname } from "node:os";
import { runTool, tryTool } from "./namespaces.ts";
import { PrivateFiles } from "./private-files.ts";
import { Refusals } from "./refusals.ts";

export interface Isolation {
  readonly refusals: Refusals;
  listWrittenFiles(): string[];
}

export const readNamespaceIds = (): string[] => ["mnt", "net"].map((kind) => readlinkSync(`/proc/self/ns/${kind}`));

/** @param outerIds The parent's `readNamespaceIds()`. */
export async function isolate(cwd: string, outerIds: readonly string[]): Promise<Isolation> {
  if (readNamespaceIds().some((id, index) => id === (outerIds[index] ?? id)))
    throw new Error("The probing process isn't in its own namespaces, so it won't change any mounts or routes.");
  runTool("ip", "link", "set", "lo", "up");
  // Every address becomes local, so that a connection to it is refused and counted.
  runTool("ip", "route", "add", "local", "default", "dev", "lo");
  // This only fails if IPv6 is disabled.
  tryTool("ip", "-6", "route", "add", "local", "default", "dev", "lo");

  const files = new PrivateFiles(cwd);
  // Without ::1, a connection to "localhost" doesn't start with a refused attempt.
  files.replace("/etc/hosts", `127.0.0.1 localhost ${hostname()}\n`);
  files.replace("/etc/resolv.conf", "nameserver 127.0.0.1\n");
  const switchFile = "/etc/nsswitch.conf";
  if (existsSync(switchFile))
    files.replace(switchFile, readFileSync(switchFile, "utf8").replace(/^hosts:.*/m, "hosts: files dns"));
  process.env["TMPDIR"] = files.tempDir;
  // The old working directory is under the overlay.
  process.chdir(cwd);

  const refusals = new Refusals();
  await refusals.listen();
  await files.replaceSockets((path, original) => refusals.listenAt(path, original));
  return { refusals, listWrittenFiles: () => files.listWritten() };
}
