import { pluralize } from "@fieldbook/kernel/internal";
import type { Verdict } from "../finding.ts";
import { formatTime } from "../format.ts";
import type { RequestRecord } from "../records.ts";
import { countFailed, countOk } from "../records.ts";
import type { Conditions } from "./conditions.ts";
import { createInconclusiveVerdict, discardIfStalled } from "./conditions.ts";

/** How long the service has to exit after its last request. */
export const exitTimeout = 10_000;
export const maxInFlight = 20;

export interface ShutdownObservation {
  readonly signal: string;
  /** The requests that were unfinished when the signal was sent. */
  readonly inFlight: readonly RequestRecord[];
  /** The number of calls that were waiting for the dependency at that time. */
  readonly waitingCalls: number;
  /** The launcher that got the signal in place of the service, such as `npm`. */
  readonly launcher: string | undefined;
}

export function checkShutdown(observation: ShutdownObservation, conditions: Conditions): Verdict[] {
  const { signal, inFlight, waitingCalls, launcher } = observation;
  const [check, failedRequests] = ["shutdown", countFailed(inFlight)] as const;
  if (inFlight.length === 0 || waitingCalls === 0) {
    const hint = "List a request that waits for its dependency first.";
    return [
      createInconclusiveVerdict(check, "No request was waiting for the dependency when the signal was sent.", hint),
    ];
  }
  const facts = { failedRequests };
  const total = `${pluralize(inFlight.length, "request")} in flight`;
  if (failedRequests === 0) {
    const finished = `On ${signal}, the service finishes ${total}`;
    const scope =
      inFlight.length < maxInFlight
        ? ` It couldn't hold ${maxInFlight} at once, so queued requests weren't tested.`
        : "";
    if (conditions.exit !== undefined)
      return [{ check, result: "passed", summary: `${finished} and exits.${scope}`, facts }];
    const summary = `${finished}, but it's still running ${formatTime(exitTimeout)} later.`;
    return [{ check, result: "noted", summary, facts }];
  }
  const summary = `On ${signal}, ${failedRequests} of ${total} ${failedRequests === 1 ? "fails" : "fail"}.`;
  if (launcher !== undefined) {
    const hint = `The signal went to ${launcher}, which may not pass it on. Start the service directly.`;
    return [{ check, result: "unknown", summary, hint }];
  }
  if (countOk(inFlight) >= waitingCalls) {
    const queued = `${summary} They were still queued; the service finished the ones it had started.`;
    return [{ check, result: "noted", summary: queued, facts }];
  }
  const verdict: Verdict = { check, result: "failed", summary, facts };
  if (inFlight.every(({ outcome }) => outcome === "closed" || outcome === "truncated")) return [verdict];
  // An error response could also be the service's own timeout on a busy machine.
  return [discardIfStalled({ ...verdict, rerun: true }, conditions, 200)];
}
