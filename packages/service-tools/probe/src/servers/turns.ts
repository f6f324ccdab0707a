import { NoVerdict } from "../backend.ts";

/**
 * Returns a function that runs jobs one at a time, because they share a connection. A job's error becomes "no verdict."
 * Its `action` completes "the probe couldn't …".
 */
export function createTurns(): <Value>(action: string, job: () => Promise<Value>) => Promise<Value> {
  let last: Promise<unknown> = Promise.resolve();
  return (action, job) => {
    const result = last.then(job).catch((cause: Error) => {
      throw new NoVerdict(`the probe couldn't ${action}: ${cause.message}`, { cause });
    });
    last = Promise.allSettled([result]);
    return result;
  };
}
