import { getBlockAt } from "./revision.ts";
import type { Revision, Sentence } from "./revision.ts";
import type { Steps } from "./steps.ts";

/** A sentence to search for, with whatever is known about its old location. */
export interface SourceSentence {
  readonly plain: string;
  readonly stems: readonly string[];
  /** The chapter ID. */
  readonly chapter: string;
  readonly section: string | undefined;
  /** The block's hash, if known. */
  readonly hash: string | undefined;
  /** The normalized text before and after the sentence, if known. */
  readonly before: string;
  readonly after: string;
}

/** Characters of context stored on each side of a quote. Hypothesis uses the same length. */
export const contextLength = 32;

/** Returns the normalized text around a sentence, crossing block boundaries but not chapter boundaries. */
export function getContext(
  revision: Revision,
  { order, chapter }: Sentence,
): { readonly before: string; readonly after: string } {
  const gather = (step: 1 | -1): string => {
    let text = "";
    for (let index = order + step; text.length < contextLength; index += step) {
      const neighbor = revision.sentences[index];
      if (neighbor === undefined || neighbor.chapter !== chapter) break;
      text = step === 1 ? `${text} ${neighbor.plain}` : `${neighbor.plain} ${text}`;
    }
    text = text.trim();
    return step === 1 ? text.slice(0, contextLength) : text.slice(-contextLength);
  };
  return { before: gather(-1), after: gather(1) };
}

/** Converts every sentence of an old revision to a source, in order. */
export function* listSourceSentences(revision: Revision): Steps<readonly SourceSentence[]> {
  const sources: SourceSentence[] = [];
  for (const sentence of revision.sentences) {
    yield;
    const { hash, section } = getBlockAt(revision, sentence);
    sources.push({
      plain: sentence.plain,
      stems: sentence.stems,
      chapter: revision.chapters[sentence.chapter]!.id,
      section,
      hash,
      ...getContext(revision, sentence),
    });
  }
  return sources;
}

/** Returns the fraction of the shorter context that matches, comparing outward from the sentence. */
export function scoreContextAgreement(oldContext: string, newContext: string, side: "before" | "after"): number {
  const length = Math.min(oldContext.length, newContext.length, contextLength);
  if (length === 0) return oldContext === newContext ? 1 : 0;
  let same = 0;
  while (same < length) {
    const equal =
      side === "after" ? oldContext[same] === newContext[same] : oldContext.at(-1 - same) === newContext.at(-1 - same);
    if (!equal) break;
    same += 1;
  }
  return same / length;
}
