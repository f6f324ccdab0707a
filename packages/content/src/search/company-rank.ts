/** Keeps a company's results apart from the handbook's, and decides which group goes first. */
import type { SearchHit } from "./search-hit.ts";
import { getPageId } from "./sections.ts";
import type { SearchEntry } from "./sections.ts";

const phrasalVerbs =
  /\b(fail|fall|roll|back|log|sign|set|shut|start|clean|switch|cut)[- ](over|back|out|up|in|down)\b/gi;

/** Returns the nouns for a heading's phrasal verbs, since people search for "failover" to find "Fail over the ledger." */
export const joinPhrasalVerbs = (heading: string): string[] =>
  [...heading.matchAll(phrasalVerbs)].map(([, verb, particle]) => `${verb}${particle}`.toLowerCase());

/** Returns an ordinary page's file name, which may be the only place that names a runbook's alert. */
export const getFileName = ({ id }: SearchEntry): string =>
  id.startsWith("pages/") ? getPageId(id).split("/").at(-1)! : "";

export interface RankedHit extends SearchHit {
  readonly score: number;
  /** Whether it has the whole query as a phrase or an exact name. */
  readonly isVerbatim: boolean;
  readonly hasEveryWord: boolean;
  /** The fraction of the query that's in a company page's name, from 0 to 1, weighted by each word's rarity. */
  readonly inPageName: number;
}

/** A short runbook can't outscore an answer that's indexed by many questions, so it only has to come close. */
const minScoreRatio = 0.6;

/**
 * "Connection pools" is named for "connection pool size," because it's most of the query. "Fail over the ledger database"
 * is named for "primary database is down" if its introduction has the other words.
 */
const isNamedForQuery = ({ entry, terms, hasEveryWord, inPageName }: RankedHit): boolean =>
  (inPageName > 0.5 && terms.length > 1) || (inPageName > 0 && hasEveryWord && !entry.id.includes("#"));

/** Among hundreds of pages, one that's named for something else often scores well on some of a query's words. */
const isIncidental = ({ entry, isVerbatim, hasEveryWord, inPageName }: RankedHit): boolean =>
  !isVerbatim && !hasEveryWord && inPageName < 0.25 && entry.isOverride !== true;

/** Moves the company's best hit to the front if it's a good match, and otherwise the handbook's best. */
export function chooseFirstHit(hits: readonly RankedHit[]): readonly RankedHit[] {
  const company = hits.find(({ entry }) => entry.company !== undefined);
  const handbook = hits.find(({ entry }) => entry.company === undefined);
  if (company === undefined || handbook === undefined) return hits;
  const isWeak = !company.fits || isIncidental(company);
  const winsOutright = company === hits[0] && !(isWeak && handbook.fits);
  const comesClose = company.fits && isNamedForQuery(company) && company.score >= minScoreRatio * handbook.score;
  const first = winsOutright || comesClose ? company : handbook;
  return [first, ...hits.filter((hit) => hit !== first)];
}

const maxCompanyHits = 3;

/** Splits ranked hits into the company's best and the handbook's best. The group with the first hit comes first. */
export function groupHits(hits: readonly SearchHit[], maxHandbookHits: number): readonly (readonly SearchHit[])[] {
  const handbook = hits.filter(({ entry }) => entry.company === undefined).slice(0, maxHandbookHits);
  const company = hits
    .filter(({ entry }) => entry.company !== undefined)
    .slice(0, Math.max(maxCompanyHits, maxHandbookHits - handbook.length));
  const groups = company[0] === hits[0] ? [company, handbook] : [handbook, company];
  return groups.filter((group) => group.length > 0);
}
