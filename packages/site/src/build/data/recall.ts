/**
 * Plans each lesson's recall: the questions that a reader is asked above its Next link.
 *
 * Lesson 8 asks its own first question, and an earlier question from its source lesson, which is lesson 5. If the
 * reader got one of the questions from lesson 5 wrong, the browser asks that one again instead. Otherwise,
 * it skips an earlier question that the reader already got right.
 */
import { hasOriginalSections } from "@fieldbook/content";
import type { HeadingBlock, TextBlock } from "@fieldbook/content";
import type { QuestionGrading } from "@fieldbook/content/browser";
import { isUnchanged } from "../sections/cues.ts";
import { outlineShortBook } from "./short-book.ts";
import type { Lesson } from "./short-book.ts";
import type { SiteBook } from "./site-book.ts";

export interface LessonQuestion {
  readonly lesson: Lesson;
  readonly block: TextBlock;
  readonly grading: QuestionGrading;
  /** The section that explains it. */
  readonly section: HeadingBlock;
}

export interface LessonRecall {
  readonly lesson: Lesson;
  /** The lesson's questions that can be asked. The first is asked at its end. */
  readonly questions: readonly LessonQuestion[];
  /** The question from an earlier lesson. */
  readonly earlier: LessonQuestion | undefined;
  /** The questions that can replace `earlier`. The first one that the reader got wrong does. */
  readonly ifMissed: readonly LessonQuestion[];
}

export interface RecallPlan {
  /** In the order that Next follows. */
  readonly lessons: readonly LessonRecall[];
  /** The questions on the book's last page, from the lessons that are too near the end for a later lesson to ask about. */
  readonly ending: readonly LessonQuestion[];
}

const lessonsBack = 3;

/**
 * Lists the handbook's questions that can be asked on any page. It leaves out those in the lesson's text, because they
 * make no sense without the paragraphs around them.
 */
function listQuestions(lesson: Lesson, book: SiteBook): readonly LessonQuestion[] {
  const { chapter } = lesson;
  return chapter.blocks.flatMap((block) => {
    if (block.kind !== "quote" || block.content.type !== "question" || block.override !== undefined) return [];
    const { grading, claim, sections = [] } = block.content;
    const section = chapter.blocks.find(({ id }) => id === sections[0]);
    if (grading === undefined || section?.kind !== "heading" || sections.includes(block.section ?? "")) return [];
    const isStillValid = hasOriginalSections(chapter, sections) && (claim === undefined || isUnchanged(claim, book));
    return isStillValid ? { lesson, block, grading, section } : [];
  });
}

/** An edition's start track comes before the other lessons. */
function listLessonsInReadingOrder(book: SiteBook): readonly Lesson[] {
  const { lessons } = outlineShortBook(book);
  const track = book.course.start.steps.flatMap((step) => lessons.find((lesson) => lesson.step === step) ?? []);
  return [...new Set([...track, ...lessons])];
}

/**
 * Returns the index of the earlier lesson to ask about: three lessons back, or halfway back near the start. So lessons
 * 2 to 8 ask about 1, 1, 2, 2, 3, 4, and 5. The first lesson gets -1.
 */
const getSourceIndex = (index: number): number => Math.max(Math.floor((index - 1) / 2), index - lessonsBack);

function buildPlan(book: SiteBook): RecallPlan {
  const order = listLessonsInReadingOrder(book).map((lesson) => ({ lesson, questions: listQuestions(lesson, book) }));
  const byLesson = order.map(({ questions }) => questions);
  const asked = byLesson.flatMap(([own]) => own ?? []);
  const countAsked = (question: LessonQuestion): number => asked.filter((other) => other === question).length;

  /** Takes the source lesson's least asked question. An edition may leave it with none, and then a nearby one fills in. */
  function takeEarlier(index: number): LessonQuestion | undefined {
    const split = getSourceIndex(index) + 1;
    const nearestFirst = [...byLesson.slice(0, split).toReversed(), ...byLesson.slice(split, index)];
    const [question] =
      nearestFirst.find(({ length }) => length > 0)?.toSorted((a, b) => countAsked(a) - countAsked(b)) ?? [];
    if (question !== undefined) asked.push(question);
    return question;
  }

  // The entries after the last lesson's are for the book's last page.
  const earlier = Array.from({ length: order.length + lessonsBack - 1 }, (_, index) => takeEarlier(index));
  const lessons = order.map(({ lesson, questions }, index): LessonRecall => {
    const source = getSourceIndex(index);
    const sourceQuestions = byLesson[source];
    // Lessons 2 and 3 both ask about lesson 1. Only lesson 3 repeats a missed question, or it'd come up twice in a row.
    const repeatsMisses = sourceQuestions !== undefined && source !== getSourceIndex(index + 1);
    const ifMissed = repeatsMisses ? [...sourceQuestions, earlier[source]].flatMap((question) => question ?? []) : [];
    return { lesson, questions, earlier: earlier[index], ifMissed };
  });
  return { lessons, ending: [...new Set(earlier.slice(order.length))].flatMap((question) => question ?? []) };
}

const plans = new WeakMap<SiteBook, RecallPlan>();

export function planRecall(book: SiteBook): RecallPlan {
  const plan = plans.get(book) ?? buildPlan(book);
  plans.set(book, plan);
  return plan;
}

export const findRecall = (book: SiteBook, chapter: string): LessonRecall | undefined =>
  planRecall(book).lessons.find(({ lesson }) => lesson.chapter.id === chapter);
