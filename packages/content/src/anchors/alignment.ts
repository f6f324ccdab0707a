import { getBlockAt } from "./revision.ts";
import type { Revision, Sentence } from "./revision.ts";
import { Similarity } from "./similarity.ts";
import { scoreContextAgreement, getContext } from "./source-sentence.ts";
import type { SourceSentence } from "./source-sentence.ts";
import type { Steps } from "./steps.ts";

/** A sentence's match in the new revision. */
export interface SentenceMatch {
  readonly candidate: Sentence;
  readonly exact: boolean;
  /** From 0 to 1. */
  readonly similarity: number;
  /** How well its neighbors match the old ones, from 0 to 1. */
  readonly context: number;
}

/** Minimum similarity for a match. Tuned on half of the corpus. */
export interface Thresholds {
  /** Applies when none of the neighbors match. */
  readonly withoutContext: number;
  /** Applies when both neighbors match. Partial matches interpolate linearly between the two thresholds. */
  readonly withContext: number;
}

/**
 * With the full old text, exact matches are taken first and the other sentences compete for the rest, so the thresholds
 * can be low.
 */
const thresholdsWithText: Thresholds = { withoutContext: 0.36, withContext: 0.28 };

/** Used when only the quote is available. */
const thresholdsWithQuote: Thresholds = { withoutContext: 0.6, withContext: 0.3 };

/** Shorter sentences are too ambiguous to match without their position. */
const minWords = 4;
/** Maximum number of candidates with shared words to compare in full. */
const maxCandidates = 8;
/** How many sentences away to look for a matched neighbor. */
const maxNeighborDistance = 3;
/** Minimum similarity between a sentence and the part of a merged sentence that its other sources don't account for. */
const minRemainderSimilarity = 0.25;
/** Minimum similarity for suggesting the closest sentence, unless it's between the old neighbors. */
const minClosestSimilarity = 0.15;
/**
 * Minimum similarity for a suggestion between the old neighbors. In the written corpus, this excludes 1% of correct
 * matches and one in six sentences that replaced deleted text. Above it, the two groups score alike, so a higher
 * threshold would lose as many correct matches as wrong ones.
 */
const minSuggestedSimilarity = 0.09;

interface Pair {
  readonly source: number;
  readonly candidate: Sentence;
  readonly similarity: number;
  readonly context: number;
}

type ScoredPair = Pair & { readonly score: number };

/** Matches sentences against a revision: exact matches first, then the most similar sentence above a threshold. */
export class Alignment {
  readonly #sources: readonly SourceSentence[];
  readonly #revision: Revision;
  /** Whether the sources are the entire old text, in order. */
  readonly #hasFullText: boolean;
  readonly #similarity: Similarity;
  readonly #thresholds: Thresholds;
  readonly #matches: (SentenceMatch | undefined)[];
  readonly #claimed = new Map<Sentence, number[]>();
  readonly #similarities = new Map<number, Map<Sentence, number>>();

  constructor(sources: readonly SourceSentence[], revision: Revision, hasFullText: boolean, thresholds?: Thresholds) {
    this.#sources = sources;
    this.#revision = revision;
    this.#hasFullText = hasFullText;
    this.#similarity = new Similarity(revision);
    this.#thresholds = thresholds ?? (hasFullText ? thresholdsWithText : thresholdsWithQuote);
    this.#matches = Array.from({ length: sources.length });
  }

  /** Returns each source's match, or `undefined` if it has none. */
  *run(): Steps<readonly (SentenceMatch | undefined)[]> {
    yield* this.#takeExact("unique");
    yield* this.#takeExact("any");
    // Take the most confident matches first, because they give their neighbors more context.
    for (const margin of [0.15, 0, 0]) yield* this.#takeSimilar(margin);
    return this.#matches;
  }

  /** Returns the closest sentence to an unmatched source, or `undefined` if nothing comes close. */
  nearest(source: number): Sentence | undefined {
    let best: Pair | undefined;
    for (const candidate of this.#candidates(source)) {
      const pair = this.#compare(source, candidate);
      if (
        pair.similarity + minClosestSimilarity * pair.context >= minClosestSimilarity &&
        (best === undefined || scorePair(pair) > scorePair(best))
      )
        best = pair;
    }
    return best !== undefined && best.similarity >= minSuggestedSimilarity ? best.candidate : undefined;
  }

