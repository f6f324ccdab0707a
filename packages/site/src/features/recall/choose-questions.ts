/** Chooses questions by what the reader has read and answered. */
import { isDone } from "../course/progress.ts";
import { isAccepted, loadAnswers } from "../practice/saved-answers.ts";
import { refresherSize } from "../course/resume-data.ts";
import type { Candidate, Substitutes } from "./recall-data.ts";

/** A wrong first answer counts even after a right one, which may have been copied from the correction. */
function wasMissed(question: Candidate): boolean {
  const saved = loadAnswers(question);
  return saved !== undefined && !(isAccepted(question, saved.first) && isAccepted(question, saved.latest));
}

/**
 * Returns a better question than the page's own choice from an earlier lesson, if there is one.
 *
 * @param step The step key of the lesson that the page's own question comes from.
 */
export function findSubstitute(step: string, { ifMissed, ifUnread }: Substitutes): Candidate | undefined {
  const missed = ifMissed.find(wasMissed);
  if (missed !== undefined || isDone(step)) return missed;
  return ifUnread.find((question) => isDone(question.step) && loadAnswers(question) === undefined);
}

/** Returns 0 for a question that's still wrong, 1 for one that's new or was once missed, and 2 for any other. */
function getPriority(question: Candidate): number {
  const saved = loadAnswers(question);
  if (saved === undefined) return 1;
  if (!isAccepted(question, saved.latest)) return 0;
  return wasMissed(question) ? 1 : 2;
}

/** Chooses five questions from finished lessons, by priority and then at random. It only repeats a lesson if it has to. */
export function chooseRefresher(questions: readonly Candidate[], random = Math.random): readonly Candidate[] {
  const ranked = questions
    .filter(({ step }) => isDone(step))
    .map((question) => ({ question, rank: getPriority(question) + random() }))
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ question }) => question);
  const onePerLesson = ranked.filter((question) => question === ranked.find(({ step }) => step === question.step));
  return [...new Set([...onePerLesson, ...ranked])].slice(0, refresherSize);
}
