/** Decides when a company's own section goes ahead of the handbook's. */
import { getPageId } from "./sections.ts";
import type { SearchEntry } from "./sections.ts";

/** The fraction of a query's words that a section contains, from 0 to 1, weighted by their rarity. */
export interface Coverage {
  /** Anywhere in the section. */
  readonly inText: number;
  /** In its page's name, its heading, or its questions. */
  readonly inSubject: number;
  /** In its page's name. */
  readonly inPageName: number;
  /** The number of the query's words in its page's name. */
  readonly pageNameWords: number;
}

const phrasalVerbs =
  /\b(fail|fall|roll|back|log|sign|set|shut|start|clean|switch|cut)[- ](over|back|out|up|in|down)\b/gi;

/** Returns the nouns for a heading's phrasal verbs, since people search for "failover" to find "Fail over the ledger." */
export const joinPhrasalVerbs = (heading: string): string[] =>
  [...heading.matchAll(phrasalVerbs)].map(([, verb, particle]) => `${verb}${particle}`.toLowerCase());

/** Returns an ordinary page's file name, which may be the only place that names a runbook's alert. */
export const getFileName = ({ id }: SearchEntry): string =>
  id.startsWith("pages/") ? getPageId(id).split("/").at(-1)! : "";

/** A page that's named for the query counts up to double. One that only mentions some of its words counts less. */
export function getCompanyWeight(
  { company, isOverride, isDemoted }: SearchEntry,
  { inText, inSubject, inPageName }: Coverage,
): number {
  if (company === undefined || isOverride) return 1;
  if (isDemoted) return 0.5;
  return inText < 1 && inSubject < 0.25 ? 0.7 : 1 + inPageName;
}

/** A short runbook can't outscore an answer that's indexed by many questions, so it only has to come close. */
const minScoreRatio = 0.6;

/**
 * Reports whether a company's section is about the query. "Fail over the ledger database" is, for "primary database is
 * down," because it has every word, and one is in its title. "Database connection pools" is, for "connection pool
 * size," because its title has most of the query. Neither is for "database deadlocks."
 *
 * @param scoreRatio Its score divided by the handbook's best.
 */
function matchesWell({ entry, coverage }: Candidate, scoreRatio: number): boolean {
  const { inText, inSubject, inPageName, pageNameWords } = coverage;
  // An introduction says what its page is for. Further down, words can meet by chance.
  const minInSubject = entry.isOverride === true || !entry.id.includes("#") ? 0 : 0.5;
  const isOnTopic = (inText === 1 && inSubject > minInSubject) || (inPageName > 0.5 && pageNameWords > 1);
  return isOnTopic && scoreRatio >= minScoreRatio;
}

/**
 * Reports whether a company's answer nearly ties with the handbook's best, and its questions have most of the query. An
 * override is short, so it lacks incidental words, such as "payments" in "what timeout for the payments service."
 */
const isCloseAnswer = ({ entry, coverage }: Candidate, scoreRatio: number): boolean =>
  entry.lead !== undefined && coverage.inSubject > 0.5 && scoreRatio >= 0.85;

interface Candidate {
  readonly entry: SearchEntry;
  readonly score: number;
  readonly fits: boolean;
  readonly coverage: Coverage;
  /** Whether it starts a company page whose title is the query. */
  readonly isExactTitle: boolean;
}

/** More would push the handbook's answer out of view. */
const maxPromoted = 2;

/** Returns the company's sections that go first, given the hits in order. */
export function findPromoted<Hit extends Candidate>(hits: readonly Hit[]): readonly Hit[] {
  const handbookScore = hits.find(({ entry }) => entry.company === undefined)?.score ?? 0;
  const current = hits.filter(({ entry }) => entry.company !== undefined && entry.isDemoted !== true);
  const good = current.filter((hit) => {
    const scoreRatio = hit.score / handbookScore;
    return hit.fits && (matchesWell(hit, scoreRatio) || isCloseAnswer(hit, scoreRatio));
  });
  return [...new Set([...hits.filter(({ isExactTitle }) => isExactTitle), ...good])].slice(0, maxPromoted);
}