  #take({ source, candidate, similarity, context }: Pair, exact: boolean): void {
    this.#matches[source] = { candidate, exact, similarity, context };
    const claimants = this.#claimed.get(candidate);
    if (claimants === undefined) this.#claimed.set(candidate, [source]);
    else claimants.push(source);
  }

  /**
   * Scores 1 if the candidate is next to the neighbor's match, less if it's farther away, and 0 if it's out of range.
   */
  #neighborScore(source: number, candidate: Sentence, step: 1 | -1): number {
    const { chapter } = this.#sources[source]!;
    for (let distance = 1; distance <= maxNeighborDistance; distance += 1) {
      const neighbor = this.#sources[source + step * distance];
      if (neighbor === undefined || neighbor.chapter !== chapter) {
        const edge = this.#revision.sentences[candidate.order + step];
        const atEdge = edge === undefined || edge.chapter !== candidate.chapter;
        return atEdge && this.#revision.chapters[candidate.chapter]!.id === chapter ? 1 : 0;
      }
      const match = this.#matches[source + step * distance];
      if (match === undefined) continue;
      const gap = (match.candidate.order - candidate.order) * step;
      if (match.candidate.chapter !== candidate.chapter) return 0;
      if (gap === 1) return 1;
      if (gap >= 0 && gap <= distance + maxNeighborDistance) return 0.7;
      return match.candidate.block === candidate.block ? 0.5 : 0;
    }
    return 0;
  }

  #context(source: number, candidate: Sentence): number {
    if (this.#hasFullText)
      return (this.#neighborScore(source, candidate, -1) + this.#neighborScore(source, candidate, 1)) / 2;
    const { before, after } = this.#sources[source]!;
    const around = getContext(this.#revision, candidate);
    const scoreSide = (side: "before" | "after", oldContext: string): number =>
      Math.min(1, 2 * scoreContextAgreement(oldContext, around[side], side));
    return (scoreSide("before", before) + scoreSide("after", after)) / 2;
  }

  /** Breaks ties between identical sentences in favor of the original location. */
  #positionScore(source: number, candidate: Sentence, context: number): number {
    const { chapter, section, hash } = this.#sources[source]!;
    const block = getBlockAt(this.#revision, candidate);
    const sameChapter = this.#revision.chapters[candidate.chapter]!.id === chapter;
    return (
      4 * context +
      (block.hash === hash ? 2 : 0) +
      (sameChapter ? 1 : 0) +
      (sameChapter && block.section === section ? 1 : 0)
    );
  }

  *#takeExact(mode: "unique" | "any"): Steps {
    const byPlain = new Map<string, number[]>();
    for (const [source, { plain }] of this.#sources.entries()) {
      if (this.#matches[source] !== undefined) continue;
      const same = byPlain.get(plain);
      if (same === undefined) byPlain.set(plain, [source]);
      else same.push(source);
    }
    for (const [plain, sources] of byPlain) {
      const occurrences = this.#revision.byPlain.get(plain) ?? [];
      if (this.#hasFullText) {
        const unique = occurrences.length === 1 && sources.length === 1;
        if (unique === (mode === "unique")) yield* this.#matchIdentical(sources, occurrences);
      } else {
        for (const source of sources) yield* this.#matchIdentical([source], occurrences);
      }
    }
  }

  /** Assigns each of several identical sentences to a separate match, best score first. */
  *#matchIdentical(sources: readonly number[], occurrences: readonly Sentence[]): Steps {
    const remaining = new Set(occurrences.filter((candidate) => !this.#hasFullText || !this.#claimed.has(candidate)));
    const waiting = new Set(sources);
    while (remaining.size > 0 && waiting.size > 0) {
      let best: ScoredPair | undefined;
      for (const source of waiting) {
        yield;
        best = this.#findBetterPair(source, remaining, best);
      }
      if (best === undefined || !this.#isTrustworthy(best)) return;
      this.#take(best, true);
      waiting.delete(best.source);
      remaining.delete(best.candidate);
    }
  }

  /** Returns a source's best pair if it beats `best`. This hot loop is slower inside a generator. */
  #findBetterPair(source: number, candidates: ReadonlySet<Sentence>, best: ScoredPair | undefined) {
    let result = best;
    for (const candidate of candidates) {
      const context = this.#context(source, candidate);
      const score = this.#positionScore(source, candidate, context);
      if (result === undefined || score > result.score) result = { source, candidate, similarity: 1, context, score };
    }
    return result;
  }

  /** Whether an exact match can be trusted. A short sentence could appear elsewhere by coincidence. */
  #isTrustworthy({ source, candidate, context }: Pair): boolean {
    const { stems, chapter, section } = this.#sources[source]!;
    if (stems.length >= minWords || context >= 0.5) return true;
    if (this.#revision.chapters[candidate.chapter]!.id !== chapter) return false;
    return this.#hasFullText || getBlockAt(this.#revision, candidate).section === section;
  }

  *#takeSimilar(margin: number): Steps {
    const pairs: Pair[] = [];
    for (const source of this.#sources.keys()) {
      if (this.#matches[source] !== undefined) continue;
      yield;
      for (const candidate of this.#candidates(source)) {
        const pair = this.#compare(source, candidate);
        if (pair.similarity >= this.#threshold(pair) + margin) pairs.push(pair);
      }
    }
    pairs.sort((a, b) => scorePair(b) - scorePair(a) || a.source - b.source);
    for (const pair of pairs) {
      if (this.#matches[pair.source] === undefined && this.#isAvailable(pair)) this.#take(pair, false);
    }
  }

  #threshold({ source, candidate, context }: Pair): number {
    const { withoutContext, withContext } = this.#thresholds;
    const words = Math.min(this.#sources[source]!.stems.length, candidate.stems.length);
    if (words < minWords && context < 0.5) return 2;
    return withoutContext - (withoutContext - withContext) * context;
  }

  #compare(source: number, candidate: Sentence): Pair {
    const cache = this.#similarities.get(source) ?? new Map<Sentence, number>();
    this.#similarities.set(source, cache);
    let similarity = cache.get(candidate);
    if (similarity === undefined) {
      similarity = this.#similarity.of(this.#sources[source]!, candidate);
      cache.set(candidate, similarity);
    }
    return { source, candidate, similarity, context: this.#context(source, candidate) };
  }

  /** Whether the candidate is unclaimed, or is a merge of several sentences that includes this source. */
  #isAvailable({ source, candidate }: Pair): boolean {
    const claimants = this.#claimed.get(candidate);
    if (claimants === undefined || !this.#hasFullText) return true;
    if (claimants.some((claimant) => this.#matches[claimant]!.exact)) return false;
    if (claimants.some((claimant) => Math.abs(claimant - source) > maxNeighborDistance)) return false;
    const rest = without(
      candidate.stems,
      claimants.flatMap((claimant) => this.#sources[claimant]!.stems),
    );
    return this.#similarity.words(this.#sources[source]!, { plain: "", stems: rest }) >= minRemainderSimilarity;
  }

  /** Returns the sentences with the highest weighted word overlap, plus those at the expected position. */
  #candidates(source: number): ReadonlySet<Sentence> {
    const shared = new Map<Sentence, number>();
    for (const stem of new Set(this.#sources[source]!.stems)) {
      const matches = this.#revision.byStem.get(stem) ?? [];
      if (matches.length > 200) continue;
      const weight = this.#similarity.weight(stem);
      for (const candidate of matches) {
        if (this.#hasExactMatch(candidate)) continue;
        shared.set(candidate, (shared.get(candidate) ?? 0) + weight);
      }
    }
    const best = [...shared].sort((a, b) => b[1] - a[1] || a[0].order - b[0].order);
    const candidates = new Set(best.slice(0, maxCandidates).map(([candidate]) => candidate));
    if (this.#hasFullText) for (const candidate of this.#findAtExpectedPosition(source)) candidates.add(candidate);
    return candidates;
  }

  /** Whether the sentence is already an exact match for another source. */
  #hasExactMatch(candidate: Sentence): boolean {
    return (
      this.#hasFullText && (this.#claimed.get(candidate)?.some((claimant) => this.#matches[claimant]!.exact) ?? false)
    );
  }

  #findAtExpectedPosition(source: number): readonly Sentence[] {
    const occurrences: Sentence[] = [];
    for (const step of [-1, 1] as const) {
      const match = this.#matches[source + step];
      if (match === undefined) continue;
      for (const offset of [0, 1, 2]) {
        const candidate = this.#revision.sentences[match.candidate.order - step * offset];
        if (candidate !== undefined && candidate.chapter === match.candidate.chapter && !this.#hasExactMatch(candidate))
          occurrences.push(candidate);
      }
    }
    return occurrences;
  }
}

const scorePair = ({ similarity, context }: Pair): number => similarity + 0.3 * context;

/** Returns the multiset difference of two word lists. */
function without(words: readonly string[], others: readonly string[]): readonly string[] {
  const rest = [...words];
  for (const other of others) {
    const index = rest.indexOf(other);
    if (index >= 0) rest.splice(index, 1);
  }
  return rest;
}
