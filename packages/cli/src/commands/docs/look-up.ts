import {
  addOverdueNote,
  findOverrides,
  findRenamedId,
  getPageId,
  listSearchEntries,
  removeAnnotations,
  removeCodeBlocks,
  slugify,
  splitMarkdown,
  triageAnswerId,
} from "@fieldbook/content/browser";
import type { SearchEntry, Section } from "@fieldbook/content/browser";
import { UserError } from "../../terminal.ts";
import { openSearch } from "./open-search.ts";
import type { Docs } from "./read-docs.ts";

const getCompany = (sections: readonly Section[]): string | undefined =>
  sections.find(({ company }) => company)?.company;

export const listPages = ({ pages }: Docs) =>
  [...pages].map(([id, markdown]) => {
    const sections = splitMarkdown(id, markdown);
    const company = getCompany(sections);
    return { id, title: sections[0]!.title, ...(company !== undefined && { company }) };
  });

interface FoundAnswer {
  /** `CHAPTER#ANCHOR` */
  readonly id: string;
  /** All of that chapter's sections. */
  readonly sections: readonly Section[];
}

/** Finds an answer's page, such as "answers/a-manual-failover", or a heading on it. */
function findAnswer(pages: Docs["pages"], path: string, anchor: string): FoundAnswer | undefined {
  for (const [page, markdown] of pages) {
    const heading = findRenamedId(markdown, path);
    if (heading === undefined) continue;
    const sections = splitMarkdown(page, markdown);
    const isSubsection = sections.some(({ id, depth }) => id === `${page}#${anchor}` && depth > 3);
    return { id: `${page}#${isSubsection ? anchor : heading}`, sections };
  }
  return undefined;
}

/** Returns the new location of an answer that the index no longer lists, because it was merged into another. */
function findUnlistedAnswer(pages: Docs["pages"], anchor: string): string | undefined {
  const isListed = splitMarkdown("answers", pages.get("answers")!).some(({ id }) => id === `answers#${anchor}`);
  return isListed ? undefined : findAnswer(pages, `answers/${anchor}`, "")?.id;
}

/** Returns one of a page's sections, followed by its subsections. */
function withSubsections(sections: readonly Section[], first: Section): readonly Section[] {
  const rest = sections.slice(sections.indexOf(first) + 1);
  const end = rest.findIndex(({ depth }) => depth <= first.depth);
  return [first, ...rest.slice(0, end < 0 ? undefined : end)];
}

/** Returns the triage page's section followed by its subsections, or nothing if an edition hides it. */
function findTriage({ pages }: Docs): readonly Section[] {
  const found = findAnswer(pages, triageAnswerId, "");
  if (found === undefined) return [];
  const { id, sections } = found;
  // A hidden answer's ID leads to the closest heading that's left.
  const triage = sections.find((section) => section.id === id && section.isAnswer);
  return triage === undefined ? [] : withSubsections(sections, triage);
}

/** Returns the triage table and the list of emergencies, unless an edition hides them. */
export function listEmergencies(docs: Docs): readonly Pick<Section, "id" | "heading">[] {
  const list = splitMarkdown("answers", docs.pages.get("answers") ?? "").filter(
    ({ id }) => id === "answers#emergencies",
  );
  return [...findTriage(docs).slice(0, 1), ...list].map(({ id, heading }) => ({ id, heading }));
}

/** Returns a line that offers the triage page, since a result may be for a different emergency than the reader's. */
export function offerTriage(docs: Docs, results: readonly SearchEntry[]): readonly string[] {
  if (!results.some(({ isEmergency }) => isEmergency)) return [];
  const ids = findTriage(docs).map(({ id }) => id);
  const isListed = results.some(({ id }) => ids.includes(id));
  return ids[0] === undefined || isListed ? [] : [`Not sure what's wrong? Start with triage: ${ids[0]}`];
}

const topAnchor = "_top";

/** Returns the current ID of a page, a manual, or an edition's page that has since been renamed. */
function findPageId(pages: Docs["pages"], path: string): string | undefined {
  const current = [path, `docs/${path}`].find((id) => pages.has(id));
  if (current !== undefined || !path.includes("/")) return current;
  return [...pages].find(([, markdown]) => findRenamedId(markdown, path) === topAnchor)?.[0];
}

/** Follows a section to another chapter. It may have moved again in a later release. */
function followMoves(pages: Docs["pages"], id: string, visited: readonly string[] = []): string {
  const [page = "", anchor = topAnchor] = id.split("#");
  const target = findRenamedId(pages.get(page) ?? "", anchor);
  return target?.includes("/") && !visited.includes(id) ? followMoves(pages, target, [...visited, id]) : id;
}

