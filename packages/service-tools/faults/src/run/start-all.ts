import { StartError } from "./instance.ts";

const parallelStarts = 4;

/**
 * Calls `start` until it has succeeded `count` times. Starts overlap until one fails, and then go one at a time, because
 * many services update their schema on every start, and concurrent updates collide.
 */
export async function startAll(count: number, start: () => Promise<unknown>): Promise<void> {
  let limit = parallelStarts;
  for (let remaining = count; remaining > 0;) {
    const results = await Promise.allSettled(Array.from({ length: Math.min(limit, remaining) }, start));
    for (const result of results) {
      if (result.status === "fulfilled") remaining -= 1;
      else if (results.length > 1 && result.reason instanceof StartError) limit = 1;
      else throw result.reason;
    }
  }
}
