// Detects whether a process may start in its own Linux namespaces.
import { spawnSync } from "node:child_process";
import type { SpawnOptions } from "node:child_process";

/** The commands and flags that allow namespaces where they're restricted by default. */
export const namespaceFixes = {
  ubuntu: "sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0",
  docker: "--cap-add SYS_ADMIN --cap-add NET_ADMIN --security-opt apparmor=unconfined",
};

/** Runs `unshare` with these flags, which have to include `--net`. Returns the reason if its namespaces aren't usable. */
export function tryNamespaces(flags: readonly string[], options: SpawnOptions): string | undefined {
  const { status, stderr, error } = spawnSync("unshare", [...flags, "ip", "link", "set", "lo", "up"], {
    ...options,
    encoding: "utf8",
  });
  if (status === 0) return undefined;
  return error === undefined ? stderr.trim() : "unshare isn't installed.";
}
