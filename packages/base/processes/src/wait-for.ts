import { setTimeout as sleep } from "node:timers/promises";

export interface WaitOptions {
  /** Only there to catch hangs. Defaults to 60,000, to allow for busy machines. */
  readonly timeoutMs?: number;
  /** The pause between checks. Defaults to 25. */
  readonly intervalMs?: number;
  readonly signal?: AbortSignal;
}

export class WaitTimeoutError extends Error {}

export type Check<Value> = () => Value | false | undefined | Promise<Value | false | undefined>;

/**
 * Polls until `check` returns something other than `false` or `undefined`. A check that throws is retried, and a check
 * that hangs doesn't delay the timeout.
 *
 * @param condition Completes "waiting until …"
 * @throws WaitTimeoutError with the last error from `check`, or the signal's reason if it's aborted
 */
export async function waitFor<Value>(
  condition: string,
  check: Check<Value>,
  { timeoutMs = 60_000, intervalMs = 25, signal }: WaitOptions = {},
): Promise<Value> {
  signal?.throwIfAborted();
  let lastError = "";
  let isOver = false;
  const poll = async (): Promise<Value | undefined> => {
    for (;;) {
      try {
        const value = await check();
        if (value !== false && value !== undefined) return value;
      } catch (error) {
        lastError = ` Last error: ${error instanceof Error ? error.message : String(error)}`;
      }
      await sleep(intervalMs);
      if (isOver) return undefined;
    }
  };
  let giveUp!: () => void;
  const deadline = new Promise<undefined>((resolve) => (giveUp = () => resolve(undefined)));
  const timer = setTimeout(giveUp, timeoutMs);
  signal?.addEventListener("abort", giveUp);
  const value = await Promise.race([poll(), deadline]);
  isOver = true;
  clearTimeout(timer);
  signal?.removeEventListener("abort", giveUp);
  if (value !== undefined) return value;
  signal?.throwIfAborted();
  throw new WaitTimeoutError(`Timed out after ${timeoutMs / 1000} s waiting until ${condition}.${lastError}`);
}
