import { chapterUrl, getChapterSubject } from "@fieldbook/content";
import { exercises } from "@fieldbook/exercises/course";
import type { AnyExercise } from "@fieldbook/exercises/course";
import { formatMinutes } from "../../features/course/resume-data.ts";
import { getExerciseUrl, sortByCourseOrder } from "../data/course.ts";
import { escapeHtml } from "../html.ts";
import { renderExercise } from "../sections/exercise-section.ts";
import { renderStepEnd } from "../sections/step-html.ts";
import type { Page } from "./page.ts";
import { renderPuzzleList } from "./puzzle-pages.ts";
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

/** Lists all exercises in order. A script marks the solved ones, because progress is stored locally. */
export function buildExercisesPage(book: SiteBook): Page {
  const course = listExercises(book);
  const subjects = new Map(
    book.parts.flatMap((part) => part.chapters).map((chapter) => [chapter.id, getChapterSubject(chapter)]),
  );
  const items = course.map(
    (
      exercise,
    ) => `<li data-exercise="${exercise.id}"><a href="${getExerciseUrl(exercise.id)}">${escapeHtml(exercise.title)}</a> <small>${exercise.minutes} minutes</small>
<p>${escapeHtml(exercise.question)}</p>
<p class="ex-chapter">Chapter: <a href="${chapterUrl(exercise.chapter)}">${escapeHtml(subjects.get(exercise.chapter)!)}</a></p></li>`,
  );
  const puzzleList = renderPuzzleList(book);
  const puzzleNote = puzzleList === "" ? "" : ' For something shorter, try a <a href="#puzzles">puzzle</a>.';
  const time = formatMinutes(course.reduce((sum, { minutes }) => sum + minutes, 0));
  return {
    id: "exercises",
    title: "Exercises",
    description: "Fix a bug in a service or protocol, and see whether a fuzzer can break your fix.",
    html: `<p>Each exercise gives you part of a service or protocol with a bug in it. You edit the code, and a fuzzer searches for a run that breaks it. If there is one, you can watch that run and see which of your code’s decisions caused the failure.</p>
<p>They’re listed in <a href="/course/">course</a> order and take about ${time} in total. Each follows the chapter that explains its idea. There’s nothing to install: the code runs in your browser, and your progress is saved as you go.${puzzleNote}</p>
<p class="ex-progress" role="status"></p>
<ol class="ex-course">
${items.join("\n")}
</ol>
${puzzleList}`,
    headings: [],
    hasToc: false,
  };
}
