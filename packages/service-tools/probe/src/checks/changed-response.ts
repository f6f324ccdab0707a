// Decides whether a successful response told the client that something went differently.
import { differ, listTables } from "../data/effects.ts";
import { uuid } from "../data/normalizer.ts";
import type { DataHints, Normalizer } from "../data/normalizer.ts";
import { time } from "../data/times.ts";
import type { Response } from "../types.ts";
import type { Alarm } from "./alarm.ts";
import { succeedsLike } from "./runs.ts";
import type { Baseline } from "./runs.ts";

type CleanRuns = Pick<Baseline, "once" | "twice">;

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

/** Whether a value differs in a part that's the same in all the clean responses. */
function differsFromAll(actual: unknown, clean: readonly unknown[], hints: DataHints): boolean {
  const isAbsent = actual === undefined || actual === null;
  if (clean.every(isObject)) {
    if (isAbsent && !Array.isArray(clean[0])) return differsFromAll({}, clean, hints);
    if (!isObject(actual)) return true;
    const first = clean[0]!;
    const hasFixedKeys = clean.every((other) => haveSameKeys(first, other));
    if (Array.isArray(first) && !hasFixedKeys) return false;
    if (Array.isArray(first) && !haveSameKeys(first, actual)) return true;
    return Object.keys(hasFixedKeys ? { ...first, ...actual } : first).some((key) => {
      const values = clean.map((other) => other[key]);
      return !durationField.test(key) && differsFromAll(actual[key], values, hints);
    });
  }
  const usual = new Set(clean.map((value) => maskGenerated(value, hints)));
  const isGenerated = usual.size > 1 || usual.has("*") || usual.has('"*"');
  // A swallowed error leaves the ID absent or null, so neither tells the client that the write failed.
  if (isGenerated && isAbsent) return false;
  if (usual.size === 1) return !usual.has(maskGenerated(actual, hints));
  return clean.every((value) => typeof value !== typeof actual);
}

/** If a second copy does the work again, its response shows which fields are running totals or growing lists. */
function listCleanResponses({ once, twice }: CleanRuns, normalizer: Normalizer): Response[] {
  const responses = [once.responses[0]!, (once.varied ?? once).responses[0]!];
  if (twice === undefined || !succeedsLike(twice.responses[1]!, once)) return responses;
  const changedAgain = listTables(normalizer.compare(once.effect, twice.effect));
  const repeatsWork = normalizer.listChangedTables(once.effect).every((table) => changedAgain.includes(table));
  return repeatsWork ? [...responses, twice.responses[1]!] : responses;
}

/**
 * A missing write is for review if the response may have reported it.
 *
 * Example: clean runs return `{"id":1,"deleted":1}` and `{"id":508,"deleted":1}`. After a fault, `{"id":2,"deleted":0}`
 * is for review, and `{"id":2,"deleted":1}` still fails.
 */
export function reviewIfResponseChanged(
  alarm: Alarm,
  response: Response,
  runs: CleanRuns,
  normalizer: Normalizer,
): Alarm {
  const responses = [response, ...listCleanResponses(runs, normalizer)];
  const [actual, ...clean] = responses.map(({ status, body }) => ({ status, body }));
  if (!differsFromAll(actual, clean, normalizer.hints)) return alarm;
  const fix = "The response differs from the usual one. Unless it tells the client what wasn't done, fail the request.";
  return { ...alarm, needsReview: true, fix };
}
