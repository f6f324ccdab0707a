import { percentileOfUnsorted, pluralize } from "@fieldbook/kernel/internal";
import type { Verdict } from "../finding.ts";
import { formatOutcome, formatTime } from "../format.ts";
import type { Exchange, RequestRecord } from "../records.ts";
import { getLatency, computeBackoffs, isDenied } from "../records.ts";
import type { Conditions } from "./conditions.ts";
import { busyHint, createCrashVerdict, createInconclusiveVerdict, discardIfStalled } from "./conditions.ts";

/** The number of attempts after which retries count as unlimited, and the fault ends. */
export const maxAttempts = 100;

/** Requests whose first call got one form of `Retry-After`. */
export interface Throttling {
  readonly status: number;
  readonly retryAfterSeconds: number;
  readonly asDate?: boolean;
  readonly exchanges: readonly Exchange[];
}

export interface RetryDetails {
  /** Requests whose first call got a 400. */
  readonly rejected: readonly Exchange[];
  /** For each of several requests, the backoffs before its first few retries. */
  readonly backoffs: readonly (readonly number[])[];
  /** Latencies without a fault, sampled between those requests. */
  readonly controls: readonly number[];
}

export interface RetriesObservation {
  /** A request whose calls all got a 503. */
  readonly unavailable: Exchange;
  /** That request's extra calls to the dependency's other routes, which don't get the fault. */
  readonly diverted?: number;
  readonly throttled: readonly Throttling[];
  /** Only measured if the service retries. */
  readonly details: RetryDetails | undefined;
}

function checkAttempts({ request, calls }: Exchange, diverted: number, conditions: Conditions): Verdict {
  const check = "retries";
  const pausesMs = computeBackoffs(calls).slice(0, 20);
  const facts = { attempts: calls.length, pausesMs, noiseMs: conditions.stall };
  if (calls.length > maxAttempts) {
    return { check, result: "failed", summary: `A 503 is retried at least ${maxAttempts} times.`, facts };
  }
  const backoff = `${pausesMs.slice(0, 6).map(formatTime).join(", ")}${pausesMs.length > 6 ? ", …" : ""}`;
  const policy = calls.length === 1 ? "isn't retried" : `gets ${calls.length} attempts (backoff ${backoff})`;
  const detour =
    diverted === 0 ? "" : `, and causes ${pluralize(diverted, "extra call")} to the dependency's other routes`;
  const summary = `A 503 ${policy}${detour}: ${formatOutcome(request)}.`;
  if (request.outcome === "timeout") {
    const hint = "Set deadline to how long your callers wait, or raise --wait to see whether the retries end.";
    if (conditions.deadline === undefined) return { check, result: "unknown", summary, hint, facts };
  }
  const excess = getLatency(request) - (conditions.deadline ?? Infinity);
  if (excess <= 0) return { check, result: "noted", summary, facts };
  const late = `${summary} Callers only wait ${formatTime(conditions.deadline!)}.`;
  if (excess < (conditions.stall + 20) * calls.length) return { ...createInconclusiveVerdict(check, late), facts };
  return { check, result: "failed", summary: late, facts };
}

/** Returns the range of the values without the largest third, because a busy machine only ever adds time. */
const computeSpread = (values: readonly number[]): number =>
  (percentileOfUnsorted(values, 66) ?? 0) - (percentileOfUnsorted(values, 0) ?? 0);

