import { pluralize } from "@fieldbook/kernel/internal";
import { markup } from "../../drawing/dashboard/markup.ts";
import type { Markup } from "../../drawing/dashboard/markup.ts";
import { loadItem } from "../../shared/storage.ts";
import { getGuessKey } from "../guess/guess-key.ts";
import { isAccepted, loadAnswers } from "../practice/saved-answers.ts";
import type { UnitData, UnitGuess } from "./unit-data.ts";

type Guessed = UnitGuess & { readonly said: number; readonly isRight: boolean };

const getMiss = ({ said, answer }: Guessed): number => Math.abs(said - answer) / (Math.max(said, answer) || 1);

/** Returns the guesses that the reader made, with the biggest miss first. */
const loadGuesses = (guesses: readonly UnitGuess[]): readonly Guessed[] =>
  guesses
    .flatMap((guess) => {
      const said = Number(loadItem(getGuessKey(guess.id)));
      return Number.isFinite(said) ? { ...guess, said, isRight: Math.abs(said - guess.answer) < 1e-9 } : [];
    })
    .toSorted((a, b) => getMiss(b) - getMiss(a));

/** Only the first try counts as a prediction, since it reveals the answer. */
const loadQuestions = (questions: UnitData["questions"]) =>
  questions.flatMap((question) => {
    const answers = loadAnswers(question);
    if (answers === undefined) return [];
    const isRight = isAccepted(question, answers.first);
    return { url: question.url, isRight, isCorrected: !isRight && isAccepted(question, answers.latest) };
  });

function drawBar({ label, unit, said, answer, isRight }: Guessed, index: number): Markup {
  const scale = (value: number): number => Math.round((250 * value) / (Math.max(said, answer) || 1));
  return markup`<g class="tone-${isRight ? "ok" : "retry"}" transform="translate(1 ${70 * index})"><text y="14">${label}</text>
<rect class="result-track" y="21" width="298" height="24" rx="4"/><rect class="result-mark" y="26" width="${scale(answer)}" height="14" rx="2"/><rect class="result-said" y="21" width="${scale(said)}" height="24"/>
<text class="muted" y="60">You said ${said}${unit}. It was ${answer}${unit}.</text></g>`;
}

/** Draws a dot for each prediction that the reader made, below the biggest misses. */
function drawPredictions(results: readonly boolean[], bars: readonly Guessed[]): Markup {
  const pitch = Math.min(44, 300 / results.length);
  const dots = results.map((isRight, index) => {
    const [x, y] = [150 + pitch * (index - (results.length - 1) / 2), 90 + 36 * bars.length];
    return markup`<circle class="result-mark tone-${isRight ? "ok" : "retry"}" cx="${x}" cy="${y}" r="${0.4 * pitch}"/>${isRight && markup`<text class="center on-action" x="${x}" y="${y + 4}">✓</text>`}`;
  });
  return markup`<svg class="preview" viewBox="0 0 300 184">${bars.map((bar, index) => drawBar(bar, index))}${dots}</svg>`;
}

/** Summarizes the reader's predictions in a unit, if they've made any. */
export function summarizePredictions({ guesses, questions }: Pick<UnitData, "guesses" | "questions">) {
  const guessed = loadGuesses(guesses);
  const answered = loadQuestions(questions);
  const corrected = answered.filter(({ isCorrected }) => isCorrected).map(({ url }) => url);
  const all = [...guesses, ...questions];
  const made = [...answered, ...guessed];
  if (made.length === 0) return undefined;
  const missed = made.filter(({ isRight, url }) => !isRight && !corrected.includes(url));
  const open = all.filter(({ url }) => !made.some((other) => other.url === url));
  const results = made.map(({ isRight }) => isRight).toSorted((a, b) => Number(b) - Number(a));
  const surprise = guessed.find(({ isRight }) => !isRight);
  const sentences = [
    surprise &&
      `Your biggest surprise: you said ${surprise.said}${surprise.unit} for “${surprise.label},” and it was ${surprise.answer}${surprise.unit}.`,
    corrected.length > 0 && `You got ${corrected.length} more on another try.`,
    open.length > 0 && `You have ${open.length} more to try.`,
  ];
  return {
    title: `${results.filter(Boolean).length} of ${pluralize(made.length, "prediction")} right`,
    text: sentences.filter(Boolean).join(" "),
    note: missed.length > 0 ? "Revisit one you missed" : open.length > 0 ? "Try the next one" : "See them again",
    url: (missed[0] ?? open[0] ?? made[0]!).url,
    picture: drawPredictions(results, guessed.slice(0, 2)),
  };
}
