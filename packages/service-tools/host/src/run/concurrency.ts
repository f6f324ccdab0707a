import type { Microseconds } from "@fieldbook/kernel";
import type { Harness, RunResult } from "./harness.ts";
import { checkRun } from "./verdict.ts";

/** The batched run is short. A race between handlers usually shows up within a few hundred overlapping requests. */
const maxDuration: Microseconds = 5_000_000;
const maxRequests = 1_000;

export type ConcurrencyCheck =
  | { readonly outcome: "passed" }
  | { readonly outcome: "failed"; readonly harness: Harness; readonly run: RunResult }
  | { readonly outcome: "inconclusive"; readonly reason: string };

/**
 * Looks for races between message handlers. In virtual time, a node normally goes idle before it gets the next message,
 * so its handlers never overlap. This reruns the start of the test, without faults, and delivers concurrent messages
 * together.
 *
 * The clock doesn't move within a batch, which can break a correct program that expects distinct timestamps. So a
 * failure only counts if it also happens in real time.
 */
export function checkConcurrentHandlers(base: Harness, seed: number): ConcurrencyCheck {
  const { duration: testDuration, rate } = base.config;
  const duration = Math.min(testDuration, maxDuration, Math.ceil((1_000_000 * maxRequests) / rate));
  const config = { ...base.config, duration, faults: [], batched: true };
  const harness = base.withConfig(config);
  const run = harness.run(seed);
  if (run.result === undefined) {
    const problem = run.problem?.message.replace(/\.$/, "") ?? "the run didn't finish";
    return {
      outcome: "inconclusive",
      reason: `Races between handlers weren't checked: ${problem}. To get a verdict, add --clock real.`,
    };
  }
  const { verdict, property } = run.result;
  if (verdict !== "violated") return { outcome: "passed" };
  const { result: confirmation } = base.withConfig(config, "real").run(seed);
  if (confirmation?.verdict === "violated" && confirmation.property === property)
    return { outcome: "failed", harness, run };
  const reason = `A run that delivered concurrent messages together failed in virtual time but not in real time: ${checkRun(run).message} The cause is either a rare race or code that expects the clock to advance between messages. To get a verdict, add --clock real.`;
  return { outcome: "inconclusive", reason };
}
