/** A puzzle's shortcuts, scrolling, and focus. */

const shortcuts: Readonly<Record<string, string>> = {
  w: '[data-move="wait"]',
  u: '[data-card-action="undo"]',
  h: '[data-card-action="hint"]',
  x: ".net-held:focus-within .net-drop",
};
const arrows: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 };

const getCard = (picture: HTMLElement): HTMLElement => picture.closest(".card-live")!;

function handleKey(card: HTMLElement, event: KeyboardEvent): void {
  if (event.metaKey || event.ctrlKey || event.altKey) return;
  const held = [...card.querySelectorAll(".net-held")];
  const index = held.findIndex((message) => message.contains(document.activeElement));
  const [shortcut, step] = [shortcuts[event.key.toLowerCase()], arrows[event.key]];
  if (shortcut !== undefined) card.querySelector<HTMLElement>(shortcut)?.click();
  else if (step !== undefined && index >= 0)
    held
      .at((index + step) % held.length)!
      .querySelector("button")!
      .focus();
  // Wait keeps the focus, so an arrow key leads from there to the newest message.
  else if (step !== undefined && held.length > 0 && card.querySelector('[data-move="wait"]:focus'))
    held.at(-1)!.querySelector("button")!.focus();
  else return;
  event.preventDefault();
}

export function attachControls(picture: HTMLElement): void {
  const card = getCard(picture);
  card.addEventListener("keydown", (event) => handleKey(card, event));
  picture.addEventListener("click", (event) => {
    // The second half of a double click would land on the message that has taken the first one's place.
    if (event.detail === 2 && (event.target as Element).closest(".net-held") !== null) event.stopPropagation();
  });
}

/** Scrolls a long history to its end, or back as far as the hinted message or the event where the fix acts. */
export function scrollHistory(picture: HTMLElement): void {
  const history = picture.querySelector<HTMLElement>(".net-history")!;
  history.scrollTop = history.scrollHeight;
  history.tabIndex = history.scrollTop > 0 ? 0 : -1;
  const target = history.querySelector('[data-hinted], [data-outcome="foiled"] .tone-fix');
  if (target === null) return;
  history.scrollTop += Math.min(0, target.getBoundingClientRect().top - history.getBoundingClientRect().top - 40);
}

export const findNextControl = (picture: HTMLElement): HTMLElement | null =>
  getCard(picture).querySelector(".net-deliver, .card-actions button");
