import { pluralize } from "@fieldbook/kernel/internal";
import type { Verdict } from "../finding.ts";
import { formatOutcome, formatTime } from "../format.ts";
import type { CallRecord, Exchange, RequestRecord } from "../records.ts";
import { getLatency, computeBackoffs } from "../records.ts";
import type { Conditions } from "./conditions.ts";
import { createCrashVerdict, createInconclusiveVerdict, discardIfStalled } from "./conditions.ts";
import { checkDuplicates } from "./duplicates.ts";
import { listTcpAttempts } from "./tcp-attempts.ts";

/** The time between the bytes of a slow body. */
export const byteInterval = 100;

/** Returns whether the service responded about as fast as it does without a fault. */
export const isFastSuccess = (request: RequestRecord, baseline: number): boolean =>
  request.ok && getLatency(request) < 2 * baseline + 100;

function listAttempts(observation: Exchange, { protocol, countable }: Conditions): readonly CallRecord[] {
  if (protocol === "tcp") return listTcpAttempts(observation);
  return countable ? observation.calls : observation.calls.slice(0, 1);
}

/** Returns how long the service waited for its first attempt, or undefined if the caller gave up first. */
function measureTimeout(request: RequestRecord, attempts: readonly CallRecord[]): number | undefined {
  const first = attempts[0]!;
  const gaveUpAt = Math.min(first.end ?? attempts[1]?.start ?? Infinity, request.end);
  // A call that ends when its caller leaves was canceled, not timed out.
  return request.outcome === "timeout" && gaveUpAt >= request.end ? undefined : Math.max(0, gaveUpAt - first.start);
}

/** Replaces the usual advice, a shorter timeout, if the first attempt already ended in time. */
function adviseOnAttempts(
  request: RequestRecord,
  attempts: readonly CallRecord[],
  deadline = getLatency(request),
): Pick<Verdict, "hint"> {
  const first = measureTimeout(request, attempts);
  if (attempts.length < 2 || first === undefined || first >= deadline) return {};
  const { start, end = request.end } = attempts.at(-1)!;
  return {
    hint:
      end - start > 2 * first
        ? `The first attempt times out, but the last one waited ${formatTime(end - start)}. Give reconnects and retries a timeout too.`
        : "Each attempt times out, but they add up. Make fewer attempts, or give the whole request a deadline.",
  };
}

function formatTimeout(timeout: number, stall: number): string {
  if (timeout < stall) return `not measurable during a stall of ${formatTime(stall)}`;
  return `${formatTime(timeout)}${stall > Math.max(100, timeout / 20) ? ` ± ${formatTime(stall)}` : ""}`;
}

function checkLimit(
  check: "timeout" | "slow-body",
  when: string,
  observation: Exchange,
  conditions: Conditions,
): Verdict {
  const { request } = observation;
  const { deadline, stall, exit } = conditions;
  if (exit !== undefined) return createCrashVerdict(check, when, exit);
  const attempts = listAttempts(observation, conditions);
  const timeoutMs = measureTimeout(request, attempts);
  const advice = adviseOnAttempts(request, attempts, deadline);
  const responseMs = request.outcome === "timeout" ? undefined : getLatency(request);
  const facts = {
    timeoutMs,
    responseMs,
    attempts: attempts.length,
    pausesMs: computeBackoffs(attempts),
    noiseMs: stall,
  };
  const attemptsText = attempts.length > 1 ? `, ${pluralize(attempts.length, "attempt")}` : "";
  const policy = timeoutMs === undefined ? "" : ` (timeout ${formatTimeout(timeoutMs, stall)}${attemptsText})`;
  const summary = `${when}: ${formatOutcome(request)}${policy}.`;
  if (responseMs === undefined) {
    const cause = timeoutMs === undefined ? " The timeout is missing or longer than that." : "";
    const callers = deadline === undefined ? "" : ` Callers only wait ${formatTime(deadline)}.`;
    // A stall has to be able to cover the whole margin. Without a deadline, assume a timeout near the end of the wait.
    const waited = getLatency(request);
    const stallLimit = deadline === undefined ? waited / 10 : (waited - deadline) / attempts.length;
    return discardIfStalled(
      { check, result: "failed", summary: summary + cause + callers, facts, ...advice },
      conditions,
      stallLimit,
    );
  }
  const isInTime = deadline === undefined || responseMs <= deadline;
  // A worker that's killed after it sends its headers truncates the response.
  const truncated = request.outcome === "truncated" && isInTime;
  if (request.outcome === "closed" || truncated) {
    const hint = "The server may have killed its worker instead of timing out the call. Check the service's log.";
    return { check, result: "unknown", summary, hint, facts: { ...facts, ...(truncated && { truncated }) } };
  }
  if (isInTime) return { check, result: "passed", summary, facts };
  const late = `${summary} Callers only wait ${formatTime(deadline)}.`;
  if (responseMs - deadline < (stall + 20) * (attempts.length + 1))
    return { ...createInconclusiveVerdict(check, late), facts };
  return { check, result: "failed", summary: late, facts, ...advice };
}

/** Checks a call that the request doesn't wait for. */
function checkBackgroundCall({ calls }: Exchange, conditions: Conditions): Verdict {
  const { start, end } = calls[0]!;
  const [check, intro] = ["timeout", "The request doesn't wait for a hung call"] as const;
  if (end !== undefined) {
    const summary = `${intro}, and the call ends after ${formatTime(end - start)}.`;
    return {
      check,
      result: "passed",
      summary,
      facts: { timeoutMs: end - start, attempts: calls.length, noiseMs: conditions.stall },
    };
  }
  const summary = `${intro}, but its connection is still open after ${formatTime(conditions.wait)}.`;
  // Many TCP clients time out a command and keep the connection.
  const result = conditions.protocol === "tcp" ? "noted" : "failed";
  return discardIfStalled({ check, result, summary }, conditions, conditions.wait / 10);
}

