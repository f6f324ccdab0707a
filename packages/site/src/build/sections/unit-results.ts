/** The top of the review that ends an edition's own unit. Its cards lead to what there is to play, and a score only appears once there is one. */
import { findAnswer, guesses } from "@fieldbook/book/stages";
import type { Guess } from "@fieldbook/book/stages";
import { puzzles } from "@fieldbook/book/puzzles";
import { chapterUrl, findLensBlock, getChapterSubject, typeset } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import type { UnitData, UnitGuess } from "../../features/results/unit-data.ts";
import { featuredPuzzle, listCueIds } from "../data/card-chapters.ts";
import { findPart, formatPartTitle } from "../data/contents.ts";
import { getFirstStep, listRequiredSteps } from "../data/course.ts";
import type { Step, Unit } from "../data/course.ts";
import { readDrills } from "../data/drills.ts";
import { findStepAfterUnit } from "../data/reading-order.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import { isUnchanged } from "./cues.ts";
import { renderDrillPick, renderPick, renderPuzzlePick } from "./picks.ts";
import { listReviewGuesses } from "./review-guesses.ts";
import { formatStepLabel, renderStepAttributes } from "./step-html.ts";

function listGuesses(chapters: readonly Chapter[], required: readonly Chapter[], book: SiteBook): readonly UnitGuess[] {
  const toData = (page: string, [id, guess]: readonly [string, Guess]): UnitGuess => ({
    id,
    url: `${page}#guess-${id}`,
    label: guess.slider.label,
    unit: guess.slider.unit,
    answer: findAnswer(guess),
  });
  return [
    ...chapters.flatMap((chapter) => listReviewGuesses(chapter, book)).map((entry) => toData("", entry)),
    ...required.flatMap((chapter) =>
      Object.entries(guesses)
        .filter(([id, { claim }]) => listCueIds(chapter, "guess").includes(id) && isUnchanged(claim, book))
        .map((entry) => toData(chapterUrl(chapter.id), entry)),
    ),
  ];
}

const listQuestions = ({ id, blocks }: Chapter): UnitData["questions"] =>
  blocks.flatMap((block) => {
    const grading = block.kind === "quote" && block.content.type === "question" ? block.content.grading : undefined;
    return grading === undefined ? [] : { ...grading, url: chapterUrl(id, block.id) };
  });

const isRecommended = ({ isOptional, isSuggested }: Step): boolean => isOptional !== true || isSuggested === true;

/** Returns one card of each kind, and then the other puzzles and drills. */
function listCards(unit: Unit, chapters: readonly Chapter[], data: UnitData, book: SiteBook) {
  const puzzleCards = chapters
    .flatMap((chapter) => listCueIds(chapter, "step"))
    .filter((id) => Object.hasOwn(puzzles, id))
    .toSorted((a, b) => Number(b === featuredPuzzle) - Number(a === featuredPuzzle))
    .map((id) => renderPuzzlePick(id, "Play the puzzle"));
  const drillCards = unit.steps
    .toSorted((a, b) => Number(isRecommended(b)) - Number(isRecommended(a)))
    .flatMap(({ kind, id }) => {
      const drill = kind === "drill" ? readDrills(book).find((other) => other.id === id) : undefined;
      return drill === undefined ? [] : renderDrillPick(drill, "Play the drill");
    });
  // The script fills in this card and shows it.
  const predictions = [...data.guesses, ...data.questions]
    .slice(0, 1)
    .map(({ url }) =>
      renderPick({ url, title: "Your predictions", picture: "", note: "" }, { "data-predictions": "", hidden: "" }),
    );
  return {
    first: [...puzzleCards.slice(0, 1), ...predictions, ...drillCards.slice(0, 1)],
    rest: [...puzzleCards.slice(1), ...drillCards.slice(1)],
  };
}

const challenge = `<div class="unit-challenge" hidden><section class="feature"><div><h2 id="challenge">Challenge a colleague</h2>
<p class="gallery-note">They get the same problem and your score, but not your moves.</p>
<p class="challenge-message"></p>
<div class="pills"><button type="button" class="pill pill-main" data-action="send">Send the challenge</button><button type="button" class="pill" data-action="link">Copy link</button><span role="status"></span></div></div>
<div class="challenge-picture pick-picture" aria-hidden="true"></div></section></div>`;

/** Quotes the "Ask" lines of up to three chapters' briefs. A decision has its question instead. */
function renderTeamQuestions(chapters: readonly Chapter[]): string {
  const cards = chapters.flatMap((chapter) => {
    const box = findLensBlock(chapter, "executive");
    const text = box?.blocks.map((block) => block.text).join("\n") ?? "";
    const question = /\bAsk: (.+?)\s+A good answer:/s.exec(text)?.[1] ?? (box?.decision && box.blocks[0]!.text);
    if (question === undefined) return [];
    return renderPick({
      url: chapterUrl(chapter.id, "for-leaders"),
      title: typeset(question),
      note: getChapterSubject(chapter),
    });
  });
  if (cards.length === 0) return "";
  return `<section class="shelf team-questions"><h2 id="ask-your-team">Ask your team</h2>
<p>For your next design review. <button type="button" class="needs-script" data-action="questions">Copy the list</button> <span role="status"></span></p>
<div class="picks picks-wide">${cards.slice(-3).join("\n")}</div></section>`;
}

export function renderUnitResults(unit: Unit, chapters: readonly Chapter[], book: SiteBook): string {
  const steps = listRequiredSteps(unit);
  const required = chapters.filter(({ id }) => steps.some((step) => step.id === id));
  const data: UnitData = {
    steps: unit.steps.map(({ key, isOptional, isNew }) => ({ key, isOptional, isNew })),
    guesses: listGuesses(chapters, required, book),
    questions: required.flatMap((chapter) => listQuestions(chapter)),
  };
  const remaining = steps.map(
    (step) =>
      `<li ${renderStepAttributes(step)}><a href="${step.url}">${formatStepLabel(step)}: ${escapeHtml(step.title)}</a></li>`,
  );
  const next = findStepAfterUnit(book.course, unit);
  const onward =
    next &&
    `<div class="pills"><a class="pill" href="${next.url}">Keep going · ${formatStepLabel(next)}: ${escapeHtml(next.title)}</a></div>`;
  const { first, rest } = listCards(unit, chapters, data, book);
  return `<div class="gallery landing not-content" data-unit-end="${escapeHtml(JSON.stringify(data))}">
<p class="unit-status"><span class="when-finished">✓ Complete · </span>${escapeHtml(formatPartTitle(findPart(book.course, getFirstStep(unit))))}</p>
<h1 id="_top">${escapeHtml(unit.title)}</h1><p class="gallery-lead">${escapeHtml(unit.goal)}</p>${onward ?? ""}
<div class="unit-remaining needs-script"><b>Still to do</b><ul>${remaining.join("")}</ul></div>
<div id="results"><div class="picks picks-wide">${first.join("\n")}</div>
${challenge}
${rest.length === 0 ? "" : `<section class="shelf"><h2 id="more">Also in this part</h2><div class="picks">${rest.join("\n")}</div></section>`}</div>
${renderTeamQuestions(required)}</div>`;
}
