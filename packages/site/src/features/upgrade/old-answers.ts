/**
 * Reads version 1 of a question's answers, which has up to four keys:
 *
 *     fieldbook-question:ID             "0 2", the first and the latest answer
 *     fieldbook-question:ID:right-on    "2027-01-31", optional
 *     fieldbook-question:ID:wrong-on    "2027-01-30", optional
 *     fieldbook-first-answer:ID:0       the time of the first answer if that was 0, optional
 */
import { formatAnswers } from "../practice/saved-answers.ts";

const [answersPrefix, timePrefix] = ["fieldbook-question:", "fieldbook-first-answer:"];

/** These keys stay in a browser until there's room to convert them, and they're the reader's work until then. */
export const oldAnswerPrefixes = [answersPrefix, timePrefix];

const oldKey = /^fieldbook-(?:question:[^:]+(?::(?:right|wrong)-on)?|first-answer:[^:]+:\d+)$/;

export const isOldAnswerKey = (key: string): boolean => oldKey.test(key);

export const getOldAnswersKey = (id: string): string => answersPrefix + id;

/** Returns the version 1 keys among `keys`, by question ID. */
export function groupOldAnswerKeys(keys: Iterable<string>): ReadonlyMap<string, readonly string[]> {
  const groups = new Map<string, string[]>();
  for (const key of new Set([...keys].filter(isOldAnswerKey))) {
    const id = key.split(":")[1]!;
    groups.set(id, [...(groups.get(id) ?? []), key]);
  }
  return groups;
}

type Read = (key: string) => string | null | undefined;

const readDays = (id: string, read: Read) => ({
  rightOn: read(`${getOldAnswersKey(id)}:right-on`) ?? undefined,
  wrongOn: read(`${getOldAnswersKey(id)}:wrong-on`) ?? undefined,
});

/** Returns a record with only a question's days, or null if it has none. */
export function convertDays(id: string, read: Read): string | null {
  const days = readDays(id, read);
  return (days.rightOn ?? days.wrongOn) === undefined ? null : formatAnswers(days);
}

/**
 * Returns a question's answers in today's format, or null if it has none.
 *
 * @param answeredBy The first answer's time if none is stored, or 0 if that's unknown too.
 */
export function convertAnswers(id: string, read: Read, answeredBy: number): string | null {
  const answers = /^(\d+) (\d+)$/.exec(read(getOldAnswersKey(id)) ?? "");
  if (answers === null) return null;
  const first = Number(answers[1]);
  const time = Number.parseInt(read(`${timePrefix}${id}:${first}`) ?? "", 10);
  return formatAnswers({
    first,
    firstAt: Number.isNaN(time) ? answeredBy : time,
    latest: Number(answers[2]),
    ...readDays(id, read),
  });
}
