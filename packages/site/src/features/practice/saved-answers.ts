import type { QuestionGrading } from "@fieldbook/content/browser";
import { loadItem, parseFields, storeItem } from "../../shared/storage.ts";

/** A reader's answers to one question. An answer is a number, or a choice's position. */
export interface Answers {
  readonly first: number;
  /** The time of the first answer in Unix milliseconds, or 0 if it's unknown. In an account, it's by the server's clock. */
  readonly firstAt: number;
  readonly latest: number;
  /** The day of the latest right answer, such as "2027-01-31", if it's known. */
  readonly rightOn?: string | undefined;
  /** The day of the latest wrong answer, if it's known. */
  readonly wrongOn?: string | undefined;
}

/**
 * Holds a question's `Answers` as JSON. When you change that format, change the version and keep the prefix before it.
 * Tabs share their sync state, so a tab that's open during an upgrade would report a key that it doesn't know as deleted.
 * That tab can't merge the new format either, so update `canMergeWork` too.
 */
export const getQuestionKey = (id: string): string => `fieldbook-question:v2:${id}`;

export const isAccepted = ({ accept: [low, high] }: QuestionGrading, answer: number): boolean =>
  low <= answer && answer <= high;

const toDay = (value: unknown): string | undefined =>
  typeof value === "string" && !Number.isNaN(Date.parse(value)) ? value : undefined;

/**
 * Reads a record's days. A record can have nothing else, if they were set aside on a shared browser and its answers are
 * still to come from the account.
 */
export function parseDays(text: string | null | undefined): Pick<Answers, "rightOn" | "wrongOn"> {
  const { rightOn, wrongOn } = parseFields(text);
  return { rightOn: toDay(rightOn), wrongOn: toDay(wrongOn) };
}

export function parseAnswers(text: string | null | undefined): Answers | undefined {
  const { first, firstAt, latest } = parseFields(text);
  if (typeof first !== "number" || typeof firstAt !== "number" || typeof latest !== "number") return undefined;
  return { first, firstAt, latest, ...parseDays(text) };
}

/** Gives equal answers the same text in every browser, because syncing compares the text. */
export const formatAnswers = ({ first, firstAt, latest, rightOn, wrongOn }: Partial<Answers>): string =>
  JSON.stringify({ first, firstAt, latest, rightOn, wrongOn });

export const loadAnswers = ({ id }: QuestionGrading) => parseAnswers(loadItem(getQuestionKey(id)));

export const findLaterDay = (a: string | undefined, b: string | undefined): string | undefined =>
  (a ?? "") > (b ?? "") ? a : b;

/**
 * Merges two stored copies of a question's answers, where null is a reset. The first answer has its own time, because
 * the older copy doesn't always have it:
 *
 *     Browser A   answers 0 at 9:00, and then 2 at 9:20
 *     Browser B   answers 1 at 9:10
 */
export function mergeAnswers(olderText: string | null, newerText: string | null): string | null {
  if (olderText === null || newerText === null) return newerText;
  const [older, newer] = [parseAnswers(olderText), parseAnswers(newerText)];
  const [olderDays, newerDays] = [parseDays(olderText), parseDays(newerText)];
  return formatAnswers({
    ...((older?.firstAt ?? Infinity) <= (newer?.firstAt ?? Infinity) ? older : newer),
    latest: (newer ?? older)?.latest,
    rightOn: findLaterDay(olderDays.rightOn, newerDays.rightOn),
    wrongOn: findLaterDay(olderDays.wrongOn, newerDays.wrongOn),
  });
}

/** Returns the date in the reader's time zone, because a day in UTC can end in the middle of their afternoon. */
function getToday(): string {
  const now = new Date();
  return new Date(now.getTime() - now.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
}

export function saveAnswer(grading: QuestionGrading, answer: number): void {
  const text = loadItem(getQuestionKey(grading.id));
  const saved = parseAnswers(text) ?? { first: answer, firstAt: Date.now(), ...parseDays(text) };
  const day = isAccepted(grading, answer) ? { rightOn: getToday() } : { wrongOn: getToday() };
  storeItem(getQuestionKey(grading.id), formatAnswers({ ...saved, latest: answer, ...day }));
}

/**
 * Returns how well the reader knows a question. A miss stays until a right answer on a later day, because one on the
 * same day may have been copied from the correction. An unknown day counts as long ago.
 */
export function getStanding(grading: QuestionGrading): "new" | "wrong" | "corrected" | "known" {
  const saved = loadAnswers(grading);
  if (saved === undefined) return "new";
  if (!isAccepted(grading, saved.latest)) return "wrong";
  if (saved.wrongOn === undefined && isAccepted(grading, saved.first)) return "known";
  return (saved.rightOn ?? "") > (saved.wrongOn ?? "") ? "known" : "corrected";
}
