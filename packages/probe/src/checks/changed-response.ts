// Decides whether a successful response told the client that something went differently.
import { differ } from "../data/effects.ts";
import { uuid } from "../data/normalizer.ts";
import type { DataHints } from "../data/normalizer.ts";
import { time } from "../data/times.ts";
import type { Response } from "../types.ts";
import type { Alarm } from "./alarm.ts";
import type { CleanRun } from "./runs.ts";

/** Two clean runs can share a date, a minute, or a duration, and a fault can still change it. */
const coarseTime = /\d{4}-\d\d-\d\d|\d\d?:\d\d(:\d\d)?|\b\d{10}(\d{3})?\b|\b[\d.]+ ?m?s\b/g;
const durationField = /^(took|elapsed|duration|latency)|(^|_)(ms|time)$|(Ms|Time)$/;

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === "object" && value !== null;
const haveSameKeys = (one: object, other: object): boolean => differ(Object.keys(one), Object.keys(other)).length === 0;

/** A fake's IDs start over in each run, so they only look stable. */
const maskGenerated = (value: unknown, { issuedIds }: DataHints): string =>
  JSON.stringify(value ?? null)
    .replaceAll(uuid, "*")
    .replaceAll(time, "*")
    .replaceAll(coarseTime, "*")
    .replaceAll(/[\w-]+/g, (word) => (issuedIds.has(word) ? "*" : word));

/** Whether a value differs from a clean run's in a part that's the same in a second clean run. */
function differsFromBoth(actual: unknown, clean: unknown, again: unknown, hints: DataHints): boolean {
  if (typeof clean !== typeof again) return false;
  if (typeof actual !== typeof clean) return true;
  if (isObject(actual) && isObject(clean) && isObject(again)) {
    if (haveSameKeys(clean, again) && !haveSameKeys(actual, clean)) return true;
    return Object.keys(clean)
      .filter((key) => !durationField.test(key))
      .some((key) => differsFromBoth(actual[key], clean[key], again[key], hints));
  }
  const usual = maskGenerated(clean, hints);
  return maskGenerated(again, hints) === usual && maskGenerated(actual, hints) !== usual;
}

/**
 * A missing write is for review if the response may have reported it.
 *
 * Example: clean runs return `{"id":1,"deleted":1}` and `{"id":508,"deleted":1}`. After a fault, `{"id":2,"deleted":0}`
 * is for review, and `{"id":2,"deleted":1}` still fails.
 */
export function reviewIfResponseChanged(alarm: Alarm, response: Response, clean: CleanRun, hints: DataHints): Alarm {
  const responses = [response, clean.responses[0]!, (clean.varied ?? clean).responses[0]!];
  const [actual, first, second] = responses.map(({ status, body }) => ({ status, body }));
  if (!differsFromBoth(actual, first, second, hints)) return alarm;
  const fix = "The response differs from the usual one. Unless it tells the client what wasn't done, fail the request.";
  return { ...alarm, needsReview: true, fix };
}