/** Converts an ID, a Markdown link, or a URL on the site to an ID. Returns `undefined` for a question, such as "pub/sub". */
export function parseId({ pages }: Docs, input: string): string | undefined {
  const [, path, anchor = ""] = /^([^\s?#]+)(?:\?[^\s#]*)?(?:#(\S*))?$/.exec(input) ?? [];
  if (path === undefined) return undefined;
  const segments = path.replace(/(?:\/|\/index\.html|\.md)$/, "").split("/");
  const name = segments.slice(-2).join("/");
  // A URL may have any prefix, and an ID any depth, from "answers" to "pages/db/runbooks/failover".
  const suffixes = segments.map((_, start) => segments.slice(start).join("/"));
  const known = suffixes.map((suffix) => findPageId(pages, suffix)).find((id) => id !== undefined);
  if (known === undefined && name.startsWith("answers/")) return findAnswer(pages, name, anchor)?.id ?? name;
  const merged = known === "answers" && anchor !== "" ? findUnlistedAnswer(pages, anchor) : undefined;
  if (merged !== undefined) return merged;
  const isInKnownDir = (id: string): boolean =>
    name.includes("/") && [...pages.keys()].some((page) => page.startsWith(id.replace(/[^/]*$/, "")));
  const page = known ?? [segments.join("/"), name, `docs/${name}`].find(isInKnownDir);
  return page === undefined || anchor === "" ? page : followMoves(pages, `${page}#${anchor}`);
}

const formatIds = (items: readonly { readonly id: string }[]): string => items.map(({ id }) => `\n  ${id}`).join("");

/**
 * Returns a page's sections, or a section and its subsections.
 *
 * @throws UserError with suggestions if there's no such page or section.
 */
function findSections(docs: Docs, id: string): { intro: Section; sections: readonly Section[] } {
  const [page = "", anchor = topAnchor] = id.split("#");
  const source = docs.pages.get(page);
  if (source === undefined) {
    const similar = openSearch(docs)
      .search(id.replace(/^.*\//, ""))
      .slice(0, 3)
      .map(({ entry }) => entry);
    const suggestions = similar.length === 0 ? "" : ` These sections are closest:${formatIds(similar)}`;
    const problem = `${docs.title} has no page ${page}. To list the pages, run \`fieldbook docs\`.${suggestions}`;
    throw new UserError([problem, ...offerTriage(docs, similar)].join("\n"));
  }
  const sections = splitMarkdown(page, source);
  const intro = sections[0]!;
  const current = findRenamedId(source, anchor) ?? anchor;
  if (current === topAnchor) return { intro, sections };
  const first = sections.find((section) => section.id === `${page}#${current}`);
  // A heading that was once a section may now be the page's title.
  if (first === undefined && anchor === slugify(intro.heading)) return { intro, sections };
  if (first === undefined)
    throw new UserError(`${page} has no section "${anchor}". Its sections are:${formatIds(sections)}`);
  return { intro, sections: withSubsections(sections, first) };
}

/** Returns the company that wrote or changed a page or section, if any. */
export const findCompany = (docs: Docs, id: string): string | undefined => getCompany(findSections(docs, id).sections);

/** An edition may change every section of a chapter, and quoting them all would bury what was asked for. */
export const maxQuotedOverrides = 5;

/** Returns a note on where to read the overrides that weren't quoted, if there are any. */
export function describeOtherOverrides(others: readonly SearchEntry[]): readonly string[] {
  if (others[0] === undefined) return [];
  const chapters = [...new Set(others.map(({ id }) => getPageId(id)))];
  return [`For the rest of the changes by ${others[0].company}, read ${chapters.join(", ")}.`];
}

/** Returns notes on the edition's changes to the rest of these sections' chapter. */
function describeOverrides({ pages }: Docs, page: string, sections: readonly Section[]): readonly string[] {
  const entries = listSearchEntries(new Map([[page, pages.get(page)!]]));
  const ids = sections.map(({ id }) => id);
  const overrides = findOverrides(entries, ids);
  const quotes = overrides
    .slice(0, maxQuotedOverrides)
    .map(({ id, heading, company, change, warning }) =>
      [`**Changed by ${company} in this chapter:** ${heading} (${id})`, change, warning].filter(Boolean).join("\n"),
    );
  return [...quotes, ...describeOtherOverrides(overrides.slice(maxQuotedOverrides))];
}

const markOverdueTest = ({ markdown, testDue }: Section): string =>
  markdown.replace(/^\*\*Test status:.*(?=\r?\n<!-- Test: )/m, (line) => addOverdueNote(line, testDue));

/**
 * Returns a page, or a section with its subsections.
 *
 * @param showsAttribution Whether each stock answer says who wrote it, below its title.
 */
export function readSection(docs: Docs, id: string, showsAttribution = false): string {
  const { intro, sections } = findSections(docs, id);
  const text = removeAnnotations(sections.map(markOverdueTest).join(""), showsAttribution).trimEnd();
  // These notes apply to the whole page, so a section needs them too.
  const pageNotes =
    removeCodeBlocks(intro.markdown).match(/^\*\*(?:Review status|Written by|Accepted decision|Edition page):.*/gm) ??
    [];
  const company = getCompany(sections);
  const needsLabel = company !== undefined && !pageNotes.some((note) => note.startsWith("**Written by:"));
  // Otherwise, a company's own answer would end with "Drafted and checked by a model."
  const notes = needsLabel
    ? pageNotes.map((note) => note.replace(/^\*\*Review status:\*\*/, "$& (the handbook's text only)"))
    : pageNotes;
  const { testStatus, testDue } = sections[0]!;
  const needsTest = testStatus !== undefined && !/^\*\*Test status:/m.test(removeCodeBlocks(sections[0]!.markdown));
  return [
    text,
    ...(needsTest ? [`**Test status:** ${addOverdueNote(testStatus, testDue)}`] : []),
    ...describeOverrides(docs, intro.id, sections),
    ...(sections[0] === intro ? [] : notes),
    ...(needsLabel ? [`**Includes text from:** ${company}`] : []),
  ].join("\n\n");
}
