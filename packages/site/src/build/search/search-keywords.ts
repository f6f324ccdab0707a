import { chapterUrl, getChapterSubject } from "@fieldbook/content";
import { buildMapSearchEntries } from "./map-keywords.ts";
import { answersSummary } from "../data/answers.ts";
import { collectChapterNames } from "../data/chapter-names.ts";
import { containsWord } from "../../shared/read-query.ts";
import type { SiteBook } from "../data/site-book.ts";
import type { KeywordResult } from "../../features/search/keyword-result.ts";

/** Overview pages, by the tasks people search for. */
const overviews: readonly KeywordResult[] = [
  {
    typed: ["answers", "faq", "troubleshooting", "emergency", "emergencies"],
    title: "Answers",
    url: "/answers/",
    description: answersSummary,
  },
  {
    typed: ["alert", "alerts", "alerting", "monitoring", "what to monitor"],
    title: "What should you alert on?",
    url: "/alerts/",
    description: "Every alert in the handbook, ready to copy into Prometheus.",
  },
  {
    typed: ["checklist", "checklists", "weekly review", "monthly review"],
    title: "Manager’s checklist",
    url: "/summary/#checklist",
    description: "What to check, chapter by chapter, and what counts as evidence.",
  },
  {
    typed: ["readiness review", "production readiness review", "prr", "launch checklist", "go-live checklist"],
    title: "Production readiness review",
    url: "/readiness-review/",
    description: "A printable checklist to go through with your team before launch.",
  },
  {
    typed: ["inventory", "stock", "licenses", "licences", "seats"],
    title: "Is eventual consistency good enough for this data?",
    url: "/answers/is-eventual-consistency-good-enough-for-this-data/",
    description:
      "The guarantees that keep inventory, licenses, and seats from being oversold, and what other data needs.",
  },
  {
    typed: ["executive summary", "board", "cost of an outage", "outage cost", "cost of downtime"],
    title: "Executive summary",
    url: "/summary/",
    description: "One page of questions to ask your teams, and the price of each decision.",
  },
  {
    typed: ["model my system", "simulate my system", "simulate my services", "my architecture", "service graph"],
    title: "Simulate your services",
    url: "/docs/reference/service-graph/",
    description: "Describe your services in a YAML file, then add load and faults with fieldbook simulate.",
  },
  {
    typed: ["test my program", "test my code", "test my own program", "maelstrom"],
    title: "Test your own program",
    url: "/docs/guides/test/",
    description: "Run your nodes, in any language, under crashes and partitions with fieldbook test.",
  },
  {
    typed: ["share a run", "link to a run", "share a link"],
    title: "How to read a figure",
    url: "/about/#how-to-read-a-claim",
    description: "Choose Copy link below a figure to show others exactly what you saw.",
  },
];

/** It only matches a whole query, because "devices are offline" is about something else. */
export const offlineResult: KeywordResult = {
  typed: ["offline", "save for offline", "save offline", "read offline", "offline mode", "offline copy", "download"],
  title: "Save for offline",
  url: "/about/#read-offline",
  description: "Keep the whole handbook in this browser, so that it opens when the server or your network is down.",
};

/** Returns alternative terms for a text, so that table filters match the same terms as search. */
export function findSynonyms({ lookups }: SiteBook, text: string): string {
  const groups = [...overviews.map(({ typed }) => typed), ...lookups.synonyms.map(({ typed }) => typed)];
  return [...new Set(groups.filter((group) => group.some((word) => containsWord(text, word))).flat())].join(" ");
}

/** Returns an entry's anchor in the glossary. */
export const toAnchor = ([first = ""]: readonly string[]): string =>
  first
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, "-")
    .replaceAll(/^-|-$/g, "");

/** Returns the results for topics: chapters first, then glossary terms. */
export function buildSearchEntries(book: SiteBook): readonly KeywordResult[] {
  const { existing } = collectChapterNames(book);
  const terms = new Map([...book.glossary.values()].map((entry) => [entry.term.toLowerCase(), entry]));
  const termEntries = [...terms.values()].map(({ key, term, definition }) => ({
    typed: [term.toLowerCase()],
    title: term,
    url: `/glossary/#${key}`,
    description: definition,
  }));
  const indexEntries = book.lookups.synonyms.flatMap(({ typed, chapter: id }) => {
    const chapter = existing.get(id);
    if (chapter === undefined) return [];
    const keywords = typed.map((word) => word.toLowerCase());
    return [{ typed: keywords, title: getChapterSubject(chapter), url: chapterUrl(id), description: chapter.summary }];
  });
  return [...indexEntries, ...termEntries, ...overviews, ...buildMapSearchEntries()];
}
