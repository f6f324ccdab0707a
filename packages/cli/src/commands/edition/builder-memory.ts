/** Sizes the heap of a process that reads a whole edition, and explains why one ran out of memory. */
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { totalmem } from "node:os";
import { createInterface } from "node:readline";

/** In MB. The handbook itself needs this much, and a small machine may have swap. */
const minHeapLimit = 640;

/** Returns the Node flag that limits the heap to 75% of the machine's memory, or of the container's. */
export function getEditionHeapFlag(): string {
  const bytes = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  return `--max-old-space-size=${Math.max(minHeapLimit, Math.floor((0.75 * bytes) / 2 ** 20))}`;
}

const advice = "Give the machine or container more memory, or publish fewer or smaller pages.";

/** Returns a message if a process ran out of memory. It replaces V8's crash dump, which names nothing that a user can fix. */
export function explainMemoryFailure(
  task: "build" | "check" | "preview",
  log: string,
  signal: NodeJS.Signals | null,
  nodeOptions: string,
): string | undefined {
  if (signal === "SIGKILL") return `The ${task} was killed, probably because the system ran out of memory. ${advice}`;
  if (!/^FATAL ERROR: .*out of memory/m.test(log)) return undefined;
  const limit = [...nodeOptions.matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)].at(-1)?.[1];
  return `The ${task} ran out of memory at its heap limit of ${limit} MB. ${advice} To change the limit, set NODE_OPTIONS=--max-old-space-size=MB.`;
}

/** Prints a preview's warnings as they come, but not V8's crash dump. Returns a message if it ran out of memory. */
export async function relayPreviewLog(
  child: ChildProcess,
  nodeOptions: string,
  print: (text: string) => void,
): Promise<string | undefined> {
  let dump = "";
  createInterface(child.stderr!).on("line", (line) => {
    if (dump !== "" || line === "<--- Last few GCs --->") dump += `${line}\n`;
    else print(`${line}\n`);
  });
  await once(child, "close");
  return explainMemoryFailure("preview", dump, child.signalCode, nodeOptions);
}
