import { BlockIds, createManualIds, slugify } from "../parse/block-ids.ts";
import { removeCodeBlocks, splitAtFences } from "./code-fences.ts";
import {
  formatAnnotation,
  insertBelowNotes,
  readAnnotations,
  readHeadingNotes,
  removeHeadingNotes,
} from "./heading-notes.ts";

interface SectionName {
  /** The path and anchor on the site, such as "robust/overload#backpressure". A page's introduction has no anchor. */
  readonly id: string;
  /** The page's title. */
  readonly title: string;
  readonly heading: string;
  /** The company whose edition wrote the section, or a passage in it. */
  readonly company?: string;
  /** Set if the rest of the page is the handbook's. */
  readonly isOverride?: true;
  /** Set if the page's status says that it doesn't apply, as "superseded" and "example" do. */
  readonly isDemoted?: true;
  /** Set for an emergency's answer and its subsections. */
  readonly isEmergency?: true;
  /** Whether an edition's runbook has passed its test, in a few sentences. Each of its sections has it. */
  readonly testStatus?: string;
  /** The day when a runbook that passed has to be tested again, as YYYY-MM-DD. */
  readonly testDue?: string;
}

/** A heading and the Markdown up to the next heading. */
export interface Section extends SectionName {
  readonly depth: number;
  readonly markdown: string;
  /** Set for an edition's answer, whose default may be under a subheading: the Markdown of its subsections. */
  readonly subsections?: string;
  /** Set for an answer or a runbook. */
  readonly isAnswer?: true;
}

/** A section as plain text, with one line for each paragraph. */
export interface SearchEntry extends SectionName {
  readonly text: string;
  /** The contents of its code blocks. */
  readonly code?: string;
  /** The questions that it answers, in a reader's words. */
  readonly questions?: readonly string[];
  /** An answer's first paragraph. Other sections have none. */
  readonly lead?: string;
  /** The paragraph right after `lead`, if it starts with "Warning:". */
  readonly warning?: string;
  /** The error messages that an answer explains, with variable parts in angle brackets. */
  readonly errors?: readonly string[];
  /** The first paragraph that an edition wrote in a handbook's section. A changed answer's subsections have none. */
  readonly change?: string;
}

export const getPageId = (id: string): string => id.split("#")[0]!;

export const formatSectionTitle = ({ title, heading }: SectionName): string =>
  title === heading ? title : `${title} – ${heading}`;

/** Code spans stay as typed, because a `*` or a backslash in a command changes what it does. */
const stripInlineMarkup = (markdown: string): string =>
  markdown
    .replaceAll(/!?\[([^[\]\n]*)\]\([^)\n]*\)/g, "$1")
    .replaceAll(
      /\\([^\w\s]|_|\n)|`([^`\n]+)`|&#x([\dA-F]{1,5});|(<br>)|`|\*+(?=\S)|(?<=\S)\*+/g,
      (_, escaped?: string, code?: string, hex?: string, lineBreak?: string) =>
        escaped ?? code ?? (hex ? String.fromCodePoint(Number.parseInt(hex, 16)) : lineBreak ? " · " : ""),
    );

/** Returns a function that gives a page's headings, in order, the anchors they have on the site. */
function createAnchors(page: string): (heading: string, id?: string) => string {
  if (page.startsWith("docs/")) return createManualIds();
  const ids = new BlockIds();
  return (heading, id) => ids.take(id ?? slugify(heading).replace(/^(for-manager|for-executive)s$/, "$1"));
}

const demotedStatus =
  /^\*\*Written by:\*\* .* · Status: (?:superseded|deprecated|rejected|obsolete|archived|example)\b/im;

function joinSubsections(sections: readonly Pick<Section, "depth" | "markdown">[], parent: number): string {
  const end = sections.findIndex(({ depth }, index) => index > parent && depth <= sections[parent]!.depth);
  return sections
    .slice(parent + 1, end < 0 ? undefined : end)
    .map(({ markdown }) => markdown)
    .join("");
}

