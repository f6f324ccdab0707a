import { readFileSync } from "node:fs";

/** Returns the CPU seconds so far of a running process and its children, whether or not they've exited. */
export function readCpuSeconds(pid: string): number {
  const ticks = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1]!.split(" ").slice(11, 15);
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").match(/\d+/g) ?? [];
  return [...ticks.map((count) => Number(count) / 100), ...children.map(readCpuSeconds)].reduce((a, b) => a + b);
}
