import { chapterUrl, getChapterSubject } from "@fieldbook/content";
import { exercises } from "@fieldbook/exercises/course";
import type { AnyExercise } from "@fieldbook/exercises/course";
import { sortByCourseOrder } from "../data/course.ts";
import { escapeHtml } from "../html.ts";
import { renderExercise } from "../sections/exercise-section.ts";
import { renderStepEnd } from "../sections/step-end.ts";
import type { Page } from "./page.ts";
import type { SiteBook } from "../data/site-book.ts";

/** Returns the exercises whose chapters are in this book. An edition may omit some. */
export function listExercises({ parts, course }: Pick<SiteBook, "parts" | "course">): readonly AnyExercise[] {
  const chapters = new Set(parts.flatMap((part) => part.chapters).map(({ id }) => id));
  return sortByCourseOrder(
    course,
    "exercise",
    exercises.filter(({ chapter }) => chapters.has(chapter)),
  );
}

/** Returns a page for each exercise. */
export function buildExercisePages(book: SiteBook): readonly Page[] {
  const course = listExercises(book);
  const chapters = book.parts.flatMap((part) => part.chapters);
  return course.map((exercise) => {
    const chapter = chapters.find(({ id }) => id === exercise.chapter)!;
    const source = `<p class="ex-chapter">Stuck? <a href="${chapterUrl(chapter.id)}">${escapeHtml(getChapterSubject(chapter))}</a> explains the idea.</p>`;
    return {
      id: `exercises/${exercise.id}`,
      title: exercise.title,
      description: exercise.question.replaceAll("`", ""),
      html:
        renderExercise(exercise, course, book.course) + source + renderStepEnd(book.course, "exercise", exercise.id),
      headings: [],
      hasToc: false,
    };
  });
}
