import type { QuestionGrading } from "@fieldbook/content/browser";
import { loadItem, storeItem } from "../../shared/storage.ts";

/** Holds the reader's first and latest answers, separated by a space. */
export const getQuestionKey = (id: string): string => `fieldbook-question:${id}`;

/**
 * Holds the day of the latest right or wrong answer, such as "2027-01-31". It shares the answers' prefix, so earlier
 * releases import, sync, and reset it with them. A question's ID has no colon.
 */
const getDayKey = (id: string, verdict: "right" | "wrong"): string => getQuestionKey(`${id}:${verdict}-on`);

/** Starts the keys that date first answers, which only syncing uses. */
export const firstAnswerPrefix = "fieldbook-first-answer:";

export const isAccepted = ({ accept: [low, high] }: QuestionGrading, answer: number): boolean =>
  low <= answer && answer <= high;

export function parseAnswers(
  text: string | null | undefined,
): { readonly first: number; readonly latest: number } | undefined {
  const saved = /^(\d+) (\d+)$/.exec(text ?? "");
  return saved === null ? undefined : { first: Number(saved[1]), latest: Number(saved[2]) };
}

export const loadAnswers = ({ id }: QuestionGrading) => parseAnswers(loadItem(getQuestionKey(id)));

/**
 * Merges two browsers' answers to a question, so that being asked again in one doesn't change the first answer.
 *
 * @param answeredFirst Whichever of the two copies has the earlier first answer.
 */
export function mergeAnswers(older: string | null, newer: string | null, answeredFirst = older): string | null {
  const first = parseAnswers(answeredFirst)?.first;
  const latest = parseAnswers(newer)?.latest;
  return older === null || first === undefined || latest === undefined ? newer : `${first} ${latest}`;
}

/** Returns the date in the reader's time zone, because a day in UTC can end in the middle of their afternoon. */
function getToday(): string {
  const now = new Date();
  return new Date(now.getTime() - now.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
}

function loadDay({ id }: QuestionGrading, verdict: "right" | "wrong"): number | undefined {
  const day = Date.parse(loadItem(getDayKey(id, verdict)) ?? "");
  return Number.isNaN(day) ? undefined : day;
}

export function saveAnswer(grading: QuestionGrading, answer: number): void {
  storeItem(getQuestionKey(grading.id), `${loadAnswers(grading)?.first ?? answer} ${answer}`);
  storeItem(getDayKey(grading.id, isAccepted(grading, answer) ? "right" : "wrong"), getToday());
}

/**
 * Returns how well the reader knows a question. A miss stays until a right answer on a later day, because one on the
 * same day may have been copied from the correction. Earlier releases stored no days, so their misses count as old.
 */
export function getStanding(grading: QuestionGrading): "new" | "wrong" | "corrected" | "known" {
  const saved = loadAnswers(grading);
  if (saved === undefined) return "new";
  if (!isAccepted(grading, saved.latest)) return "wrong";
  const wrongOn = loadDay(grading, "wrong");
  if (wrongOn === undefined && isAccepted(grading, saved.first)) return "known";
  return (loadDay(grading, "right") ?? 0) > (wrongOn ?? 0) ? "known" : "corrected";
}
