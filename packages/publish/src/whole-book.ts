import { verificationStatus } from "@fieldbook/content";
import type { Chapter, Lens } from "@fieldbook/content";
import { groupChaptersByPart, listStepsInOrder, outlineContents } from "@fieldbook/site/book-text";
import { getBookTitle, readDrills, renderDrillText } from "@fieldbook/site/static";
import type { ChapterGroup, SiteBook } from "@fieldbook/site/static";
import type { Element } from "hast";
import { extractAnswerKey } from "./answer-key.ts";
import {
  buildAnswersSection,
  buildGlossarySection,
  buildProofsSection,
  buildSourcesSection,
  buildTakeawaysSection,
} from "./back-matter.ts";
import { buildChapterSection } from "./chapter-section.ts";
import { Proofs } from "./proofs.ts";
import { buildRecipesSection } from "./recipes.ts";
import { renderPartIntro, toSectionName } from "./section.ts";
import type { LayoutOptions, NumberedChapter, Section } from "./section.ts";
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
  const groups = groupChaptersByPart(book);
  const chapters = groups.flatMap((group) => group.chapters);
  const numbered = numberChapters(chapters, book);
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
  const contents = outlineContents(book.course);
  const names = contents.map(({ entries }) => listStepsInOrder(book.course, entries).map(toStepName));
  // A drill that an edition removed from the course is printed last.
  const findGroup = (id: string): ChapterGroup | undefined =>
    groups.at(names.findIndex((part) => part.includes(toDrillName(id))));
  const parts = groups.map((group, index) => {
    const drillSections = drills
      .filter(({ id }) => findGroup(id) === group)
      .map((drill) => buildDrillSection(drill, buildLinkRules));
    const sections = numbered
      .filter(({ chapter }) => group.chapters.includes(chapter))
      .map((item) => buildChapterSection(item, book, buildLinkRules(toSectionName(item.chapter.id)), proofs));
    const sorted = sortByName(names[index] ?? [], [...sections, ...drillSections]);
    return {
      piece: buildPartSection(group, contents[index]?.label, sorted, layout),
      chapters: sorted.map((section) => ({ ...section, formerName: findUnitAnchor(section, book) })),
    };
  });
  return {
    ...collectTitleFacts(book, chapters),
    subtitle: `Distributed Systems: A Practitioner’s Guide${lens === "engineer" ? "" : `, for ${audiences[lens]}`}`,
    parts: parts.filter((part) => part.chapters.length > 0),
    back: [
      ...(lens === "engineer" ? buildTakeawaysSection(book, buildLinkRules("one-page")) : []),
      buildProofsSection(proofs),
      ...buildRecipesSection(numbered),
      ...extractAnswerKey(
        parts.flatMap((part) => part.chapters),
        layout,
      ),
      ...buildAnswersSection(book, buildLinkRules("answers")),
      buildGlossarySection(book, numbered, buildLinkRules("glossary")),
      buildSourcesSection(book, buildLinkRules("sources")),
    ],
  };
}

const toDrillName = (id: string): string => `on-call-${id}`;

const toStepName = ({ kind, id }: SiteBook["course"]["steps"][number]): string =>
  kind === "drill" ? toDrillName(id) : toSectionName(id);

/** Returns the anchor that keeps links to a unit working, if this is the unit's first chapter or drill. */
function findUnitAnchor({ name }: Section, { course }: SiteBook): string | undefined {
  const unit = course.units.find(({ steps }) => {
    const first = steps.find(({ kind }) => kind === "chapter" || kind === "drill");
    return first !== undefined && toStepName(first) === name;
  });
  return unit && `unit-${unit.id}`;
}

/** Puts sections in the order of these names, followed by any others. */
function sortByName(names: readonly string[], sections: readonly Section[]): Section[] {
  const getPosition = ({ name }: Section): number => (names.includes(name) ? names.indexOf(name) : names.length);
  return sections.toSorted((a, b) => getPosition(a) - getPosition(b));
}

/** Returns "a" for 0 and "z" for 25, and then "aa", "bb", and so on. */
const toLetters = (index: number): string => String.fromCodePoint(97 + (index % 26)).repeat(1 + index / 26);

/** Gives lessons their numbers from the site. The chapters under lesson 5 are 5a and 5b, and any others count on. */
function numberChapters(chapters: readonly Chapter[], { course }: SiteBook): readonly NumberedChapter[] {
  const steps = course.steps.filter(({ kind }) => kind === "chapter");
  const numbers = new Map<string, string>();
  for (const { id, number } of steps) {
    if (number === undefined) continue;
    numbers.set(id, String(number));
    for (const [index, optional] of steps.filter(({ under }) => under === id).entries())
      numbers.set(optional.id, number + toLetters(index));
  }
  const lessons = new Set(steps.flatMap(({ id, number }) => (number === undefined ? [] : id)));
  let last = lessons.size;
  return chapters.map((chapter) => ({
    chapter,
    number: numbers.get(chapter.id) ?? String(++last),
    isLesson: lessons.has(chapter.id),
  }));
}

const drillSummary =
  "An on-call drill. Read the clues, choose an action, and predict the result before you read the debrief.";

/** Builds a part's intro page: its summary and a list of its chapters and drills. */
function buildPartSection(
  group: ChapterGroup,
  label: string | undefined,
  sections: readonly Section[],
  layout: LayoutOptions,
): Section {
  const { id, title, summary, chapters } = group;
  const entries = sections.map((section) => ({
    section,
    url: layout.urlOf(section.name, undefined),
    summary: chapters.find((chapter) => toSectionName(chapter.id) === section.name)?.summary ?? drillSummary,
  }));
  const content = renderPartIntro(summary, entries);
  return { name: id, title, kind: "part", label, content };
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