export function checkJitter(backoffs: readonly number[], controls: readonly number[], lag: number): Verdict {
  const check = "jitter";
  if (backoffs.length < 5) {
    const hint = "A long backoff, a retry budget, or a circuit breaker allowed too few retries. Check the code.";
    return { check, result: "unknown", summary: `Only ${pluralize(backoffs.length, "pause")} to compare.`, hint };
  }
  const median = percentileOfUnsorted(backoffs, 50) ?? 0;
  const spread = computeSpread(backoffs);
  const noise = Math.max(computeSpread(controls), lag);
  const range = `${backoffs.length} pauses from ${formatTime(Math.min(...backoffs))} to ${formatTime(Math.max(...backoffs))}`;
  const facts = { pausesMs: backoffs };
  if (median < 6) return { check, result: "failed", summary: `Retries have no backoff (${range}).`, facts };
  // Jitter of 25% has a spread of about 16%, but a few samples can be close together by chance.
  if (spread < 0.08 * median * Math.min(1, backoffs.length / 20)) {
    return { check, result: "failed", summary: `The backoff has little or no jitter (${range}).`, facts };
  }
  if (spread > 0.1 * median && spread > 20 + 3 * noise) {
    return { check, result: "passed", summary: `The backoff has jitter (${range}).`, facts };
  }
  const summary = `The backoff varies too little to tell jitter from noise (${range}).`;
  const hint = noise > 5 && 3 * noise > spread / 2 ? busyHint : "Randomize the backoff over a wider range.";
  return { check, result: "unknown", summary, hint, facts };
}

/** Checks each retry's backoff, because some clients clamp the early ones to a minimum and only randomize later ones. */
export function checkBackoffs(backoffs: RetryDetails["backoffs"], controls: readonly number[], lag: number): Verdict {
  const verdicts = Array.from({ length: Math.max(1, ...backoffs.map(({ length }) => length)) }, (_, retry) =>
    checkJitter(
      backoffs.flatMap((pauses) => pauses[retry] ?? []),
      controls,
      lag,
    ),
  );
  const index = verdicts.findIndex(({ result }) => result === "passed");
  // Without a pass, this picks the last backoff, which is usually the longest and so the least noisy.
  const verdict = verdicts.at(index)!;
  if (index < 1 || verdicts[0]!.result !== "failed") return verdict;
  return { ...verdict, summary: `${verdict.summary} That's retry ${index + 1}. The first has little or none.` };
}

/** Checks that an unwanted retry never happens. A single one may be a timeout on a busy machine, so require two. */
function checkNoRetry(
  check: "retry-after" | "bad-request",
  retried: readonly boolean[],
  summaries: { readonly passed: string; readonly failed: string },
  stillRetries: boolean,
): Verdict {
  if (retried.length > 1 && retried.every(Boolean)) return { check, result: "failed", summary: summaries.failed };
  if (retried.includes(true)) return createInconclusiveVerdict(check, `${summaries.failed} That happened only once.`);
  if (retried.length > 0 && stillRetries) return { check, result: "passed", summary: summaries.passed };
  const summary = "The service had stopped retrying altogether, so this couldn't be tested.";
  return { check, result: "unknown", summary, hint: "Relax the retry budget or circuit breaker for this test." };
}

/** Returns whether the first retry came sooner than `Retry-After` allows. */
export const retriedEarly = ({ calls }: Exchange, seconds: number): boolean =>
  calls.length > 1 && calls[1]!.start - calls[0]!.start < 950 * seconds;

/** Reports the forms of `Retry-After` that the service handles worst. */
function checkThrottling(throttled: readonly Throttling[], stillRetries: boolean): Verdict {
  const verdicts = throttled.map(({ status, retryAfterSeconds: seconds, asDate, exchanges }) => {
    const delay = computeBackoffs(exchanges.at(-1)?.calls ?? [])[0];
    const reaction = delay === undefined ? "isn't retried" : `is retried after ${formatTime(delay)}`;
    const summary = `A ${status} with ${asDate === true ? `a Retry-After date ${seconds} s ahead` : `Retry-After: ${seconds}`} ${reaction}.`;
    const early = exchanges.map((exchange) => retriedEarly(exchange, seconds));
    return checkNoRetry("retry-after", early, { passed: summary, failed: summary }, stillRetries);
  });
  const worst =
    verdicts.find(({ result }) => result === "failed") ??
    verdicts.find(({ result }) => result === "unknown") ??
    verdicts[0]!;
  const summaries = verdicts.filter(({ result }) => result === worst.result).map(({ summary }) => summary);
  return { ...worst, summary: [...new Set(summaries)].join(" ") };
}

