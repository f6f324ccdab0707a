import { readdirSync, readFileSync } from "node:fs";

/** Splits a `stat` file into the fields after the command name, which may contain spaces. */
const readStatFields = (pid: number): readonly string[] => {
  const stat = readFileSync(`/proc/${pid}/stat`, "latin1");
  return stat.slice(stat.lastIndexOf(")") + 2).split(" ");
};

/** Whether an error from /proc means that the thread or process no longer exists. */
export const isGone = (error: unknown): boolean =>
  ["ENOENT", "ESRCH"].includes((error as NodeJS.ErrnoException).code ?? "");

/** Whether /proc denied access. This happens for protected processes, and briefly while any process execs or exits. */
export const isDenied = (error: unknown): boolean =>
  ["EACCES", "EPERM"].includes((error as NodeJS.ErrnoException).code ?? "");

export function hasExited(pid: number): boolean {
  try {
    return /^[ZX]$/.test(readStatFields(pid)[0]!);
  } catch (error) {
    if (isGone(error)) return true;
    if (isDenied(error)) return false;
    throw error;
  }
}

/** A process's children, recursively. Empty on machines that don't list them. */
export function listDescendants(pid: number): readonly number[] {
  try {
    return readdirSync(`/proc/${pid}/task`)
      .flatMap((task) => readFileSync(`/proc/${pid}/task/${task}/children`, "latin1").split(" ").filter(Boolean))
      .flatMap((child) => [Number(child), ...listDescendants(Number(child))]);
  } catch {
    return [];
  }
}

/** The CPU time that a process and its descendants have used, in clock ticks. 0 on machines without /proc. */
export const sumCpuTicks = (pid: number): number =>
  [pid, ...listDescendants(pid)].reduce((sum, process) => sum + readCpuTicks(process), 0);

function readCpuTicks(pid: number): number {
  try {
    const [user, system] = readStatFields(pid).slice(11, 13);
    return Number(user) + Number(system);
  } catch {
    return 0;
  }
}