function checkAwaitedCall(observation: Exchange, conditions: Conditions): Verdict {
  const verdict = checkLimit("timeout", "When the call hangs", observation, conditions);
  if (verdict.result !== "passed" || observation.calls[0]!.end !== undefined) return verdict;
  const leak = conditions.protocol === "http" ? " The service leaves the hung connection open." : "";
  // After a stall, a request that never waited for its call looks like one with a short timeout.
  const limit = observation.request.ok ? getLatency(observation.request) / 3 : Infinity;
  return discardIfStalled({ ...verdict, summary: verdict.summary + leak }, conditions, limit);
}

export function checkHang(observation: Exchange, conditions: Conditions): Verdict[] {
  const { request, calls } = observation;
  const inBackground = isFastSuccess(request, conditions.baseline) && (calls[0]!.end ?? Infinity) > request.end;
  const verdict =
    inBackground && conditions.exit === undefined
      ? checkBackgroundCall(observation, conditions)
      : checkAwaitedCall(observation, conditions);
  const sawAllAttempts = calls.length > 1 || verdict.result === "passed";
  if (!conditions.writes || !conditions.countable || !sawAllAttempts) return [verdict];
  return [verdict, checkDuplicates("late-reply", "When the response is late", calls)];
}

/** Replaces a verdict on a call whose worker process exited while the call was blocked. */
export function reportWorkerExit({ check, facts }: Verdict, isRecycling: boolean): Verdict {
  const time = facts?.responseMs === undefined ? "" : ` after ${formatTime(facts.responseMs)}`;
  const summary = `When the call doesn't finish, the worker process that made it exits${time}.`;
  if (isRecycling) {
    const hint =
      "Workers also exit without a fault, so this could be a timeout or a kill. Turn off worker recycling for this test.";
    return { check, result: "unknown", summary, hint };
  }
  const note = "Killing a worker isn't a timeout: it ends the worker's other requests, and skips your error handling.";
  return { check, result: "failed", summary: `${summary} ${note}`, facts: facts && { ...facts, timeoutMs: undefined } };
}

/** Picks the worst verdict, or the slowest pass. `verdicts` is keyed by the position of the hung TCP write. */
export function combineWrites(verdicts: ReadonlyMap<number, Verdict>): Verdict {
  const rank = ({ result }: Verdict): number => ["failed", "unknown", "passed", "noted"].indexOf(result);
  // A truncated response doesn't change the exit code, so it mustn't hide an unknown result that can.
  const rankTruncated = ({ facts }: Verdict): number => Number(facts?.truncated === true);
  const [write, worst] = [...verdicts].toSorted(
    ([, a], [, b]) =>
      rank(a) - rank(b) ||
      rankTruncated(a) - rankTruncated(b) ||
      (b.facts?.responseMs ?? 0) - (a.facts?.responseMs ?? 0),
  )[0]!;
  if (verdicts.size === 1) return worst;
  const note =
    worst.result === "passed"
      ? `That's the slowest of ${verdicts.size} writes, each hung in turn.`
      : `That's at write ${write}. Earlier writes, such as a handshake or a pool's ping, are handled in time.`;
  return { ...worst, summary: `${worst.summary} ${note}`, facts: worst.facts && { ...worst.facts, write } };
}

export interface SlowBodyObservation extends Exchange {
  /** How long the real body took to send, if it came before the padding. */
  readonly bodyTime: number | undefined;
}

export function checkSlowBody(observation: SlowBodyObservation, conditions: Conditions): Verdict[] {
  const check = "slow-body";
  const verdict = checkLimit(
    check,
    `When the body arrives at one byte per ${byteInterval} ms`,
    observation,
    conditions,
  );
  const timeout = verdict.facts?.timeoutMs;
  if (timeout === undefined || verdict.result !== "passed") return [verdict];
  if (timeout < 2 * byteInterval) {
    const summary = `The service doesn't wait for a slow body: ${formatOutcome(observation.request)}.`;
    return [{ check, result: "noted", summary }];
  }
  if (
    observation.bodyTime !== undefined &&
    Math.abs(timeout - observation.bodyTime) < 3 * byteInterval + conditions.stall
  ) {
    const summary = "The service stopped reading at the end of the real body, so no deadline was tested.";
    return [{ check, result: "unknown", summary, hint: "Use a request that gets a longer response." }];
  }
  // A stall leaves a gap between two bytes, which even a plain read timeout would catch.
  return [discardIfStalled(verdict, conditions, (timeout - byteInterval) / 2)];
}

export interface CancelObservation {
  /** How long the service kept calling a hung dependency after its caller disconnected. */
  readonly afterDisconnect: number;
  /** The same measurement for a caller that stayed connected, up to the end of the observation. */
  readonly control: number;
}

export function checkCancel({ afterDisconnect, control }: CancelObservation, conditions: Conditions): Verdict[] {
  const [check, when, time] = ["cancel", "When the caller disconnects", formatTime(afterDisconnect)] as const;
  if (conditions.exit !== undefined) return [createCrashVerdict(check, when, conditions.exit)];
  const canceled = afterDisconnect < control / 2 && control - afterDisconnect > 200;
  // Not a failure: it's often better to finish a write, and a short timeout wastes little.
  const verdict: Verdict = canceled
    ? { check, result: "passed", summary: `${when}, the call is canceled after ${time}.` }
    : { check, result: "noted", summary: `${when}, the call continues for at least ${time}.` };
  return [discardIfStalled(verdict, conditions, Math.max(100, control / 4))];
}
