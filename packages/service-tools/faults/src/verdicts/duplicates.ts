import type { CheckName } from "../catalog.ts";
import type { Verdict } from "../finding.ts";
import { formatOutcome } from "../format.ts";
import type { CallRecord, Exchange } from "../records.ts";
import type { Conditions } from "./conditions.ts";
import { createCrashVerdict } from "./conditions.ts";

const keyPhrases = { none: "without an idempotency key", different: "with different idempotency keys" };

/** Checks attempts at one write, all of which the dependency may have performed. */
export function checkDuplicates(check: CheckName, when: string, calls: readonly CallRecord[]): Verdict {
  const keys = new Set(calls.map(({ key }) => key));
  const key = keys.has(undefined) ? "none" : keys.size > 1 ? "different" : "same";
  const facts = { attempts: calls.length, key } as const;
  if (calls.length === 1) return { check, result: "passed", summary: `${when}, the call isn't sent again.`, facts };
  const sent = `${when}, the call is sent ${calls.length} times`;
  if (key === "same" && calls.some(({ isKeyGuessed }) => isKeyGuessed === true)) {
    const summary = `${sent} with the same request ID or client token, which may not be an idempotency key.`;
    const hint =
      "If the dependency deduplicates on that field, set its idempotencyKey to the field's name. If not, send an Idempotency-Key.";
    return { check, result: "unknown", summary, hint, facts: { attempts: calls.length } };
  }
  if (key === "same") return { check, result: "passed", summary: `${sent} with the same idempotency key.`, facts };
  return { check, result: "failed", summary: `${sent} ${keyPhrases[key]}, so it may take effect twice.`, facts };
}

export interface LostReplyObservation {
  /** The dependency handled the first attempt, then the connection closed. */
  readonly lost: Exchange;
  /** The calls caused by two requests with the same idempotency key, if the sample request has one. */
  readonly repeated: readonly CallRecord[] | undefined;
}

export function checkLostReply({ lost, repeated }: LostReplyObservation, conditions: Conditions): Verdict[] {
  const [check, when, attempts] = ["lost-reply", "When the response is lost", lost.calls.length] as const;
  if (conditions.exit !== undefined) return [createCrashVerdict(check, when, conditions.exit)];
  if (!conditions.writes) {
    const summary = `${when}, the call ${attempts > 1 ? "is" : "isn't"} sent again: ${formatOutcome(lost.request)}.`;
    return [{ check, result: "noted", summary, facts: { attempts } }];
  }
  const verdicts: Verdict[] = [checkDuplicates(check, when, lost.calls)];
  if (attempts === 1 && lost.request.outcome === "timeout") {
    const summary = `${when}, there's ${formatOutcome(lost.request)}, so a retry may still follow.`;
    verdicts[0] = { check, result: "unknown", summary, hint: "Raise --wait." };
  }
  if (repeated === undefined) return verdicts;
  return [...verdicts, checkDuplicates("repeat", "When the caller resends its request and key", repeated)];
}
