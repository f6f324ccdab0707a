/**
 * Fills the gap that a figure leaves when it doesn't fit on its page, by moving the text after it up, as a typesetter
 * would. The text then refers to the figure by number.
 *
 * A script can't see page breaks, so each chapter is briefly laid out in page-sized columns, which break the same way.
 * This runs in the browser, so it can't use anything outside its own body.
 */
export function floatFigures({ width, height }: { readonly width: number; readonly height: number }): void {
  const maxGap = height / 8;
  const isFigure = (block: Element | null): block is HTMLElement => block?.matches("[data-figure]") === true;
  const isHeading = (block: Element | null): boolean => block?.matches("h2, h3, h4, h5, h6") === true;
  const isText = (block: Element | null): block is Element =>
    block?.matches("p, ul, ol, blockquote, .guess, :is(.claim-slot, .stage):not([data-figure])") === true;

  /** A paragraph stays with the list or code that it introduces, and an experiment's setup stays with its result. */
  const staysWithNext = (block: Element): boolean =>
    block.textContent.trim().endsWith(":") || block.matches(":has(+ .claim-slot:not([data-figure]))");

  /** Returns the space between the text before a figure and the end of its page, or 0 if the figure starts there. */
  const measureGap = (figure: Element, chapter: Element): number => {
    let previous = figure.previousElementSibling;
    // A heading moves to the next page with its figure.
    while (isHeading(previous) || previous?.matches(".sketch") === true) previous = previous!.previousElementSibling;
    const [end, start] = [Array.from(previous?.getClientRects() ?? []).at(-1), figure.getClientRects()[0]];
    if (end === undefined || start === undefined || start.left < end.left + width / 2) return 0;
    return chapter.getBoundingClientRect().top + height - end.bottom;
  };

  /** Returns the next paragraph with its headings and sketch. Figures stay in order, so the text can pass two. */
  const findNextText = (figure: Element): readonly Element[] => {
    let next = figure.nextElementSibling;
    if (isFigure(next)) next = next.nextElementSibling;
    const blocks: Element[] = [];
    for (; isHeading(next) || next?.matches(".sketch") === true; next = next!.nextElementSibling) blocks.push(next!);
    // Under the next main heading, the figure would seem to illustrate a different subject.
    if (blocks.some((block) => block.matches('[data-depth="2"]'))) return [];
    while (isText(next) && staysWithNext(next)) {
      blocks.push(next);
      next = next.nextElementSibling;
    }
    return isText(next) ? [...blocks, next] : [];
  };

  /** The text that introduces each figure, until it has a reference to the figure. */
  const intros = new Map(
    Array.from(document.querySelectorAll("[data-figure]"), (figure) => [figure, figure.previousElementSibling]),
  );

  const addReference = (figure: HTMLElement): void => {
    const intro = intros.get(figure);
    intros.delete(figure);
    const reference = document.createElement("a");
    reference.href = `#${figure.id}`;
    reference.textContent = ` (See ${figure.dataset["figure"]?.replace(" ", "\u00A0") ?? ""}.)`;
    (intro?.matches("p") === true ? intro : intro?.querySelector(":scope > li:last-child"))?.append(reference);
  };

  for (const chapter of Array.from(document.querySelectorAll<HTMLElement>(".piece-chapter"))) {
    chapter.style.cssText = `width: ${width}px; height: ${height}px; column-width: ${width}px; column-fill: auto; contain: strict`;
    for (const figure of Array.from(chapter.children).filter(isFigure)) {
      while (measureGap(figure, chapter) > maxGap) {
        const text = findNextText(figure);
        if (text.length === 0) break;
        for (const moved of [figure, figure.nextElementSibling].filter(isFigure)) addReference(moved);
        figure.before(...text);
      }
    }
    // Hidden chapters don't slow down the layout of the next one.
    chapter.style.cssText = "display: none";
  }
  for (const chapter of Array.from(document.querySelectorAll(".piece-chapter"))) chapter.removeAttribute("style");
}
