import { spawn } from "node:child_process";
import { closeSync, openSync, readSync } from "node:fs";
import { ProcessClock } from "./process-clock.ts";
import { pause, readWallTime } from "./wall-clock.ts";

/** How long the probe process may take to start and block on stdin. Only an overloaded machine comes close. */
const probeTimeoutMicros = 30_000_000;

const platformNames: Readonly<Record<string, string>> = { darwin: "macOS", linux: "Linux", win32: "Windows" };

let cached: { readonly reason: string | undefined } | undefined;

/**
 * Returns the reason this machine can't run programs in virtual time, or `undefined` if it can.
 *
 * Kernel options, ptrace restrictions, and sandboxes each remove a different feature, so this tries every feature on a
 * throwaway child process instead of guessing from the platform.
 */
export function findVirtualTimeBlocker(): string | undefined {
  cached ??= { reason: probe() };
  return cached.reason;
}

function probe(): string | undefined {
  const { platform, arch } = process;
  if (platform !== "linux" || arch !== "x64") {
    return `virtual time needs Linux on x64, and this is ${platformNames[platform] ?? platform} on ${arch}`;
  }
  const child = spawn("/bin/sh", ["-c", "read line"], { stdio: ["pipe", "ignore", "ignore"] });
  // A failed spawn has no PID, which is reported below.
  child.on("error", () => {});
  try {
    return child.pid === undefined ? "/bin/sh couldn't be started to probe for virtual time" : inspect(child.pid);
  } catch (error) {
    if (error instanceof UnreadableError) return error.message;
    throw error;
  } finally {
    child.kill("SIGKILL");
  }
}

function inspect(pid: number): string | undefined {
  readProcFile(pid, "stat", "/proc isn't mounted");
  readProcFile(pid, "children", "the kernel was built without CONFIG_PROC_CHILDREN");
  const deadline = readWallTime() + probeTimeoutMicros;
  // System call 0 is read.
  while (!readProcFile(pid, "syscall", "ptrace is restricted; see kernel.yama.ptrace_scope").startsWith("0 ")) {
    if (readWallTime() > deadline) return "/proc doesn't show which system call a process is waiting in";
    pause(0.2);
  }
  if (readProcFile(pid, "schedstat", "the kernel was built without CONFIG_SCHED_INFO").startsWith("0 0 0")) {
    return "the kernel doesn't collect scheduler statistics in /proc/PID/schedstat";
  }
  const clock = ProcessClock.attach(pid, 0);
  clock?.close();
  return clock === undefined
    ? "this machine doesn't allow patching a process's clock through /proc/PID/mem"
    : undefined;
}

class UnreadableError extends Error {}

function readProcFile(pid: number, name: string, likelyCause: string): string {
  let file: number | undefined;
  try {
    // Some restrictions deny the open and others deny the read.
    file = openSync(`/proc/${pid}/task/${pid}/${name}`, "r");
    const buffer = Buffer.alloc(512);
    return buffer.toString("latin1", 0, readSync(file, buffer, 0, buffer.length, 0));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new UnreadableError(`virtual time can't read /proc/PID/${name} (${code}, usually because ${likelyCause})`);
  } finally {
    if (file !== undefined) closeSync(file);
  }
}
