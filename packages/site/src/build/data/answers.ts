import { answerTopics, getChapterSubject, listAnswerPages, listAnswers } from "@fieldbook/content";
import type { AnswerPage, AnswerTopic, Chapter, ShortAnswer } from "@fieldbook/content";
import { slugify, splitMarkdown, toSearchEntry, triageAnswerId, unsearchedMark } from "@fieldbook/content/browser";
import { escapeMarkdown } from "../../features/decision/memo.ts";
import { groupChaptersByPart } from "./contents.ts";
import { groupChaptersByUnit } from "./course.ts";
import { commonEmergencies, rareEmergencies } from "./emergency-order.ts";
import type { SiteBook } from "./site-book.ts";

export interface ListedAnswer extends ShortAnswer {
  readonly chapter: Chapter;
}

type MarkdownAnswer = Pick<ListedAnswer, "chapter" | "heading" | "lead">;

interface AnswerGroup {
  readonly id: string;
  readonly title: string;
  readonly answers: readonly ListedAnswer[];
}

export const answersSummary = "What to do in an emergency, and the default for each common decision.";

export interface TopicGroup extends AnswerTopic {
  readonly pages: readonly AnswerPage[];
}

/** Returns the page with the triage table, unless an edition hides it. */
export const findTriagePage = (book: SiteBook): AnswerPage | undefined =>
  listAnswerPages(book).find(({ id }) => id === triageAnswerId);

const emergencyIds = [...commonEmergencies, ...rareEmergencies].map((slug) => `answers/${slug}`);

/** The handbook's emergencies have their own order. Otherwise, questions come before the procedures that they lead to. */
function getRank({ id, heading }: AnswerPage): number {
  if (emergencyIds.includes(id)) return emergencyIds.indexOf(id);
  return emergencyIds.length + (heading.text.endsWith("?") ? 0 : 1);
}

const sortPages = (book: SiteBook): readonly AnswerPage[] =>
  listAnswerPages(book).toSorted((a, b) => getRank(a) - getRank(b));

/** Reports whether to list a page under "Less common." One that an edition changed probably isn't rare there. */
export const isRareEmergency = ({ id, chapter, body }: AnswerPage): boolean =>
  rareEmergencies.some((slug) => id === `answers/${slug}`) &&
  body.every(({ override }) => override === undefined) &&
  chapter.overrides?.some(({ target }) => target === "page") !== true;

/** Returns every answer's and runbook's page once. An edition's own topics come last. */
export function groupAnswersByTopic(book: SiteBook): readonly TopicGroup[] {
  const all = sortPages(book);
  const topics = new Map([...answerTopics, ...all.map(({ topic }) => topic)].map((topic) => [topic.id, topic]));
  return [...topics.values()]
    .map((topic) => ({ ...topic, pages: all.filter((page) => page.topic.id === topic.id) }))
    .filter(({ pages }) => pages.length > 0);
}

/** Returns the short answers for the exports: the emergencies, and then the rest by part. */
export function groupAnswers(book: SiteBook, groups = groupChaptersByPart(book)): readonly AnswerGroup[] {
  const parts = groups.map(({ id, title, chapters }) => ({
    id,
    title,
    answers: chapters.flatMap((chapter) => listAnswers(chapter).map((answer) => ({ ...answer, chapter }))),
  }));
  const order = sortPages(book).map(({ heading }) => heading);
  const emergencies = parts
    .flatMap(({ answers }) => answers.filter(({ isEmergency }) => isEmergency))
    .toSorted((a, b) => order.indexOf(a.heading) - order.indexOf(b.heading));
  return [
    { id: "emergencies", title: "Emergencies", answers: emergencies },
    ...parts.map((part) => ({ ...part, answers: part.answers.filter(({ isEmergency }) => !isEmergency) })),
  ].filter(({ answers }) => answers.length > 0);
}

/** Returns the edition's change to an answer's default, if it has one. */
const findDefaultOverride = ({ chapter, lead }: MarkdownAnswer) =>
  lead.find((block) => block.override !== undefined)?.override ??
  chapter.overrides?.find(({ target }) => target === "page");

/** Names an answer's chapter, and the edition if that changed the default. */
function describeAnswerSource(answer: MarkdownAnswer): string {
  const override = findDefaultOverride(answer);
  return getChapterSubject(answer.chapter) + (override === undefined ? "" : ` · ${override.edition}`);
}

function formatAnswer(answer: MarkdownAnswer, sections: ReturnType<typeof splitMarkdown>): string {
  const { chapter, heading } = answer;
  const section = sections.find(({ id }) => id.endsWith(`#${heading.id}`));
  const entry = section && toSearchEntry(section);
  return [
    `### ${escapeMarkdown(heading.text)}`,
    // Its ID in this list outlives a change of title, as it does in its chapter.
    ...(section?.markdown.match(/^<!-- ID: .* -->$/m) ?? []),
    ...(section?.markdown.match(/^<!-- Attribution: .* -->$/m) ?? []),
    ...[entry?.lead, entry?.warning].flatMap((text) => (text ? escapeMarkdown(text) : [])),
    `Full answer: [${escapeMarkdown(describeAnswerSource(answer))}](${chapter.id}.md#${heading.id})`,
  ].join("\n\n");
}

/** Redirects each former unit heading to the part with the most answers from that unit. */
function formatUnitRenames(book: SiteBook, parts: readonly AnswerGroup[]): readonly string[] {
  const partIds = new Set(parts.map(({ title }) => slugify(title)));
  const units = groupAnswers(book, groupChaptersByUnit(book)).filter(({ title }) => !partIds.has(slugify(title)));
  return units.map((unit) => {
    const headings = new Set(unit.answers.map(({ heading }) => heading));
    const countShared = ({ answers }: AnswerGroup): number =>
      answers.filter(({ heading }) => headings.has(heading)).length;
    const targetPart = parts.reduce((best, part) => (countShared(part) > countShared(best) ? part : best));
    return `<!-- Renamed: ${slugify(unit.title)} ${slugify(targetPart.title)} -->`;
  });
}

/** Lists each default and its warning as search shows them, given each chapter's Markdown by ID. */
export function formatAnswersMarkdown(book: SiteBook, chapters: ReadonlyMap<string, string>): string {
  const groups = groupAnswers(book);
  const sections = new Map(
    book.parts.flatMap((part) => part.chapters).map(({ id }) => [id, splitMarkdown(id, chapters.get(id)!)]),
  );
  const questions = new Set(groups.flatMap(({ answers }) => answers.map(({ heading }) => heading)));
  const runbooks = listAnswerPages(book)
    .filter(({ heading }) => !questions.has(heading))
    .map((page) => ({ ...page, lead: page.body.slice(0, 1) }));
  return [
    "# Answers",
    [answersSummary, ...formatUnitRenames(book, groups)].join("\n"),
    ...[...groups, ...(runbooks.length === 0 ? [] : [{ title: "Runbooks", answers: runbooks }])].flatMap(
      ({ title, answers }) => [
        `## ${escapeMarkdown(title)}`,
        ...answers.map((answer) => formatAnswer(answer, sections.get(answer.chapter.id)!)),
      ],
    ),
    unsearchedMark,
  ].join("\n\n");
}
