/**
 * Dates each question's first answer, so that a merge keeps the earliest. The item's own edit time can't show that:
 *
 *     Browser A   answers 0 at 9:00, and then 2 at 9:20   "0 2", edited at 9:20
 *     Browser B   answers 1 at 9:10                       "1 1", edited at 9:10
 *
 * B has the older copy, but A has the first answer. The time is a separate item, which earlier releases ignore, because
 * they can't read an answer in any other format. Its value is in milliseconds, by the server's clock.
 */
import { firstAnswerPrefix, getQuestionKey, parseAnswers } from "../practice/saved-answers.ts";
import { listKeys } from "../../shared/storage.ts";
import { getLastChangeTime } from "./sync-state.ts";
import type { SyncState } from "./sync-state.ts";

export const isQuestion = (key: string): boolean => key.startsWith(getQuestionKey(""));

export const isFirstAnswerTime = (key: string): boolean => key.startsWith(firstAnswerPrefix);

/** The key includes the answer, so that one browser's time is never taken for another's answer. */
function getTimeKey(questionKey: string, answers: string | null): string | undefined {
  const first = parseAnswers(answers)?.first;
  return first === undefined
    ? undefined
    : `${firstAnswerPrefix}${questionKey.slice(getQuestionKey("").length)}:${first}`;
}

function parseTime(text: string | null | undefined): number | undefined {
  const time = Number.parseInt(text ?? "", 10);
  return Number.isNaN(time) ? undefined : time;
}

/** Dates a question's first answer after an edit. Call it before `state` records that edit. */
export function recordFirstAnswer(storage: Storage, state: SyncState, key: string, previous: string | null): void {
  const timeKey = getTimeKey(key, storage.getItem(key));
  if (timeKey === undefined) return;
  if (previous === null) storage.setItem(timeKey, String(Date.now() + state.clockOffset));
  // An answer from an earlier release was given by the time of its last edit, which this edit is about to replace.
  else if (storage.getItem(timeKey) === null) storage.setItem(timeKey, String(getLastChangeTime(state, key, previous)));
}

/** Corrects the times that haven't been saved yet, since a browser only learns the server's clock when it syncs. */
export function correctFirstAnswerTimes(storage: Storage, before: SyncState, clockOffset: number): void {
  for (const key of listKeys(storage).filter(isFirstAnswerTime)) {
    const time = parseTime(storage.getItem(key));
    // Zero means that the answer is too old to have a time.
    if (time === undefined || time === 0 || before.known[key] !== undefined) continue;
    storage.setItem(key, String(time + clockOffset - before.clockOffset));
  }
}

/** Returns the time of a copy's first answer, or `undefined` if an earlier release wrote it. */
export function findFirstAnswerTime(
  read: (key: string) => string | null | undefined,
  questionKey: string,
  answers: string | null,
): number | undefined {
  const timeKey = getTimeKey(questionKey, answers);
  return timeKey === undefined ? undefined : parseTime(read(timeKey));
}

/** Merges two browsers' times for the same first answer. */
export const keepEarlierTime = (local: string | null, remote: string | null): string | null =>
  (parseTime(local) ?? Infinity) < (parseTime(remote) ?? Infinity) ? local : remote;
