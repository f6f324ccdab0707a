import { verificationStatus } from "@fieldbook/content";
import type { Chapter, Lens } from "@fieldbook/content";
import { getBookTitle, groupChaptersByUnit, readDrills, renderDrillText } from "@fieldbook/site/static";
import type { ChapterGroup, SiteBook } from "@fieldbook/site/static";
import type { Element } from "hast";
import { buildAnswersSection, buildGlossarySection, buildProofsSection, buildSourcesSection } from "./back-matter.ts";
import { buildChapterSection } from "./chapter-section.ts";
import { Proofs } from "./proofs.ts";
import { buildRecipesSection } from "./recipes.ts";
import { renderPartIntro, toSectionName } from "./section.ts";
import type { NumberedChapter, Section } from "./section.ts";
import { getChildren, element, toStaticTree } from "./tree.ts";
import type { LinkRules } from "./tree.ts";

export interface WholeBook {
  readonly title: string;
  readonly subtitle: string;
  /** See `findLatestDate`. */
  readonly date: string;
  readonly engine: string;
  /** The number of claims with no evidence from the current engine. */
  readonly unproved: number;
  /** The sections before the first part. */
  readonly front?: readonly Section[];
  readonly parts: readonly { readonly piece: Section; readonly chapters: readonly Section[] }[];
  readonly back: readonly Section[];
}

export const listSections = ({ front = [], parts, back }: WholeBook): readonly Section[] => [
  ...front,
  ...parts.flatMap(({ piece, chapters }) => [piece, ...chapters]),
  ...back,
];

/** How sections are laid out and linked in the output. */
export interface LayoutOptions {
  readonly headingOffset: number;
  /** Whether the appendix has each claim's evidence, or only says where to find it. Default: true. */
  readonly hasProofs?: boolean;
  readonly prefixOf: (name: string) => string;
  readonly urlOf: (name: string, fragment: string | undefined) => string;
}

const audiences: Readonly<Record<Lens, string>> = {
  engineer: "engineers",
  manager: "managers",
  executive: "executives",
};

/** Filters the book to one lens. Links to hidden content fall back to the top of the page. */
function filterByLens(book: SiteBook, lens: Lens): SiteBook {
  const filterChapter = (chapter: Chapter): Chapter => ({
    ...chapter,
    blocks: chapter.blocks.filter(({ lenses }) => lenses.includes(lens)),
  });
  return { ...book, parts: book.parts.map((part) => ({ ...part, chapters: part.chapters.map(filterChapter) })) };
}

/** Returns the date of the latest proof or review, so exports are reproducible. */
export function findLatestDate({ parts, evidence }: SiteBook): string {
  const reviewDates = parts.flatMap(({ chapters }) => chapters.flatMap(({ review }) => review?.day ?? []));
  const proofDates = [...evidence.values()].map(({ date }) => date);
  return [...reviewDates, ...proofDates].toSorted().at(-1) ?? "1970-01-01";
}

/**
 * Builds the book's sections, for one document or several.
 *
 * @param lens The audience; defaults to the full text.
 */
export function assembleWholeBook(fullBook: SiteBook, layout: LayoutOptions, lens: Lens = "engineer"): WholeBook {
  const book = filterByLens(fullBook, lens);
  const groups = groupChaptersByUnit(book);
  const chapters = groups.flatMap((group) => group.chapters);
  const numbered = chapters.map((chapter, index): NumberedChapter => ({ chapter, number: index + 1 }));
  const blockIdsByPage = new Map<string, ReadonlySet<string> | undefined>([
    ["glossary", undefined],
    ["sources", undefined],
    ["proofs", undefined],
    ...chapters.map(({ id, blocks }) => [toSectionName(id), new Set(blocks.map((block) => block.id))] as const),
  ]);
  const buildLinkRules = (name: string): LinkRules => ({
    prefix: layout.prefixOf(name),
    headingOffset: layout.headingOffset,
    chapterNumberOf: (page) =>
      toSectionName(page) === name ? undefined : numbered.find(({ chapter }) => chapter.id === page)?.number,
    urlOf: (page, fragment) => {
      const target = toSectionName(page);
      if (!blockIdsByPage.has(target)) return undefined;
      const exists = fragment === undefined || (blockIdsByPage.get(target)?.has(fragment) ?? true);
      return layout.urlOf(target, exists ? fragment : undefined);
    },
  });
  const { hasProofs = true } = layout;
  const proofs = new Proofs(
    layout.prefixOf("proofs"),
    (claim) => layout.urlOf("proofs", hasProofs ? `proof-${claim}` : undefined),
    hasProofs,
  );
  const drills = lens === "engineer" ? readDrills(book) : [];
  // A drill that an edition removed from the course is printed last.
  const findGroup = (drill: string): ChapterGroup | undefined =>
    groups.find(({ unit }) => unit?.steps.some(({ kind, id }) => kind === "drill" && id === drill)) ?? groups.at(-1);
  const parts = groups.map((group, index) => {
    const drillSections = drills
      .filter(({ id }) => findGroup(id) === group)
      .map((drill) => buildDrillSection(drill, buildLinkRules));
    const sections = numbered
      .filter(({ chapter }) => group.chapters.includes(chapter))
      .map((item) => buildChapterSection(item, book, buildLinkRules(toSectionName(item.chapter.id)), proofs));
    const sorted = sortByCourse(group, [...sections, ...drillSections]);
    return { piece: buildUnitSection(group, index + 1, sorted, layout), chapters: sorted };
  });
  return {
    ...collectTitleFacts(book, chapters),
    subtitle: `Distributed Systems: A Practitioner’s Guide${lens === "engineer" ? "" : `, for ${audiences[lens]}`}`,
    parts: parts.filter((part) => part.chapters.length > 0),
    back: [
      buildProofsSection(proofs),
      ...buildRecipesSection(numbered),
      ...buildAnswersSection(book, buildLinkRules("answers")),
      buildGlossarySection(book, numbered, buildLinkRules("glossary")),
      buildSourcesSection(book, buildLinkRules("sources")),
    ],
  };
}

