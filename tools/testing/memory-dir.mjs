import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";

/** Linux's RAM disk. */
const ramDisk = "/dev/shm";

/** The tests write up to 0.5 GB at a time. With less free memory than this, the browsers need it more. */
const minFreeBytes = 4e9;

/**
 * Creates a temporary directory in memory and deletes it on exit. The tests create about forty databases, which is much
 * slower on disk.
 *
 * @returns {string | undefined} undefined if there's no RAM disk, it's too small, or it's mounted noexec
 */
export function makeMemoryDir() {
  if (!fs.existsSync(ramDisk)) return undefined;
  const { bavail, bsize } = fs.statfsSync(ramDisk);
  if (Math.min(bavail * bsize, os.freemem()) < minFreeBytes) return undefined;
  // Kept short, because a Unix socket's path is limited to 107 characters.
  const dir = fs.mkdtempSync(path.join(ramDisk, "fieldbook-"));
  // The same mode as /tmp. Databases run as another user when the tests run as root.
  fs.chmodSync(dir, 0o1777);
  process.once("exit", () => fs.rmSync(dir, { recursive: true, force: true, maxRetries: 3 }));
  // Without a listener, a signal kills the process without cleaning up.
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.once(signal, () => process.exit(1));
  return allowsExec(dir) ? dir : undefined;
}

/** Containers often mount it noexec. @param {string} dir */
function allowsExec(dir) {
  const program = path.join(dir, "program");
  fs.writeFileSync(program, "#!/bin/sh\n", { mode: 0o755 });
  const { status } = spawnSync(program);
  fs.rmSync(program);
  return status === 0;
}
