/** An answer's page is a view of its chapter. `CHAPTER#ANCHOR` still identifies its tests, threads, and overrides. */
import { chapterUrl, getChapterSubject } from "../chapter.ts";
import type { Chapter } from "../chapter.ts";
import { BlockIds, slugify } from "../parse/block-ids.ts";
import { findCurrentId } from "../parse/former-ids.ts";
import type { MovedTarget } from "../parse/front-matter.ts";
import { listAnswerSections, listRemovedAnswers } from "./answer-sections.ts";
import type { AnswerSection } from "./answer-sections.ts";
import { toKey } from "./merges.ts";
import { answerTopics } from "./topics.ts";
import type { AnswerTopic } from "./topics.ts";

export interface AnswerPage extends Pick<AnswerSection, "heading" | "body"> {
  /** The page's path, such as "answers/replacing-an-etcd-member". */
  readonly id: string;
  readonly url: string;
  readonly chapter: Chapter;
  readonly topic: AnswerTopic;
  /** The exact error messages that it explains. */
  readonly errors: readonly string[];
  /** The former locations of the answers that were merged into it. */
  readonly merged?: readonly MovedTarget[] | undefined;
  /** The URL of each of the chapter's anchors that's on this page, including former ones. */
  readonly anchors: ReadonlyMap<string, string>;
}

interface Chapters {
  readonly parts: readonly { readonly chapters: readonly Chapter[] }[];
}

const listChapters = ({ parts }: Chapters): readonly Chapter[] => parts.flatMap(({ chapters }) => chapters);

/** A slug becomes a directory name, and a question can be any length. */
const toPageId = (slug: string): string => `answers/${slug.slice(0, 120)}`;

const getNamedTopic = ({ facts }: AnswerSection): AnswerTopic | undefined =>
  answerTopics.find(({ id }) => id === facts?.topic);

/** Reports whether a section has an emergency topic or, if it has no topic, is in its chapter's `emergencies` list. */
export const isEmergencySection = (section: AnswerSection, { emergencies = [] }: Chapter): boolean =>
  getNamedTopic(section)?.isEmergency ?? emergencies.includes(section.heading.id);

/** A section without a topic joins most of its chapter's answers, or else is listed under the chapter's name. */
function inferTopic(section: AnswerSection, siblings: readonly AnswerSection[], chapter: Chapter): AnswerTopic {
  const isEmergency = isEmergencySection(section, chapter);
  const topics = siblings.map(getNamedTopic).filter((topic) => topic?.isEmergency === isEmergency);
  const [commonest] = [...Map.groupBy(topics, (topic) => topic).values()].toSorted((a, b) => b.length - a.length);
  const id = slugify(`${isEmergency ? "emergencies" : "answers"} in ${chapter.id}`);
  return commonest?.[0] ?? { id, title: getChapterSubject(chapter), isEmergency };
}

function mapAnchors({ heading, body }: AnswerSection, { formerIds }: Chapter, url: string): AnswerPage["anchors"] {
  return new Map(
    [heading, ...body].flatMap((block) =>
      [block.id, ...[...formerIds].flatMap(([former, id]) => (id === block.id ? former : []))]
        .flatMap((id) => (block.kind === "claim" ? [id, `claim-${id}`, `claim-${id}-says`] : id))
        .map((id) => [id, block === heading ? url : `${url}#${id}`] as const),
    ),
  );
}

function buildPages(chapters: readonly Chapter[]): readonly AnswerPage[] {
  const all = chapters.flatMap((chapter) =>
    listAnswerSections(chapter).map((section, _, siblings) => ({ section, chapter, siblings })),
  );
  // An edition's chapters keep their URLs, and its new sections never take one from the handbook's answers.
  const taken = new BlockIds();
  for (const { id } of chapters) taken.take(id);
  const ids = new Map<AnswerSection, string>();
  const assignId = ({ section, chapter }: (typeof all)[number]): void => {
    const id = toPageId(section.facts?.id ?? section.heading.id);
    ids.set(section, taken.take(id) === id ? id : taken.take(`${id}-in-${slugify(chapter.id)}`));
  };
  const named = all.filter(({ section }) => section.facts?.topic !== undefined);
  const plain = all.filter(({ section }) => section.facts?.topic === undefined);
  for (const item of [...named, ...plain]) assignId(item);
  return all.map(({ section, chapter, siblings }) => {
    const { heading, body, facts } = section;
    const id = ids.get(section)!;
    const url = chapterUrl(id);
    const topic = getNamedTopic(section) ?? inferTopic(section, siblings, chapter);
    const anchors = mapAnchors(section, chapter, url);
    return { id, url, chapter, heading, body, topic, errors: facts?.errors ?? [], merged: facts?.merged, anchors };
  });
}

/** Caches a result that covers every chapter, because a build needs it for each page or link. */
function oncePerBook<Result extends object>(compute: (book: Chapters) => Result): (book: Chapters) => Result {
  const results = new WeakMap<Chapters["parts"], Result>();
  return (book) => {
    const result = results.get(book.parts) ?? compute(book);
    results.set(book.parts, result);
    return result;
  };
}

/** Returns a page for every answer and runbook, in the book's order. */
export const listAnswerPages = oncePerBook((book) => buildPages(listChapters(book)));

const indexAnswerUrls = oncePerBook((book): ReadonlyMap<string, string> => {
  const pages = listAnswerPages(book);
  const current = pages.flatMap(({ chapter, anchors }) =>
    [...anchors].map(([anchor, url]) => [`${chapter.id}#${anchor}`, url] as const),
  );
  const former = pages.flatMap(({ merged = [], url }) => merged.map((from) => [toKey(from), url] as const));
  // The first entry for a key counts.
  return new Map([...current, ...former].toReversed());
});

/** Returns the URL that shows `CHAPTER#ANCHOR`, or `undefined` if that isn't on an answer's page. */
export const findAnswerUrl = (book: Chapters, key: string): string | undefined => indexAnswerUrls(book).get(key);

const listMergedIds = ({ merged = [] }: Pick<AnswerPage, "merged">): readonly string[] =>
  merged.map(({ fragment }) => toPageId(fragment));

/** Maps each page's ID to the page, along with the IDs of the pages that were merged into it. */
export function indexAnswerPages(book: Chapters): ReadonlyMap<string, AnswerPage> {
  const pages = listAnswerPages(book);
  return new Map([
    ...pages.flatMap((page) => listMergedIds(page).map((id) => [id, page] as const)),
    ...pages.map((page) => [page.id, page] as const),
  ]);
}

/** Maps the ID of each page that was merged, or that an edition removed, to the closest `CHAPTER#ANCHOR`. */
export const listRemovedAnswerPages = oncePerBook((book): ReadonlyMap<string, string> => {
  const chapters = listChapters(book);
  const taken = new Set([...chapters, ...listAnswerPages(book)].map(({ id }) => id));
  const removed = chapters.flatMap((chapter) =>
    listRemovedAnswers(chapter).flatMap(({ id, anchors, merged }) => {
      const anchor = [...anchors, "in-production"].find((item) => findCurrentId(chapter, item) !== undefined);
      const target = anchor === undefined ? chapter.id : `${chapter.id}#${anchor}`;
      return [toPageId(id), ...listMergedIds({ merged })].map((page) => [page, target] as const);
    }),
  );
  const absorbed = listAnswerPages(book).flatMap((page) =>
    listMergedIds(page).map((id) => [id, `${page.chapter.id}#${page.heading.id}`] as const),
  );
  return new Map([...removed, ...absorbed].filter(([id]) => !taken.has(id)));
});
