import { spawn } from "node:child_process";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import type { Socket } from "node:net";
import { join } from "node:path";

/**
 * Waits for stdin to close, which happens however we exit. It then kills the registered process groups and their
 * descendants, and removes the directory in $1. Each file in `.running` is named for a group and holds its kill signal.
 */
const script = `
cat >/dev/null
cd "$1/.running" 2>/dev/null && groups=$(echo *) && [ "$groups" != "*" ] && {
  tree=$(ps -A -o pid= -o ppid= -o pgid= | awk -v groups=" $groups " '
    { parent[$1] = $2; if (index(groups, " " $3 " ")) member[$1] = 1 }
    END { for (pid in parent) for (up = pid; up > 1; up = parent[up]) if (up in member) { print pid; break } }')
  for group in $groups; do kill -s "$(cat "$group")" -- "-$group"; done
  grep -qv KILL $groups && { kill -s CONT $tree; sleep 1; }
  for group in $groups; do kill -s KILL -- "-$group"; done
  kill -s KILL $tree
}
cd /
rm -rf "$1" || { sleep 1; rm -rf "$1"; }`;

/** A separate process that cleans up after us, even after SIGKILL. */
export class Watchdog {
  readonly #registry: string;
  readonly #stdin: Socket;

  /** @param dir Removed when we exit or call `release`. */
  constructor(dir: string) {
    this.#registry = join(dir, ".running");
    mkdirSync(this.#registry, { mode: 0o700 });
    const child = spawn("/bin/sh", ["-c", script, "sh", dir], { stdio: ["pipe", "ignore", "ignore"], detached: true });
    child.unref();
    this.#stdin = (child.stdin as Socket).unref();
  }

  watch(group: number, killSignal: NodeJS.Signals = "SIGKILL"): void {
    writeFileSync(join(this.#registry, String(group)), killSignal.replace("SIG", ""));
  }

  unwatch(group: number): void {
    rmSync(join(this.#registry, String(group)), { force: true });
  }

  /** Has the watchdog clean up what's left and exit. */
  release(): void {
    this.#stdin.destroy();
  }
}