const toDrillName = (id: string): string => `on-call-${id}`;

/** Puts a unit's chapters and drills in course order, followed by any that aren't in the course. */
function sortByCourse<Item extends { readonly name: string }>({ unit }: ChapterGroup, items: readonly Item[]): Item[] {
  const names = (unit?.steps ?? []).map(({ kind, id }) => (kind === "drill" ? toDrillName(id) : toSectionName(id)));
  const getPosition = ({ name }: Item): number => (names.includes(name) ? names.indexOf(name) : names.length);
  return items.toSorted((a, b) => getPosition(a) - getPosition(b));
}

const drillSummary =
  "An on-call drill. Read the clues, choose an action, and predict the result before you read the debrief.";

/** Builds a unit's intro page: its goal and a list of its chapters and drills. */
function buildUnitSection(
  group: ChapterGroup,
  number: number,
  sections: readonly Section[],
  layout: LayoutOptions,
): Section {
  const { id, title, summary, chapters, unit } = group;
  const entries = sections.map((section) => ({
    section,
    url: layout.urlOf(section.name, undefined),
    summary: chapters.find((chapter) => toSectionName(chapter.id) === section.name)?.summary ?? drillSummary,
  }));
  const content = renderPartIntro(summary, entries);
  return { name: id, title, kind: "part", label: unit && `Unit ${number}`, content };
}

/** Renders a drill as text, for readers who can't play it. */
function buildDrillSection(
  { clues, ...data }: ReturnType<typeof readDrills>[number],
  buildLinkRules: (name: string) => LinkRules,
): Section {
  const name = toDrillName(data.id);
  const tree = toStaticTree(renderDrillText(data, clues.text), buildLinkRules(name));
  return { name, title: data.drill.name.replace(/\.$/, ""), kind: "drill", label: "Drill", content: getChildren(tree) };
}

function countUnproved(chapters: readonly Chapter[], { evidence, engine }: SiteBook): number {
  const statuses = chapters.map((chapter) => verificationStatus(chapter, evidence, engine));
  return statuses.reduce((sum, { claims, proved }) => sum + claims - proved, 0);
}

export const collectTitleFacts = (
  book: SiteBook,
  chapters: readonly Chapter[],
): Pick<WholeBook, "title" | "date" | "engine" | "unproved"> => ({
  title: getBookTitle(book),
  date: findLatestDate(book),
  engine: `${book.engine.version} (${book.engine.digest})`,
  unproved: countUnproved(chapters, book),
});

const describeVerified = (unproved: number): string => {
  if (unproved === 0) return "Every claim was verified";
  return `${unproved} ${unproved === 1 ? "claim is" : "claims are"} marked as not verified. All others were verified`;
};

/** Renders the title page's content. */
export const renderTitlePage = ({ title, subtitle, date, engine, unproved, back }: WholeBook): readonly Element[] => [
  element("h1", { className: ["book-title"] }, [title]),
  element("p", { className: ["book-subtitle"] }, [subtitle]),
  element("p", { className: ["chapter-facts"] }, [
    `As of ${date}. ${describeVerified(unproved)} with engine ${engine}.`,
    back.some(({ kind }) => kind === "proofs") ? " For the evidence, see Appendix A." : "",
  ]),
];