export function checkRetries(
  { unavailable, diverted = 0, throttled, details }: RetriesObservation,
  conditions: Conditions,
): Verdict[] {
  if (conditions.exit !== undefined)
    return [createCrashVerdict("retries", "When a call gets an error", conditions.exit)];
  const attempts = checkAttempts(unavailable, diverted, conditions);
  if (details === undefined) {
    const retriesIfThrottled = throttled.some(({ exchanges }) => exchanges.some(({ calls }) => calls.length > 1));
    return retriesIfThrottled ? [attempts, checkThrottling(throttled, true)] : [attempts];
  }
  const { rejected, backoffs, controls } = details;
  const stillRetries = backoffs.some(({ length }) => length > 0);
  const resent = rejected.map(({ calls }) => calls.length > 1);
  const on400 = { passed: "A 400 isn't retried.", failed: "A 400 is retried." };
  return [
    attempts,
    checkBackoffs(backoffs, controls, conditions.lag),
    checkThrottling(throttled, stillRetries),
    checkNoRetry("bad-request", resent, on400, stillRetries),
  ];
}

export interface BudgetObservation {
  /** The requests sent while every call got a 503. */
  readonly requests: readonly RequestRecord[];
  readonly calls: number;
  /** The increase in calls to the dependency's other routes, which don't get the fault. */
  readonly diverted?: number;
  /** The number of calls per request without a fault. */
  readonly times: number;
  readonly perSecond: number;
}

/** The maximum amplification that passes. It leaves room for a token bucket's initial burst. */
const maxAmplification = 1.5;
/** The retries per second that a budget may allow however little traffic there is. */
const retryAllowance = 10;

export function checkBudget(
  { requests, calls, diverted = 0, times, perSecond }: BudgetObservation,
  conditions: Conditions,
): Verdict[] {
  const [check, when] = ["budget", "While every call gets a 503"] as const;
  if (conditions.exit !== undefined) return [createCrashVerdict(check, when, conditions.exit)];
  const normal = requests.length * times;
  const facts = { callsPerRequest: calls / normal, perSecond };
  const summary = `${when}, ${requests.length} requests cause ${pluralize(calls, "call")} (normally ${normal}).`;
  if (calls > maxAmplification * normal) {
    if (calls - normal > (retryAllowance * requests.length) / perSecond)
      return [{ check, result: "failed", summary, facts }];
    const note = `The service only sustains ${perSecond} requests per second, which may be too few to use up a budget.`;
    return [createInconclusiveVerdict(check, `${summary} ${note}`, "Use a cheaper request or more workers.")];
  }
  if (requests.some(({ outcome }) => outcome === "timeout" || outcome === "closed")) {
    const hint = "Raise --wait, so that every request can finish its retries.";
    return [{ check, result: "unknown", summary: `${summary} Some requests got no response.`, hint }];
  }
  if (calls < normal && requests.some(isDenied)) {
    const hint = "A logged-out user makes no calls. Use a request with an API key, or one that needs no login.";
    return [{ check, result: "unknown", summary: `${summary} The fault may have logged the test user out.`, hint }];
  }
  if (calls + diverted > maxAmplification * normal) {
    // Not a failure, because these calls may be cleanup, such as releasing a reservation.
    const note = `They also cause ${pluralize(diverted, "extra call")} to the dependency's other routes.`;
    const hint = "A fallback to the same dependency adds load just as a retry does. Count it against the retry budget.";
    return [{ check, result: "noted", summary: `${summary} ${note}`, hint, facts }];
  }
  // During a stall, requests run out of time before they can retry.
  return [discardIfStalled({ check, result: "passed", summary, facts }, conditions, calls === normal ? Infinity : 500)];
}
