import type { QuestionGrading } from "@fieldbook/content/internal";
import { loadItem, storeItem } from "../../shared/storage.ts";

/** Holds the reader's first and latest answers, separated by a space. */
export const getQuestionKey = (id: string): string => `fieldbook-question:${id}`;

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

export const saveAnswer = (grading: QuestionGrading, answer: number): void =>
  storeItem(getQuestionKey(grading.id), `${loadAnswers(grading)?.first ?? answer} ${answer}`);
