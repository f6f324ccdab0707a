import { readFileSync, statSync } from "node:fs";

/**
 * What a sleeping thread is waiting for.
 *
 * - `input`: a message, another thread, or nothing at all
 * - a number: the same, or an event loop timer that's due in that many milliseconds
 * - `busy`: it's about to continue on its own
 * - `unsupported`: something virtual time can't control, described as a phrase that follows the node's name
 */
export type Wait = "input" | "busy" | number | { readonly unsupported: string };

/** "No timeout" is a null pointer, or a negative number for timeouts in milliseconds. */
const isNull = (value: string | undefined): boolean => value === "0x0";
const milliseconds = (value: string | undefined): number => Number(BigInt.asIntN(32, BigInt(value ?? "-1")));

const parseEpollWait = (value: string | undefined, isGo: () => boolean): Wait => {
  const timeout = milliseconds(value);
  if (timeout <= 0) return timeout < 0 ? "input" : timeout;
  // Go rounds down. If we woke it early, it would spin on a clock that isn't moving.
  return isGo() ? timeout + 1 : timeout;
};

const classifyWait = (hasNoTimeout: boolean, unsupported: string): Wait => (hasNoTimeout ? "input" : { unsupported });

/** Keyed by x64 system call number. The arguments are as `/proc/PID/syscall` prints them. */
const syscalls: Readonly<Record<string, (args: readonly string[], isGo: () => boolean) => Wait>> = {
  // read
  0: () => "input",
  // write, writev: the pipe is full, and we're about to drain it
  1: () => "busy",
  20: () => "busy",
  // poll, select, pselect6, ppoll
  7: ([, , timeout]) => classifyWait(milliseconds(timeout) < 0, "polls its input"),
  23: ([, , , , timeout]) => classifyWait(isNull(timeout), "polls its input"),
  270: ([, , , , timeout]) => classifyWait(isNull(timeout), "polls its input"),
  271: ([, , timeout]) => classifyWait(isNull(timeout), "polls its input"),
  // pause, rt_sigtimedwait, rt_sigsuspend
  34: () => "input",
  128: ([, , timeout]) => classifyWait(isNull(timeout), "waits for a signal with a timeout"),
  130: () => "input",
  // nanosleep: Go's sysmon thread naps while other threads may still be running
  35: (_args, isGo) => (isGo() ? "busy" : { unsupported: "calls sleep" }),
  230: () => ({ unsupported: "calls sleep" }),
  // wait4, waitid: a wrapper script waiting for its child
  61: () => "input",
  247: () => "input",
  // futex: a timeout is only supported for Go's sysmon, which rereads the clock
  202: ([, , , timeout], isGo) => classifyWait(isNull(timeout) || isGo(), "waits for another thread with a timeout"),
  // restart_syscall: a timed wait that a signal interrupted
  219: (_args, isGo) => classifyWait(isGo(), "waits with a timeout"),
  // epoll_wait, epoll_pwait, epoll_pwait2
  232: ([, , , timeout], isGo) => parseEpollWait(timeout, isGo),
  281: ([, , , timeout], isGo) => parseEpollWait(timeout, isGo),
  441: ([, , , timeout]) => classifyWait(isNull(timeout), "waits for events with a nanosecond timeout"),
};

/** @param syscall The contents of `/proc/PID/task/TID/syscall`. */
export function parseWait(syscall: string, isGo: () => boolean): Wait {
  const [number = "", ...args] = syscall.trimEnd().split(" ");
  if (number === "running") return "busy";
  const unsupported = `blocks in system call ${number}, which virtual time doesn't support`;
  return syscalls[number]?.(args, isGo) ?? { unsupported };
}

const goExecutables = new Map<string, boolean>();

/** Whether an executable was built with Go. */
export function hasGoBuildInfo(executable: string): boolean {
  const { dev, ino, mtimeMs } = statSync(executable);
  const key = `${dev} ${ino} ${mtimeMs}`;
  // A runtime can be 100 MB, so each file is read only once.
  const isGo = goExecutables.get(key) ?? readFileSync(executable).includes("\u{FF} Go buildinf:", 0, "latin1");
  goExecutables.set(key, isGo);
  return isGo;
}

/** Like `hasGoBuildInfo`, but returns `false` for an unreadable file. Starting it will report the real problem. */
export function isGoExecutable(file: string): boolean {
  try {
    return hasGoBuildInfo(file);
  } catch {
    return false;
  }
}
