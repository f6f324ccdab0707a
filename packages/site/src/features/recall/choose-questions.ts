/** Chooses questions by what the reader has read and answered. */
import { isDone } from "../course/progress.ts";
import { getStanding } from "../practice/saved-answers.ts";
import { refresherSize } from "../course/resume-data.ts";
import type { Candidate, Substitutes } from "./recall-data.ts";

const isMissed = (question: Candidate): boolean => ["wrong", "corrected"].includes(getStanding(question));

/**
 * Returns a better question than the page's own choice from an earlier lesson, if there is one.
 *
 * @param step The step key of the lesson that the page's own question comes from.
 */
export function findSubstitute(step: string, { ifMissed, ifUnread }: Substitutes): Candidate | undefined {
  const missed = ifMissed.find(isMissed);
  if (missed !== undefined || isDone(step)) return missed;
  return ifUnread.find((question) => isDone(question.step) && getStanding(question) === "new");
}

/** The lowest is asked first. */
const priorities = { wrong: 0, new: 1, corrected: 1, known: 2 } as const;

/** Chooses five questions from finished lessons, by priority and then at random. It only repeats a lesson if it has to. */
export function chooseRefresher(questions: readonly Candidate[], random = Math.random): readonly Candidate[] {
  const ranked = questions
    .filter(({ step }) => isDone(step))
    .map((question) => ({ question, rank: priorities[getStanding(question)] + random() }))
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ question }) => question);
  const onePerLesson = ranked.filter((question) => question === ranked.find(({ step }) => step === question.step));
  return [...new Set([...onePerLesson, ...ranked])].slice(0, refresherSize);
}
