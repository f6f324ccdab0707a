/** Sizes the builder's heap, and explains a build that ran out of memory. */
import { totalmem } from "node:os";

/** In MB. The handbook itself needs this much, and a small machine may have swap. */
const minHeapLimit = 640;

/** Returns the heap limit in MB for building an edition: 75% of the machine's memory, or of the container's. */
export function getEditionHeapLimit(): number {
  const bytes = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  return Math.max(minHeapLimit, Math.floor((0.75 * bytes) / 2 ** 20));
}

const advice = "Give the machine or container more memory, or publish fewer or smaller pages.";

/** Returns the message for a failed build. It replaces V8's crash dump, which names no cause that a user can fix. */
export function explainFailedBuild(log: string, signal: NodeJS.Signals | null, nodeOptions: string): string {
  if (signal === "SIGKILL") return `The build was killed, probably because the system ran out of memory. ${advice}`;
  if (!/^FATAL ERROR: .*out of memory/m.test(log)) return log.trim() || "The build failed.";
  const limit = [...nodeOptions.matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)].at(-1)?.[1];
  return `The build ran out of memory at its heap limit of ${limit} MB. ${advice} To change the limit, set NODE_OPTIONS=--max-old-space-size=MB.`;
}
