// Asks Linux whether a service has anything to do. A thread that's waiting for a CPU is busy, however long it waits.
import { readdirSync, readFileSync } from "node:fs";
import { readProc } from "@fieldbook/processes";

const read = (path: string): string => readProc(() => readFileSync(path, "utf8")) ?? "";
/** The state follows the command's name, which can contain anything. */
const readState = (dir: string): string | undefined => /\) (\w) [^)]*$/.exec(read(`${dir}/stat`))?.[1];

export const isAlive = (pid: number): boolean => !"ZX".includes(readState(`/proc/${pid}`) ?? "X");

interface Thread {
  readonly ranNs: number;
  readonly children: readonly number[];
}

export class Threads {
  #seen = new Map<string, Thread>();

  /**
   * Returns the CPU time that these processes and their descendants used since they were last seen asleep, or `Infinity`
   * if a thread is runnable, stopped, or waiting for a disk.
   */
  measureMs(roots: readonly number[]): number {
    const [pids, seen] = [new Set(roots), new Map<string, Thread>()];
    let usedNs = 0;
    for (const pid of pids) {
      for (const id of readProc(() => readdirSync(`/proc/${pid}/task`)) ?? []) {
        const [dir, last] = [`/proc/${pid}/task/${id}`, this.#seen.get(id)];
        if (!"SZI".includes(readState(dir) ?? "X")) return Infinity;
        const ranNs = Number.parseInt(read(`${dir}/schedstat`)) || 0;
        // A thread that hasn't run can't have forked.
        const hasRun = ranNs === 0 || last?.ranNs !== ranNs;
        const children = hasRun ? (read(`${dir}/children`).match(/\d+/g) ?? []).map(Number) : last.children;
        usedNs += Math.abs(ranNs - (last?.ranNs ?? 0));
        for (const child of children) pids.add(child);
        seen.set(id, { ranNs, children });
      }
    }
    this.#seen = seen;
    return usedNs / 1e6;
  }
}

/** Whether the bytes sent from this port are still in the kernel, because the server hasn't read them. */
export function isUnread(fromPort: number): boolean {
  const port = fromPort.toString(16).toUpperCase().padStart(4, "0");
  // The columns are the remote address, the state ("established"), and the sizes of the send and receive queues.
  return new RegExp(`:${port} 01 \\w{8}:(?!0{8})`).test(read("/proc/net/tcp") + read("/proc/net/tcp6"));
}
