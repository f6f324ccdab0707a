/** Scores a unit's review once its required guesses are in, and offers a complete score as a challenge. */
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
  const unanswered = guesses.filter(({ dataset }) => dataset["answered"] === undefined);
  if (unanswered.some((guess) => guess.closest(".optional-questions") === null)) return;
  const answered = guesses.length - unanswered.length;
  const right = guesses.filter(({ dataset }) => dataset["answered"] === "right").length;
  const isPerfect = right === answered;
  panel.querySelector("p")!.textContent = `${isPerfect ? "✓ " : ""}You got ${right} of ${answered} right.`;
  // A challenge's link doesn't say which questions were answered, so it has to cover all of them.
  if (unanswered.length > 0) return;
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
