import { textSchema } from "@fieldbook/input";
import * as v from "valibot";
import { dateSchema, keySchema, readYaml, webLinkSchema } from "../yaml-data.ts";

/** Topics, in the order they appear on the sources page. */
export const topics = [
  "availability",
  "operations",
  "overload",
  "queueing",
  "latency",
  "measurement",
  "delivery",
  "consistency",
  "replication",
  "consensus",
  "time",
  "isolation",
  "security",
  "fleets",
] as const;
export type Topic = (typeof topics)[number];

/** A source's audience: newcomers, practitioners, or researchers. */
export const levels = ["introduction", "practice", "research"] as const;
export type Level = (typeof levels)[number];

/** The item types the book uses from Citation Style Language 1.0.2, appendix III. */
export const sourceTypes = [
  "article",
  "article-journal",
  "article-magazine",
  "book",
  "chapter",
  "paper-conference",
  "post-weblog",
  "report",
  "speech",
  "standard",
  "thesis",
  "webpage",
] as const;

/** How much of a source was read. "secondhand" is through other people's quotations or summaries. */
const readExtents = ["full", "part", "abstract", "secondhand"] as const;

const readLabels: Readonly<Record<(typeof readExtents)[number], string>> = {
  full: "read in full",
  part: "partially read",
  abstract: "abstract",
  secondhand: "read secondhand",
};

const nameSchema = v.union(
  [
    v.strictObject({ literal: textSchema }),
    v.strictObject({
      given: v.optional(textSchema),
      family: textSchema,
      "non-dropping-particle": v.optional(textSchema),
    }),
  ],
  "expected {given, family} or, for an organization, {literal}",
);

const yearSchema = v.pipe(
  v.number("expected a year"),
  v.integer("expected a year"),
  v.minValue(1800, "expected a year"),
);

/** CSL-JSON fields, plus the handbook's own, which start at `checked`. */
const sourceSchema = v.strictObject({
  type: v.picklist(sourceTypes, `expected one of ${sourceTypes.join(", ")}`),
  /** In title page order. */
  author: v.pipe(v.array(nameSchema, "expected a list of names"), v.minLength(1, "expected at least one name")),
  title: textSchema,
  /** The journal, proceedings, or site it appeared in. */
  "container-title": v.optional(textSchema),
  publisher: v.optional(textSchema),
  volume: v.optional(v.union([v.number(), textSchema])),
  issue: v.optional(v.union([v.number(), textSchema])),
  page: v.optional(v.union([v.number(), textSchema])),
  /** The year, plus the month and day if known. */
  issued: v.strictObject({
    "date-parts": v.pipe(
      v.array(v.pipe(v.array(v.number("expected a number")), v.minLength(1, "expected a year"))),
      v.length(1, "expected one date: [[2021]]"),
      v.check((parts) => v.is(yearSchema, parts[0]?.[0]), "expected a year, as in [[2021]]"),
    ),
  }),
  DOI: v.optional(
    v.pipe(
      v.string("expected a DOI as a string"),
      v.regex(/^10\.\d{4,9}\/\S+$/, "a DOI must start with 10. and contain a slash"),
    ),
  ),
  URL: v.optional(webLinkSchema),
  /** The date someone last verified that the source supports its citations, if anyone has. */
  checked: v.optional(dateSchema),
  /** The date the entry was added, which starts the clock for its first check. */
  added: v.optional(dateSchema),
  /** Absent if nobody recorded it, which doesn't mean that all of it was read. */
  read: v.optional(v.picklist(readExtents, `expected one of ${readExtents.join(", ")}`)),
  /** The part or copy that was read, such as "opening only". */
  readNote: v.optional(textSchema),
  /** Whether the cited facts can change, as prices and defaults do. Only `false` stops rechecks. */
  canChange: v.optional(v.boolean("expected true or false")),
  /** Overrides the author names in citations. */
  short: v.optional(textSchema),
  topic: v.picklist(topics, `expected one of ${topics.join(", ")}`),
  level: v.picklist(levels, `expected one of ${levels.join(", ")}`),
});

const entrySchema = v.pipe(
  sourceSchema,
  v.check(({ DOI, URL }) => DOI !== undefined || URL !== undefined, "a source needs a DOI or a URL"),
  v.check(
    (source) => source["container-title"] !== undefined || source.publisher !== undefined,
    "a source needs a container-title or a publisher",
  ),
);

