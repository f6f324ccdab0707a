/** Keeps the time of each first answer on the server's clock, so that a merge can compare two browsers' times. */
import { listKeys } from "../../shared/storage.ts";
import { formatAnswers, getQuestionKey, parseAnswers } from "../practice/saved-answers.ts";
import type { SyncState } from "./sync-state.ts";

export const isQuestion = (key: string): boolean => key.startsWith(getQuestionKey(""));

export function shiftFirstAnswer(storage: Storage, key: string, offsetMs: number): void {
  const answers = parseAnswers(storage.getItem(key));
  // An unknown time stays unknown.
  if (answers === undefined || answers.firstAt === 0) return;
  storage.setItem(key, formatAnswers({ ...answers, firstAt: answers.firstAt + offsetMs }));
}

/** Corrects the times that haven't been saved yet, since a browser only learns the server's clock when it syncs. */
export function correctFirstAnswerTimes(storage: Storage, before: SyncState, clockOffset: number): void {
  for (const key of listKeys(storage).filter(isQuestion))
    if (before.known[key] === undefined) shiftFirstAnswer(storage, key, clockOffset - before.clockOffset);
}
