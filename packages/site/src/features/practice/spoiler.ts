/**
 * Blurs the section that gives a question away. The text keeps its place in the page, so links, threads, searches, and
 * screen readers still reach it.
 */
import { make, makeButton } from "../../shared/dom.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";

function listSectionBody(heading: Element): Element[] {
  const body: Element[] = [];
  for (let next = heading.nextElementSibling; next && !next.matches("h2, h3, h4"); next = next.nextElementSibling) {
    body.push(next);
  }
  return body;
}

/** Hides the text until the reader answers the question, opens its answer, skips it, or scrolls past it. */
export function hideSpoiler(question: HTMLElement): void {
  const heading = question.nextElementSibling;
  // An edition can remove the section, and a question can be asked again somewhere else.
  if (!(heading instanceof HTMLHeadingElement)) return;
  const body = listSectionBody(heading);
  const answer = question.querySelector("details")!;
  const prompt = question.querySelector("fieldset") ?? answer;
  const button = makeButton(uiText.practice.skip, reveal, { class: "question-button" });
  const overlay = make("div", { class: "spoiler-skip not-content" }, button);
  const listeners = new AbortController();
  const { signal } = listeners;
  const verdicts = new MutationObserver(revealIfDone);

  function reveal(): void {
    for (const block of body) block.removeAttribute("data-spoiler");
    // Without this, the keyboard would lose its place along with the button.
    if (document.activeElement === button) heading?.querySelector("a")?.focus({ preventScroll: true });
    overlay.remove();
    verdicts.disconnect();
    listeners.abort();
  }

  function revealIfDone(): void {
    const isPast = prompt.getBoundingClientRect().bottom < 0;
    if (question.hasAttribute("data-verdict") || answer.open || isPast) reveal();
  }

  for (const block of body) {
    block.setAttribute("data-spoiler", "");
    for (const type of ["click", "focusin"]) block.addEventListener(type, reveal, { signal });
  }
  question.after(overlay);
  verdicts.observe(question, { attributeFilter: ["data-verdict"] });
  answer.addEventListener("toggle", revealIfDone, { signal });
  addEventListener("scroll", revealIfDone, { signal, passive: true });
  revealIfDone();
}
