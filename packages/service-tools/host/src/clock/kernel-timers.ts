import { existsSync, readdirSync, readFileSync, readlinkSync } from "node:fs";
import { isDenied, isGone } from "./processes.ts";
import { hasGoBuildInfo } from "./waits.ts";

/** SIGALRM's bit in the signal masks of `/proc/PID/status`. */
const alarmBit = 1n << 13n;

/**
 * Returns the kind of kernel timer a process uses, if any. The kernel runs these timers on the real clock, and a
 * thread waiting for one looks exactly like a thread waiting for input.
 *
 * A timer counts even while it's disarmed, because it could be armed and fire between two checks.
 */
export function findKernelTimer(pid: number): string | undefined {
  try {
    if (readdirSync(`/proc/${pid}/fd`).some((fd) => isTimerFd(`/proc/${pid}/fd/${fd}`))) return "timerfd";
    // This file only exists in kernels built with CONFIG_CHECKPOINT_RESTORE.
    const timers = `/proc/${pid}/timers`;
    if (existsSync(timers) && readFileSync(timers, "latin1") !== "") return "timer_create";
    // /proc doesn't show interval timers, but a program that uses one has to catch or block SIGALRM. Go catches every
    // signal, so this check doesn't apply to Go programs.
    const masks = readFileSync(`/proc/${pid}/status`, "latin1").matchAll(/^Sig(?:Cgt|Blk):\s*(\w+)/gm);
    const expectsAlarm = [...masks].some(([, mask]) => (BigInt(`0x${mask}`) & alarmBit) !== 0n);
    return expectsAlarm && !hasGoBuildInfo(`/proc/${pid}/exe`) ? "SIGALRM" : undefined;
  } catch (error) {
    if (isGone(error) || isDenied(error)) return undefined;
    throw error;
  }
}

function isTimerFd(path: string): boolean {
  try {
    return readlinkSync(path) === "anon_inode:[timerfd]";
  } catch (error) {
    if (isGone(error) || isDenied(error)) return false;
    throw error;
  }
}