export type SourceEntry = v.InferOutput<typeof entrySchema>;

export interface Source extends Readonly<Pick<SourceEntry, "added" | "canChange">> {
  readonly key: string;
  /** The raw entry from the file. */
  readonly entry: SourceEntry;
  /** The in-text citation: "Bronson et al. 2021", or "Brooker 2022b" if the name and year are ambiguous. */
  readonly citedAs: string;
  /** Full names. */
  readonly authors: readonly string[];
  readonly title: string;
  /** The publication, with volume and issue. */
  readonly container: string;
  readonly year: number;
  readonly link: string;
  /** The date the source was last checked, if ever. */
  readonly checked?: string;
  /** How much was read, in words for readers, if that was recorded. */
  readonly reading?: string;
  readonly topic: Topic;
  readonly level: Level;
}

export type Sources = ReadonlyMap<string, Source>;

/** Formats the text that follows a source's title, such as " (opening only)". It can be empty. */
export const formatReading = ({ reading }: Source): string => (reading === undefined ? "" : ` (${reading})`);

/** Caches the last parse. Every edition and draft reloads the book, and this is its largest file. */
let cached: { readonly text: string; readonly sources: Sources } | undefined;

/**
 * Parses `sources.yaml`, which maps keys to sources.
 *
 * @throws ContentError
 */
export function parseSources(text: string, path: string): Sources {
  if (cached?.text === text) return cached.sources;
  const sources = nameSources(Object.entries(readYaml(text, v.record(keySchema, entrySchema), { path, firstLine: 1 })));
  cached = { text, sources };
  return sources;
}

/** Assigns in-text citations, disambiguating sources with the same authors and year. */
export function nameSources(entries: readonly (readonly [key: string, entry: SourceEntry])[]): Sources {
  const names = entries.map(([, entry]) => `${formatAuthors(entry)} ${getYear(entry)}`);
  return new Map(
    entries.map(([key, entry], index) => {
      const name = names[index] ?? "";
      const duplicates = names.filter((other) => other === name).length;
      const before = names.slice(0, index).filter((other) => other === name).length;
      return [key, toSource(key, entry, duplicates > 1 ? `${name}${toSuffixLetter(before)}` : name)];
    }),
  );
}

function toSource(key: string, entry: SourceEntry, citedAs: string): Source {
  const { title, DOI, URL, checked, added, read, readNote, canChange, topic, level } = entry;
  return {
    key,
    entry,
    citedAs,
    authors: entry.author.map(formatFullName),
    title,
    container: formatContainer(entry),
    year: getYear(entry),
    link: DOI === undefined ? (URL ?? "") : `https://doi.org/${DOI}`,
    checked,
    added,
    canChange,
    reading: readNote ?? (read && readLabels[read]),
    topic,
    level,
  };
}

type Name = SourceEntry["author"][number];

const formatFullName = (name: Name): string =>
  "literal" in name
    ? name.literal
    : [name.given, name["non-dropping-particle"], name.family].filter((part) => part !== undefined).join(" ");

const formatSurname = (name: Name): string =>
  "literal" in name
    ? name.literal
    : [name["non-dropping-particle"], name.family].filter((part) => part !== undefined).join(" ");

const getYear = ({ issued }: SourceEntry): number => issued["date-parts"][0]![0]!;

/** Formats the publication, such as "ACM Queue 15(2), 10–29". */
function formatContainer(entry: SourceEntry): string {
  const { "container-title": container, publisher, volume, issue, page } = entry;
  const number = volume === undefined ? "" : ` ${volume}${issue === undefined ? "" : `(${issue})`}`;
  const pages = page === undefined ? "" : `, ${page}`;
  return `${container ?? publisher ?? ""}${number}${pages}`;
}

/** 0 is a, 1 is b. */
const toSuffixLetter = (index: number): string => String.fromCodePoint("a".charCodeAt(0) + index);

function formatAuthors({ author, short }: SourceEntry): string {
  if (short !== undefined) return short;
  const [first = "", second, ...others] = author.map(formatSurname);
  if (second === undefined) return first;
  // A truncated author list ends with a literal "et al." entry.
  return others.length === 0 && second !== "et al." ? `${first} and ${second}` : `${first} et al.`;
}
