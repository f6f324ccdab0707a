// Makes copies of a request that differ in one value. An exact copy can't reveal an update that overwrites another.
import type { Effect } from "../data/effects.ts";
import { listValues, replaceValues } from "../requests/values.ts";
import type { RequestValue } from "../requests/values.ts";
import type { Step } from "../types.ts";

export interface ChangedCopy {
  readonly step: Step;
  /** The new value, as it appears in the request. */
  readonly value: string;
  /** Whether a run stored the new value. A service may accept a field and ignore it. */
  readonly isApplied?: (effect: Effect) => boolean;
}

const maxPerPart = 6;

/** Returns a similar value in the same format, so that it's likely to be valid. */
export function changeValue(text: string): string {
  if (text === "true" || text === "false") return String(text === "false");
  return text.replace(/[\da-z]+/i, (word) => {
    if (/^\d{1,15}$/.test(word)) return String(Number(word) + 1).padStart(word.length, "0");
    // These steps keep a hex digit a hex digit.
    const last = word.at(-1)!;
    return word.slice(0, -1) + String.fromCodePoint(last.codePointAt(0)! + (/[9fz]/i.test(last) ? -1 : 1));
  });
}

function changeEach(step: Step, isWanted: (part: RequestValue["part"]) => boolean): ChangedCopy[] {
  return listValues(step).flatMap((old) => {
    const text = changeValue(old.text);
    if (!isWanted(old.part) || text === old.text) return [];
    const isQuoted = old.part === "body" && step.body[old.start - 1] === '"';
    return [{ value: isQuoted ? `"${text}"` : text, step: replaceValues(step, [[old, text]]) }];
  });
}

/** Lists the copies to try. Values from the body and the URL alternate, with the end of the URL first. */
export function listChangedCopies(step: Step): ChangedCopy[] {
  const bodies = changeEach(step, (part) => part === "body");
  const paths = changeEach(step, (part) => part === "path").toReversed();
  const pairs = Array.from({ length: maxPerPart }, (_item, index) => [bodies[index], paths[index]]);
  return pairs.flat().filter((copy) => copy !== undefined);
}

/** With the same idempotency key, every other copy is only a retry. A header may be secret, so only its name is shown. */
export function listHeaderCopies(step: Step): ChangedCopy[] {
  const copies = step.headers.flatMap(([name], index) =>
    // Wrong credentials could lock the account.
    name === "authorization" || name === "cookie"
      ? []
      : changeEach(step, (part) => part === index).map((copy) => ({ step: copy.step, value: `another ${name}` })),
  );
  return copies.slice(0, maxPerPart);
}
