/** Decides whether a page has a suggestion's change, however it got there. */
import { splitSentences } from "@fieldbook/content/anchors";
import type { AnchorChapter } from "@fieldbook/content/anchors";
import type { ThreadLocation } from "@fieldbook/content/discussion";

/** A suggestion, and the text on each side of its quote when the thread was started. */
export interface SuggestionInContext {
  readonly prefix: string;
  readonly before: string;
  readonly after: string;
  readonly suffix: string;
}

const collapseSpaces = (text: string): string => text.normalize("NFC").replaceAll(/\s+/g, " ").trim();

/** Whether a page has this text, in one block or in several. */
export const hasText = ({ blocks }: AnchorChapter, text: string): boolean =>
  collapseSpaces(blocks.map((block) => block.text).join("\n")).includes(collapseSpaces(text));

interface Sentence {
  readonly text: string;
  /** Whether it's part of the text that the thread is attached to now. */
  readonly isAtThread: boolean;
}

/** A run of whole sentences, as indexes from `start` up to `end`. */
interface Run {
  readonly start: number;
  readonly end: number;
}

/** Returns the run of whole sentences from `start` that has exactly this text, so "Wait 3" never matches "Wait 30". */
function matchRun(sentences: readonly Sentence[], start: number, text: string): Run | undefined {
  let [end, rest] = [start, text === "" ? "" : `${text} `];
  for (; rest !== ""; end += 1) {
    const sentence = sentences[end];
    if (sentence === undefined || !rest.startsWith(`${sentence.text} `)) return undefined;
    rest = rest.slice(sentence.text.length + 1);
  }
  return { start, end };
}

/** Returns each run with this text. An empty text matches before, between, and after the sentences. */
const findRuns = (sentences: readonly Sentence[], text: string): readonly Run[] =>
  Array.from({ length: sentences.length + 1 }, (_, start) => matchRun(sentences, start, text) ?? []).flat();

/** An anchor's prefix or suffix is at most 200 characters, so it never spans more sentences than this. */
const maxContextSentences = 100;

/**
 * Whether the suggested text is where the quote was. It has to be between the same neighbors, or else next to one of
 * them or at the thread's location, with the quote gone from there.
 *
 * For example, a thread on "Drain it. Wait 3 s. Check." suggests "Wait 5 s." for the middle sentence:
 *
 *     Drain it. Wait 5 s. Check.              Published: it's in place, between the prefix and the suffix.
 *     Drain it. Wait 5 s. Retry.              Published: it's nearby, next to one of them.
 *     Drain it. Wait 3 s. Check. Wait 5 s.    Not published: the quote is still in place.
 */
export function isPublished(
  { blocks }: AnchorChapter,
  suggestion: SuggestionInContext,
  location: Pick<ThreadLocation, "block" | "start" | "end">,
): boolean {
  // Where a paragraph wraps is irrelevant, but a suggestion for a command can be all about its spacing.
  const isAboutSpacing = collapseSpaces(suggestion.before) === collapseSpaces(suggestion.after);
  const normalize = isAboutSpacing ? (text: string): string => text.trim() : collapseSpaces;
  const sentences = blocks.flatMap(({ id, kind, text }) =>
    splitSentences(kind === "claim" ? "" : text, kind).map(({ start, end }) => ({
      text: normalize(text.slice(start, end)),
      isAtThread: id === location.block && start < (location.end ?? 0) && (location.start ?? 0) < end,
    })),
  );
  const readText = (start: number, end: number): string =>
    collapseSpaces(
      sentences
        .slice(Math.max(0, start), end)
        .map(({ text }) => text)
        .join(" "),
    );
  const [prefix, suffix] = [collapseSpaces(suggestion.prefix), collapseSpaces(suggestion.suffix)];
  const followsPrefix = ({ start }: Run): boolean =>
    prefix === "" ? start === 0 : readText(start - maxContextSentences, start).endsWith(prefix);
  const precedesSuffix = ({ end }: Run): boolean =>
    suffix === "" ? end === sentences.length : readText(end, end + maxContextSentences).startsWith(suffix);
  const isInPlace = (run: Run): boolean => followsPrefix(run) && precedesSuffix(run);
  const [before, after] = [normalize(suggestion.before), normalize(suggestion.after)];
  const [oldRuns, newRuns] = [findRuns(sentences, before), findRuns(sentences, after)];
  if (oldRuns.some(isInPlace)) return false;
  if (newRuns.some(isInPlace)) return true;
  // What's left after a deletion was already there, so only the text on both sides shows that the rest is gone.
  if (after === "" || ` ${before} `.includes(` ${after} `)) {
    // Another edit may have changed the context, so the closest sentence on each side is enough. It has to be unique
    // on the page, or a parallel section that never had the quote would match.
    const isUnique = (text: string | undefined): text is string =>
      sentences.filter((sentence) => sentence.text === text).length === 1;
    const hasSameNeighbors = (run: Run): boolean => {
      const [previous, next] = [sentences[run.start - 1]?.text, sentences[run.end]?.text];
      return (
        (followsPrefix(run) || (isUnique(previous) && ` ${prefix}`.endsWith(` ${previous}`))) &&
        (precedesSuffix(run) || (isUnique(next) && `${suffix} `.startsWith(`${next} `)))
      );
    };
    return oldRuns.length === 0 && newRuns.some(hasSameNeighbors);
  }
  const isNearby = (run: Run): boolean =>
    followsPrefix(run) ||
    precedesSuffix(run) ||
    sentences.slice(run.start, run.end).some(({ isAtThread }) => isAtThread);
  // Parallel sections often share one side, so a nearby match only counts if the old text isn't nearby as well.
  const remaining = oldRuns.filter(isNearby);
  return newRuns.some(
    (run) => isNearby(run) && remaining.every(({ start, end }) => run.start <= start && end <= run.end),
  );
}
