/** Answers a question with the best sections, as text and as JSON. */
import {
  addOverdueNote,
  findExcerpt,
  formatSectionTitle,
  groupHits,
  isWeakMatch,
  putMatchesFirst,
} from "@fieldbook/content/browser";
import type { SearchEntry, SearchHit } from "@fieldbook/content/browser";
import { describeOtherOverrides, listEmergencies, maxQuotedOverrides, offerTriage } from "./look-up.ts";
import { openSearch } from "./open-search.ts";
import type { Docs } from "./read-docs.ts";

interface Result {
  readonly id: string;
  readonly title: string;
  readonly heading: string;
  readonly company?: string | undefined;
  readonly excerpt: string;
  readonly testStatus?: string | undefined;
  /** The pasted error message, as the answer lists it. */
  readonly explains?: string | undefined;
  /** Set on an override that's listed because another result is from its chapter. It may not match the question. */
  readonly related?: true;
}

const maxHandbookResults = 5;

export const addLabel = (title: string, company: string | undefined): string =>
  company === undefined ? title : `[${company}] ${title}`;

function toResult(entry: SearchEntry, text: string): Result {
  const { id, heading, warning, company } = entry;
  const testStatus = entry.testStatus && addOverdueNote(entry.testStatus, entry.testDue);
  // A program that only reads the excerpt needs the warning too.
  const excerpt = warning === undefined ? text : `${text}\n${warning}`;
  return { id, title: formatSectionTitle(entry), heading, company, excerpt, testStatus };
}

function describeHit(hit: SearchHit): Result {
  const parts = findExcerpt(hit).map(({ text }) => text);
  return { ...toResult(hit.entry, parts.join("")), explains: hit.error };
}

const describeOverride = (entry: SearchEntry): Result => ({ ...toResult(entry, entry.change!), related: true });

const formatResult = ({ heading, company, id, explains, excerpt, testStatus }: Result): string =>
  [addLabel(heading, company), id, explains && `Explains: ${explains}`, ...excerpt.split("\n"), testStatus]
    .filter(Boolean)
    .join("\n  ");

/** Returns the results' paragraphs. Groups only have titles if the company has some of the results. */
function formatGroups(groups: readonly (readonly Result[])[], overrides: readonly Result[]): readonly string[] {
  const hasCompany = groups.flat().some(({ company }) => company !== undefined);
  return [
    ...groups.flatMap((group) => [
      ...(hasCompany ? [`From ${group[0]!.company ?? "the handbook"}:`] : []),
      ...group.map(formatResult),
    ]),
    ...(overrides[0] === undefined ? [] : [`Changed by ${overrides[0].company} in these chapters:`]),
    ...overrides.map(formatResult),
  ];
}

function offerEmergencies(emergencies: ReturnType<typeof listEmergencies>): string {
  const lines = emergencies.map(({ id, heading }) => `\n  ${heading}\n    ${id}`);
  return lines.length === 0 ? "" : ` If something's broken now, start here:${lines.join("")}`;
}

export function searchDocs(docs: Docs, question: string) {
  const search = openSearch(docs);
  const hits = search.search(question);
  const hitGroups = groupHits(hits, maxHandbookResults);
  const groups = hitGroups.map((group) => group.map(describeHit));
  const overrides = putMatchesFirst(search.listOverrides(hitGroups.flat()), hits);
  const shownOverrides = overrides.slice(0, maxQuotedOverrides);
  const quoted = shownOverrides.map(describeOverride);
  const others = overrides.slice(maxQuotedOverrides);
  const results = [...groups.flat(), ...quoted];
  const isWeak = isWeakMatch(hitGroups.flat());
  const emergencies = isWeak ? listEmergencies(docs) : [];
  if (results[0] === undefined) {
    const text = `Nothing in ${docs.title} matches. To list its pages, run \`fieldbook docs\`.`;
    return { json: { results, emergencies }, text: text + offerEmergencies(emergencies), isEmpty: true };
  }
  const lacksPhrase = hits[0]?.lacksPhrase === true;
  const listed = [...hitGroups.flat().map(({ entry }) => entry), ...shownOverrides];
  const paragraphs = [
    ...(lacksPhrase ? ["No section has that exact phrase, so these results match its words."] : []),
    ...(isWeak ? [`No close match in ${docs.title}.${offerEmergencies(emergencies)}`] : offerTriage(docs, listed)),
    ...formatGroups(groups, quoted),
    ...describeOtherOverrides(others),
    `To read one, replace the question with its ID, such as '${results[0].id}'.`,
  ];
  return {
    json: {
      results,
      ...(others.length > 0 && { moreRelated: others.map(({ id }) => id) }),
      ...(isWeak && { weak: true, emergencies }),
      ...(lacksPhrase && { phraseNotFound: true }),
    },
    text: paragraphs.join("\n\n"),
  };
}
