/** Brings a practice question along to its figure, which is usually on another tab, and opens the figure's controls. */
import { make } from "../../shared/dom.ts";

/** A URL fragment with this prefix and a question's ID shows the question on its figure. */
const prefix = "try-";

function showOnFigure(question: Element, figure: Element): void {
  const copy = question.cloneNode(true) as HTMLElement;
  for (const item of copy.querySelectorAll(".question-figure, [data-thread-ui]")) item.remove();
  copy.id = prefix + question.id;
  copy.tabIndex = -1;
  copy.append(make("p", { class: "question-figure" }, make("a", { href: `#${question.id}` }, "Back to practice")));
  document.querySelector(".claim .question")?.remove();
  figure.querySelector(".claim-statement")!.before(copy);
  // The parameters belong next to the result that they change.
  figure.querySelector(".claim-limits")!.before(figure.querySelector(".claim-more")!);
  for (const details of figure.querySelectorAll<HTMLDetailsElement>(".claim-explore, .claim-more")) details.open = true;
}

for (const link of document.querySelectorAll<HTMLAnchorElement>(".question-figure a")) {
  const question = link.closest(".question")!;
  const figure = document.getElementById(link.hash.slice(1));
  // A scene or step with a goal already shows its question.
  if (figure?.matches(".claim-slot") !== true) continue;
  link.setAttribute("href", `#${prefix}${question.id}`);
  link.addEventListener("click", () => showOnFigure(question, figure));
  if (location.hash !== link.hash) continue;
  showOnFigure(question, figure);
  // The target didn't exist when the page loaded.
  location.replace(link.hash);
}
