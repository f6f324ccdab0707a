/**
 * Keeps the URL's target in view while the content above it grows as claims and discussions load. Stops when the reader
 * interacts with the page or scrolls away.
 */

/** Events that mean the reader has taken over scrolling. */
const interactionEvents = ["wheel", "touchstart", "pointerdown", "keydown"] as const;

interface Position {
  readonly target: HTMLElement;
  readonly scrollY: number;
  /** The target's distance from the top of the viewport. */
  readonly top: number;
}

function findTarget(): HTMLElement | undefined {
  const target = document.getElementById(location.hash.slice(1));
  // A tab's hash only says which tab is open. The reader may be anywhere in it, such as at a match from find in page.
  return target === null || target.matches("#lesson, .tab") ? undefined : target;
}

const measure = (target: HTMLElement): Position => ({ target, scrollY, top: target.getBoundingClientRect().top });

/**
 * Detects scrolling that comes with no input event, as from find in page or a screen reader. Growing content changes
 * only one of the two numbers: `scrollY` if the browser has scroll anchoring, and `top` if it doesn't.
 */
function hasScrolledAway(before: Position, now: Position): boolean {
  // After Continue, the URL follows the reader from heading to heading.
  if (now.target !== before.target) return true;
  // A font that loads late changes both by a few lines.
  const tolerance = innerHeight / 4;
  return Math.abs(now.scrollY - before.scrollY) > tolerance && Math.abs(now.top - before.top) > tolerance;
}

function keepTargetInView(): void {
  let isAtTarget = location.hash !== "";
  let lastPosition: Position | undefined;
  for (const event of interactionEvents)
    addEventListener(event, () => (isAtTarget = false), { passive: true, capture: true });
  addEventListener("hashchange", () => {
    const target = findTarget();
    lastPosition = target === undefined ? undefined : measure(target);
    // Back restores the reader's position, which may be far from the target.
    isAtTarget = lastPosition !== undefined && lastPosition.top >= 0 && lastPosition.top < innerHeight;
  });
  new ResizeObserver(() => {
    const target = isAtTarget ? findTarget() : undefined;
    if (target === undefined) return;
    if (lastPosition !== undefined && hasScrolledAway(lastPosition, measure(target))) {
      isAtTarget = false;
      return;
    }
    target.scrollIntoView();
    lastPosition = measure(target);
  }).observe(document.body);
}

keepTargetInView();
