/** Scores a unit's review once every guess is in, and offers the score as a challenge. */
import { makeChallengeButton } from "../../shared/challenge-button.ts";
import { make } from "../../shared/dom.ts";

const panel = document.querySelector<HTMLElement>(".review-score")!;
const guesses = [...document.querySelectorAll<HTMLElement>("fieldbook-guess")];
const formatScore = (right: number): string => `${right} of ${guesses.length}`;

function showChallenge(): void {
  const score = new URLSearchParams(location.search).get("beat") ?? "";
  if (!/^\d+$/.test(score) || Number(score) > guesses.length) return;
  // The colleague answered every question.
  document.querySelector(".optional-questions")?.setAttribute("open", "");
  guesses[0]!.before(make("p", {}, `Your colleague got ${formatScore(Number(score))}. Your first guess counts.`));
}

function showScore(): void {
  const results = guesses.map(({ dataset }) => dataset["answered"]);
  if (results.includes(undefined)) return;
  const right = results.filter((result) => result === "right").length;
  const isPerfect = right === guesses.length;
  panel.querySelector("p")!.textContent = `${isPerfect ? "✓ " : ""}You got ${formatScore(right)} right.`;
  panel.append(
    makeChallengeButton(() => ({
      text: `I got ${formatScore(right)} right on “${panel.dataset["review"]!}.” Can you ${isPerfect ? "match" : "beat"} that?`,
      url: `?beat=${right}#questions`,
    })),
  );
}

showChallenge();
const observer = new MutationObserver(showScore);
for (const guess of guesses) observer.observe(guess, { attributeFilter: ["data-answered"] });
