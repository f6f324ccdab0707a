import { decisionsKey, parseEntries } from "../decision/entry-keys.ts";
import { pinSignatures } from "../decision/signed-numbers.ts";
import { getQuestionKey } from "../practice/saved-answers.ts";
import { convertAnswers, groupOldAnswerKeys, isOldAnswerKey } from "./old-answers.ts";

/**
 * Converts a reader's work from any release to today's format. It runs wherever work arrives: in a progress file, in
 * the browser's storage (`account/upgrade-storage.ts`), and in an account (`account/upgrade-account.ts`).
 *
 * @param entries Values by storage key. Anything that's already in today's format is returned as it is.
 * @param getAnswerTime Returns the time by which a question had been answered, for an answer that has no time.
 */
export function upgradeEntries(
  entries: ReadonlyMap<string, string>,
  getAnswerTime: (id: string) => number = () => 0,
): ReadonlyMap<string, string> {
  const upgraded = new Map([...entries].filter(([key]) => !isOldAnswerKey(key)));
  for (const id of groupOldAnswerKeys(entries.keys()).keys()) {
    const answers = convertAnswers(id, (key) => entries.get(key), getAnswerTime(id));
    if (answers !== null && !upgraded.has(getQuestionKey(id))) upgraded.set(getQuestionKey(id), answers);
  }
  const decisions = parseEntries(entries.get(decisionsKey));
  const pinned = pinSignatures(decisions);
  if (pinned !== decisions) upgraded.set(decisionsKey, JSON.stringify(pinned));
  return upgraded;
}