function readTest(markdown: string): Pick<SectionName, "testStatus" | "testDue"> | undefined {
  const prose = markdown.includes("<!-- Test: ") ? removeCodeBlocks(markdown) : "";
  const [testStatus] = readAnnotations(prose, "Test");
  const [testDue] = readAnnotations(prose, "TestDue");
  return testStatus === undefined ? undefined : { testStatus, ...(testDue !== undefined && { testDue }) };
}

/** Splits a chapter or manual at its headings. Joining the sections gives the page back. */
export function splitMarkdown(page: string, markdown: string): readonly Section[] {
  const takeAnchor = createAnchors(page);
  const intro = { heading: page, depth: 1, markdown: "" };
  const sections = [intro];
  // Each piece is a code block, or prose that can only have a heading at its start.
  const pieces = splitAtFences(markdown).flatMap((span) =>
    span.code === undefined ? span.markdown.split(/(?<=\n)(?=#)/) : span.markdown,
  );
  for (const piece of pieces) {
    const match = /^(#{1,6}) (.+)/.exec(piece);
    if (match !== null) {
      const [depth, heading] = [match[1]!.length, stripInlineMarkup(match[2]!).trim()];
      const isTitle = depth === 1 && sections.length === 1;
      if (isTitle) intro.heading = heading;
      else sections.push({ heading, depth, markdown: "" });
      // On GitHub and on the site, a manual's title uses up an anchor.
      if (isTitle && page.startsWith("docs/")) takeAnchor(heading);
    }
    sections.at(-1)!.markdown += piece;
  }
  const author = readHeadingNotes(intro.markdown).company;
  const isDemoted = demotedStatus.test(removeCodeBlocks(intro.markdown));
  let isInProduction = false;
  let isEmergency = false;
  const pageTest = readTest(intro.markdown);
  let test = pageTest;
  return sections.map((section, index) => {
    const notes = readHeadingNotes(section.markdown);
    const id = section === intro ? page : `${page}#${takeAnchor(section.heading, notes.id)}`;
    if (section.depth <= 2) isInProduction = id.endsWith("#in-production") && !page.startsWith("docs/");
    if (section.depth <= 3) isEmergency = notes.isEmergency;
    if (section.depth <= 3) test = readTest(section.markdown) ?? pageTest;
    // A site's pages may have no notes, and then only its position marks an answer.
    const isAnswer = notes.isAnswer || (isInProduction && section.depth === 3 && section.heading.endsWith("?"));
    const source = author
      ? { company: author, ...(isDemoted && { isDemoted }) }
      : notes.editedBy && { company: notes.editedBy, isOverride: true as const };
    const answer = isAnswer && { isAnswer, ...(source && { subsections: joinSubsections(sections, index) }) };
    const marks = { ...(isEmergency && { isEmergency }), ...test };
    return { id, ...section, title: intro.heading, ...answer, ...source, ...marks };
  });
}

/** Appends questions to their sections as comments, so that a built handbook's Markdown is all that search needs. */
export const addQuestions = (
  page: string,
  markdown: string,
  questions: ReadonlyMap<string, readonly string[]>,
): string =>
  splitMarkdown(page, markdown)
    .flatMap(({ id, markdown: text }) => [
      text,
      ...(questions.get(id) ?? []).map((line) => `${formatAnnotation("Question", line)}\n`),
    ])
    .join("");

/** Returns the comment that lets `fieldbook docs` follow a renamed heading. */
export const formatFormerId = (former: string, current: string): string =>
  `${formatAnnotation("Renamed", `${former} ${current}`)}\n`;

export function findRenamedId(markdown: string, former: string): string | undefined {
  // A lookup tries every page, and few of them are worth parsing.
  if (!markdown.includes(`<!-- Renamed: ${former} `)) return undefined;
  const renames = [...removeCodeBlocks(markdown).matchAll(/^<!-- Renamed: (\S+) (\S+) -->/gm)];
  return renames.find((match) => match[1] === former)?.[2];
}

/** The page with the triage table, for someone who doesn't know what's wrong yet. */
export const triageAnswerId = "answers/i-ve-been-paged-and-production-is-down-what-do-i-do-first";

/** Ends a page that search leaves out, such as one that only repeats other pages. */
export const unsearchedMark = "<!-- Search: off -->\n";

/**
 * Says who wrote each answer, in a comment below its title. An older `fieldbook docs` would take a paragraph there for
 * the answer's default.
 *
 * @param lines The text of each comment, by section ID.
 */
export const addAttributions = (page: string, markdown: string, lines: ReadonlyMap<string, string>): string =>
  splitMarkdown(page, markdown)
    .map(({ id, markdown: text }) =>
      lines.has(id) ? insertBelowNotes(text, formatAnnotation("Attribution", lines.get(id)!)) : text,
    )
    .join("");

const attributionComment = /^<!-- Attribution: .* -->\r?\n\r?\n/gm;

const toParagraph = (comment: string): string => `${readAnnotations(comment, "Attribution")[0]!}\n\n`;

/**
 * Removes the comments that are only there for search and lookups.
 *
 * @param showsAttribution Whether to keep the line that says who wrote each answer, as a paragraph.
 */
export const removeAnnotations = (markdown: string, showsAttribution = false): string =>
  splitAtFences(markdown)
    .map(({ markdown: text, code }) =>
      code === undefined
        ? removeHeadingNotes(text)
            .replaceAll(/^<!-- (?:Question|Renamed|Search|Test|TestDue): .* -->\r?\n/gm, "")
            .replaceAll(attributionComment, (comment) => (showsAttribution ? toParagraph(comment) : ""))
        : text,
    )
    .join("");

/** A model's omissions name exactly the topics that a section doesn't cover, and the other notes repeat on many pages. */
const unsearchedLines =
  /^(?:\*\*(?:Left out of the model|Review status|Rehearsal|Test status|Settings block|Written by|Accepted decision):.*|[ >]*\*\*Not tested\.\*\*|<!--.*|[-|: ]+)$/gm;

const toPlainText = (markdown: string): string =>
  stripInlineMarkup(markdown)
    .replaceAll(/ {2,}/g, " ")
    .replaceAll(/^ ?(?:[-|>]|\d+\.) | \|$/gm, "")
    .replaceAll(/\n{2,}/g, "\n")
    .trim();

/** An override's label, without the reason that follows it. A result names its company instead. */
const editionMarks =
  /^\*\*(?:Edition pa(?:ssage|ge):\*\* .*?: (?:added here|replaces the handbook's text)\. ?|End of edition passage\.\*\*)/gm;

const addedPassages =
  /^\*\*Edition passage:\*\* .*(?:: added here| The handbook has removed the original text)\.[^]*?^\*\*End of edition passage\.\*\*/gm;

const listParagraphs = (markdown: string): readonly string[] =>
  markdown
    // A list's items may have blank lines between them.
    .replaceAll(/(?<=^(?:-|\d+\.| ) .*)\n+(?=(?:-|\d+\.| ) )/gm, "\n")
    .split(/\n{2,}/)
    .map((block) => block.trim())
    .filter((block) => !/^(?:$|[|>]|\*\*(?:Edition passage:|End of edition passage\.))/.test(block));

const joinParagraphs = (paragraphs: readonly string[]): string =>
  toPlainText([...new Set(paragraphs)].join("\n")).replaceAll(/\s+/g, " ");

/** Returns the text of `ShortAnswer.lead`, and its warning. A note that an edition adds displaces neither. */
function findOpening(body: string): Pick<SearchEntry, "lead" | "warning"> {
  const versions = [body, body.replaceAll(addedPassages, "")].map(listParagraphs);
  const warning = joinParagraphs(
    versions
      .map(([, ...rest]) => rest.find((paragraph) => !paragraph.startsWith("**On a managed service:**")) ?? "")
      .filter((next) => next.startsWith("**Warning:**")),
  );
  return { lead: joinParagraphs(versions.map(([first = ""]) => first)), ...(warning !== "" && { warning }) };
}

/** Turns quotes into paragraphs. A callout keeps its label, as in "**Warning:** Don't." */
const flattenQuotes = (markdown: string): string =>
  markdown.replaceAll(/^> \*\*([^*\n]*\w)\*\*\n>\n> /gm, "**$1:** ").replaceAll(/^> ?/gm, "");

/** Joins the lines of a wrapped paragraph or list item, so that an excerpt doesn't stop mid-sentence. */
const joinWrappedLines = (markdown: string): string =>
  markdown.replaceAll(/(?<=[^\s\\])\n *(?![\s|>]|[-*+] |\d+[.)] |$)/g, " ");

/** Returns an answer's paragraphs, without its headings and code. */
const flattenAnswer = (markdown: string): string =>
  flattenQuotes(removeCodeBlocks(markdown).replaceAll("\r\n", "\n"))
    .replaceAll(/^#+ .*/gm, "")
    .replaceAll(unsearchedLines, "");

export function toSearchEntry(section: Section): SearchEntry {
  const { id, title, heading, markdown, subsections, isAnswer, company, isOverride, isDemoted, isEmergency } = section;
  const prose = removeCodeBlocks(markdown).replaceAll("\r\n", "\n");
  const code = splitAtFences(markdown)
    .map((span) => span.code ?? "")
    .join("")
    .replaceAll(/ {2,}/g, " ");
  const questions = readAnnotations(prose, "Question");
  const { errors } = readHeadingNotes(markdown);
  const body = prose.replace(/^#+ .*/, "").replaceAll(unsearchedLines, "");
  return {
    id,
    title,
    heading,
    ...(company !== undefined && { company, isOverride, isDemoted }),
    ...(isEmergency && { isEmergency }),
    ...(section.testStatus !== undefined && { testStatus: section.testStatus, testDue: section.testDue }),
    text: toPlainText(joinWrappedLines(flattenQuotes(body.replaceAll(editionMarks, "")))),
    ...(code !== "" && { code }),
    ...(questions.length > 0 && { questions }),
    ...(errors.length > 0 && { errors }),
    ...(isAnswer && findOpening(subsections === undefined ? body : flattenAnswer(markdown + subsections))),
  };
}

/** Returns the start of the edition's text in a section, since the rest may still be the handbook's. */
function describeChange({ markdown, subsections = "" }: Section): string {
  const text = flattenAnswer(markdown + subsections);
  const start = Math.max(0, text.indexOf("**Edition passage:**"));
  const passage = text.slice(start).split("**End of edition passage.**")[0]!;
  return joinParagraphs(listParagraphs(passage).slice(0, 1));
}

function toEntries(sections: readonly Section[]): readonly SearchEntry[] {
  let changedAnswer: Section | undefined;
  return sections.map((section) => {
    const entry = toSearchEntry(section);
    if (changedAnswer !== undefined && section.depth > changedAnswer.depth) return entry;
    changedAnswer = section.isOverride && section.isAnswer ? section : undefined;
    return section.isOverride ? { ...entry, change: describeChange(section) } : entry;
  });
}

/**
 * In the handbook, a heading with nothing below it isn't a result. A company's may be the only place that names its
 * subject, as a runbook's title often is, so it borrows the first line of its subsections.
 */
function listEntries(sections: readonly Section[]): readonly SearchEntry[] {
  return toEntries(sections).flatMap((entry, index, entries) => {
    if (entry.text !== "" || entry.code !== undefined) return entry;
    if (entry.company === undefined) return entry.questions === undefined ? [] : entry;
    let text = "";
    for (let next = index + 1; text === "" && (sections[next]?.depth ?? 0) > sections[index]!.depth; next += 1)
      text = entries[next]!.text.split("\n", 1)[0]!;
    return { ...entry, text };
  });
}

/** Returns the sections to index, given each page's Markdown by ID. */
export const listSearchEntries = (pages: ReadonlyMap<string, string>): readonly SearchEntry[] =>
  [...pages]
    .filter(([, markdown]) => !markdown.trimEnd().endsWith(`\n${unsearchedMark.trimEnd()}`))
    .flatMap(([page, markdown]) => listEntries(splitMarkdown(page, markdown)));
