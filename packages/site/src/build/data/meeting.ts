/** Looks up the wording and links of the questions on the leaders' page. */
import { bookDir } from "@fieldbook/book/dir";
import {
  chapterUrl,
  ContentError,
  findAnswerUrl,
  findLensBlock,
  findPageId,
  indexAnswerPages,
} from "@fieldbook/content";
import type { Block, Chapter } from "@fieldbook/content";
import type { PlannedQuestion } from "@fieldbook/content/browser";
import { listRehearsals } from "@fieldbook/content/rehearsals";
import { suggestNames } from "@fieldbook/input";
import { listAllPages } from "./site-book.ts";
import type { SiteBook } from "./site-book.ts";

interface Brief {
  readonly chapter: Chapter;
  readonly url: string;
  readonly ask: string;
  readonly answer: string;
  /** The harm that the fix prevents, if the brief has that line. */
  readonly risk: string | undefined;
  readonly cost: string;
}

export interface MeetingQuestion {
  readonly id: string;
  readonly group: string;
  /** Whether to ask it when there's only time for a few. */
  readonly startHere: boolean;
  readonly brief: Brief;
  readonly checkUrl: string | undefined;
  readonly rehearsal: { readonly chapter: Chapter; readonly name: string } | undefined;
  readonly decision: { readonly id: string; readonly question: string; readonly url: string } | undefined;
}

type Report = (problem: string, hint: string) => void;

function lookUp<Item>(items: ReadonlyMap<string, Item>, kind: string, name: string, report: Report): Item | undefined {
  if (!items.has(name)) report(`Unknown ${kind} "${name}".`, suggestNames(name, items.keys()));
  return items.get(name);
}

/** Finds a chapter by its ID, or an edition's page by its path in `pages/`. */
function findPage(name: string, book: SiteBook, report: Report): Chapter | undefined {
  const pages = new Map(listAllPages(book).map((page) => [page.id, page]));
  const id = pages.has(name) ? name : (findPageId(name, book.edition?.records ?? new Map()) ?? name);
  return lookUp(pages, "page", id, report);
}

/** The labeled lines of a brief, or of an executive's box. */
const briefLines = /^(?:Without the fix: (.+?)\s+)?(?:The fix costs|Cost): (.+?)\s+Ask: (.+?)\s+A good answer: (.+)$/s;

function findBrief(name: string, book: SiteBook, report: Report): Brief | undefined {
  const chapter = findPage(name, book, report);
  if (chapter === undefined) return undefined;
  // An edition's own box for executives takes precedence over the brief.
  for (const box of [findLensBlock(chapter, "executive"), ...chapter.blocks]) {
    if (box?.kind !== "lens") continue;
    const [, risk, cost, ask, answer] = box.blocks.map(({ text }) => briefLines.exec(text)).find(Boolean) ?? [];
    if (cost && ask && answer) return { chapter, url: chapterUrl(chapter.id, box.id), ask, answer, risk, cost };
  }
  report(`"${name}" has no brief.`, "Add a :::brief to it, or name another page.");
  return undefined;
}

/** Finds the blocks of `answers/ID`, `PAGE`, or `PAGE#HEADING`. */
function findSection(
  target: string,
  book: SiteBook,
  report: Report,
): { readonly chapter: Chapter; readonly body: readonly Block[] } | undefined {
  const [name = "", anchor] = target.split("#");
  if (name.startsWith("answers/")) {
    return lookUp(indexAnswerPages(book), "answer", name, report);
  }
  const chapter = findPage(name, book, report);
  if (chapter === undefined) return undefined;
  const { blocks, formerIds, cutHeadings = [] } = chapter;
  if (anchor === undefined) return { chapter, body: blocks };
  const movedAnswer = chapter.moved?.[anchor] && indexAnswerPages(book).get(`answers/${anchor}`);
  if (movedAnswer !== undefined) return movedAnswer;
  const headings = new Map(blocks.filter((block) => block.kind === "heading").map((block) => [block.id, block]));
  // A cut heading's links lead to another section, whose check isn't the one that was meant.
  const currentId = cutHeadings.includes(anchor) ? anchor : (formerIds.get(anchor) ?? anchor);
  const heading = lookUp(headings, "heading", currentId, report);
  if (heading === undefined) return undefined;
  const rest = blocks.slice(blocks.indexOf(heading) + 1);
  const end = rest.findIndex((block) => block.kind === "heading" && block.depth <= heading.depth);
  return { chapter, body: end < 0 ? rest : rest.slice(0, end) };
}

function findCheckUrl(target: string, book: SiteBook, report: Report): string | undefined {
  const section = findSection(target, book, report);
  if (section === undefined) return undefined;
  const check = section.body.find(({ kind, text }) => kind === "paragraph" && text.startsWith("Check: "));
  if (check === undefined) {
    report(`"${target}" has no check.`, 'Add a paragraph that starts with "**Check:**" and says what has to happen.');
    return undefined;
  }
  return findAnswerUrl(book, `${section.chapter.id}#${check.id}`) ?? chapterUrl(section.chapter.id, check.id);
}

function findRehearsal(wanted: string, { parts }: SiteBook, report: Report): MeetingQuestion["rehearsal"] {
  const rehearsals = parts
    .flatMap(({ chapters }) => chapters.filter(({ isEditionPage }) => isEditionPage !== true))
    .flatMap((chapter) => listRehearsals(bookDir, chapter).map(({ name }) => [name, { chapter, name }] as const));
  return lookUp(new Map(rehearsals), "rehearsal", wanted, report);
}

function findDecision(wanted: string, book: SiteBook, report: Report): MeetingQuestion["decision"] {
  const decisions = listAllPages(book).flatMap((page) =>
    page.blocks.flatMap((block) =>
      block.kind === "lens" && block.decision !== undefined
        ? { id: block.decision.id, question: block.blocks[0]!.text, url: chapterUrl(page.id, block.id) }
        : [],
    ),
  );
  return lookUp(new Map(decisions.map((decision) => [decision.id, decision])), "decision", wanted, report);
}

function readQuestion(planned: PlannedQuestion, book: SiteBook, report: Report): MeetingQuestion | undefined {
  const { id, group, startHere = false, check, rehearsal, decision } = planned;
  const brief = findBrief(planned.brief, book, report);
  const links = {
    checkUrl: findCheckUrl(check, book, report),
    rehearsal: rehearsal === undefined ? undefined : findRehearsal(rehearsal, book, report),
    decision: decision === undefined ? undefined : findDecision(decision, book, report),
  };
  return brief && { id, group, startHere, brief, ...links };
}

/** Returns the questions that have a brief, each with the links that resolve. */
export function readMeeting(book: SiteBook): {
  readonly questions: readonly MeetingQuestion[];
  readonly problems: readonly ContentError[];
} {
  const problems: ContentError[] = [];
  const questions = book.course.meeting.flatMap((planned) => {
    // An edition is free to hide whatever the handbook's questions link to.
    const mustResolve = book.edition === undefined || planned.isSwapped === true;
    const report: Report = (problem, hint) => {
      if (mustResolve) problems.push(new ContentError(planned.location, problem, hint));
    };
    return readQuestion(planned, book, report) ?? [];
  });
  return { questions, problems };
}
