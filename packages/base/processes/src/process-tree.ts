import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";

type Row = readonly [pid: number, parent: number, group: number];

const hasCode = (error: unknown, ...codes: string[]): boolean =>
  codes.includes((error as NodeJS.ErrnoException).code ?? "");

/** Reads from /proc, where an entry can disappear at any time or belong to another user. */
export function readProc<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch (error) {
    if (hasCode(error, "ENOENT", "ESRCH", "EACCES", "EPERM")) return undefined;
    throw error;
  }
}

function listProcesses(): Row[] {
  if (process.platform !== "linux") {
    const table = execFileSync("ps", ["-A", "-o", "pid=", "-o", "ppid=", "-o", "pgid="], { encoding: "utf8" });
    return [...table.matchAll(/(\d+) +(\d+) +(\d+)/g)].map((row) => [Number(row[1]), Number(row[2]), Number(row[3])]);
  }
  return readdirSync("/proc").flatMap((name): Row[] => {
    const stat = /^\d+$/.test(name) ? readProc(() => readFileSync(`/proc/${name}/stat`, "latin1")) : undefined;
    // The fields follow the command name, which can contain spaces and parentheses.
    const [state, parent, group] = stat?.slice(stat.lastIndexOf(")") + 2).split(" ") ?? [];
    return state === undefined || state === "Z" ? [] : [[Number(name), Number(parent), Number(group)]];
  });
}

/** Lists a process group and all its descendants. Some programs, such as PostgreSQL, give each child a new group. */
export function listProcessTree(group: number): number[] {
  const rows = listProcesses();
  const tree = new Set(rows.filter((row) => row[2] === group).map(([pid]) => pid));
  for (const member of tree) for (const [pid, parent] of rows) if (parent === member) tree.add(pid);
  return [...tree];
}

/** Returns each thread's ID and its total time in the run queue, in milliseconds. Empty except on Linux. */
export const listCpuWaits = (pid: number): [thread: number, waitMs: number][] =>
  (readProc(() => readdirSync(`/proc/${pid}/task`)) ?? []).flatMap((thread): [number, number][] => {
    const nanoseconds = readProc(() => readFileSync(`/proc/${pid}/task/${thread}/schedstat`, "latin1"))?.split(" ")[1];
    return nanoseconds === undefined ? [] : [[Number(thread), Number(nanoseconds) / 1e6]];
  });

/** Signals a process, or a group if `pid` is negative, unless it has already exited. */
export function sendSignal(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch (error) {
    // macOS reports EPERM for a group that has only zombies left.
    if (!hasCode(error, "ESRCH", "EPERM")) throw error;
  }
}
