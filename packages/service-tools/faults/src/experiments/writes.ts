/** The timeout experiment for TCP, where the first write is often a handshake or a pool's ping, not the query. */
import type { Verdict } from "../finding.ts";
import type { Exchange } from "../records.ts";
import type { Conditions } from "../verdicts/conditions.ts";
import { createCrashVerdict } from "../verdicts/conditions.ts";
import { checkHang, combineWrites, isFastSuccess } from "../verdicts/timeouts.ts";
import { observeHang } from "./calls.ts";
import type { Trial } from "./trial.ts";
import { blockCalls, Inconclusive, restore } from "./trial.ts";

const maxWrites = 50;

/** Freezes the dependency after `passed` writes. Returns undefined if the request ends before another write. */
async function observeLaterHang(trial: Trial, passed: number): Promise<Exchange | undefined> {
  const { request, calls } = await blockCalls(trial, "hang", { passed });
  return (calls[passed]?.start ?? Infinity) < request.end ? { request, calls: calls.slice(passed) } : undefined;
}

export async function hangEachWrite(trial: Trial, conditions: () => Conditions): Promise<Verdict[]> {
  const verdicts = new Map<number, Verdict>();
  for (let write = 1; write <= maxWrites + 1; write += 1) {
    await restore(trial);
    const { exit } = trial.instance;
    if (exit !== undefined) return [createCrashVerdict("timeout", "After the call hangs", exit)];
    if (verdicts.size > 0 && trial.workers.hasExited()) return [combineWrites(verdicts)];
    const exchange = await (write === 1 ? observeHang(trial) : observeLaterHang(trial, write - 1));
    if (exchange === undefined) {
      // A pool pings a connection that a stall left idle. That shifts the writes, so the query may have been missed.
      return [{ ...combineWrites(verdicts), ...(conditions().stall > 350 && { rerun: true }) }];
    }
    // Nothing waits for a goodbye message, so it needs no timeout.
    if (write > 1 && isFastSuccess(exchange.request, trial.baseline)) continue;
    const verdict = checkHang(exchange, conditions())[0]!;
    verdicts.set(write, verdict);
    // A truncated response still ends the request, and a later write may have no timeout at all.
    const isInconclusive = verdict.result === "unknown" && verdict.facts?.truncated !== true;
    if (verdict.result === "failed" || isInconclusive) return [combineWrites(verdicts)];
  }
  const summary = `The first ${maxWrites} writes have a timeout, but the request makes more.`;
  throw new Inconclusive(summary, "Use a request that makes fewer queries.", false);
}
