import { reuse } from "@fieldbook/content/browser";
import { readFileSync } from "node:fs";
import type { AnyExercise } from "@fieldbook/exercises/course";
import type { ExerciseData } from "../../features/exercise/exercise-data.ts";
import { buildCompletions } from "./exercise-completions.ts";
import { escapeHtml } from "../html.ts";
import { findStepAfter } from "../data/reading-order.ts";
import { findStep } from "../data/course.ts";
import type { Course } from "../data/course.ts";

/** The code that readers see is stored next to the package's sources. */
const readExerciseCode = (id: string, name: "starter" | "solution"): string =>
  readFileSync(new URL(`../code/${id}/${name}.ts`, import.meta.resolve("@fieldbook/exercises")), "utf8").trimEnd();

/** Renders backticked names, such as "`ctx.call`", as code. */
const withCode = (text: string): string => escapeHtml(text).replaceAll(/`([^`]+)`/g, "<code>$1</code>");

const renderLines = (code: string): string =>
  code
    .split("\n")
    .map((line) => `<span>${escapeHtml(line)}\n</span>`)
    .join("");

/** Renders an exercise. Without JavaScript, it shows the code, question, hints, and solution. */
export function renderExercise(exercise: AnyExercise, all: readonly AnyExercise[], course: Course): string {
  const { id, title, minutes, question, uses, hints } = exercise;
  const position = all.indexOf(exercise);
  const step = findStep(course, `exercise:${id}`);
  const next = step && findStepAfter(course, step);
  const data: ExerciseData = {
    id,
    chapter: exercise.chapter,
    solved: exercise.solved,
    explanation: exercise.explanation,
    names: reuse("html", ["completions", id], () => buildCompletions(exercise)),
    ...(next && { next: { title: next.title, url: next.url } }),
  };
  const apiEntries = uses.map(
    ({ name, description }) => `<dt><code>${escapeHtml(name)}</code></dt><dd>${withCode(description)}</dd>`,
  );
  return `<fieldbook-exercise class="not-content" id="${id}" data-exercise="${escapeHtml(JSON.stringify(data))}">
<p class="ex-header">Exercise ${position + 1} of ${all.length}, about ${minutes} minutes, best with a keyboard <span class="ex-done" hidden>Solved</span></p>
<p class="ex-task">${withCode(question)}</p>
<div class="ex-code">
<div class="ex-file"><span>${id}.ts</span><span class="ex-keys">Esc, then Tab to leave</span><span class="ex-tools" hidden><button type="button" class="ex-edit">Edit</button> <button type="button" class="ex-reset">Start over</button></span></div>
<pre tabindex="0" role="region" aria-label="${escapeHtml(title)}"><code>${renderLines(readExerciseCode(id, "starter"))}</code></pre>
</div>
<div class="ex-actions" hidden><button type="button" class="ex-test">Test it</button> <p role="status">Your code is saved as you type.</p></div>
<div class="ex-result"></div>
<details open><summary>What your code can use</summary><dl>${apiEntries.join("")}</dl></details>
${renderHints(hints)}
<details class="ex-solution"><summary>The handbook’s solution</summary><pre tabindex="0" role="region" aria-label="The handbook’s solution"><code>${renderLines(readExerciseCode(id, "solution"))}</code></pre><p>${withCode(exercise.explanation)}</p></details>
</fieldbook-exercise>`;
}

/** Nests each hint inside the previous one, so that they're revealed one at a time. */
const renderHints = (hints: readonly string[]): string =>
  hints.reduceRight(
    (inner, hint, index) =>
      `<details class="ex-hint"><summary>${index === 0 ? "Hint" : "Next hint"}</summary><p>${withCode(hint)}</p>${inner}</details>`,
    "",
  );
