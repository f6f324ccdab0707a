import type { Page } from "playwright-core";

/** Reaches a lesson's summary as a reader would, with a pause just above it. A jump wouldn't finish the lesson. */
export async function readToSummary(page: Page): Promise<void> {
  await page.evaluate(`new Promise((resolve) => {
    // This starts after the page's own timer, so it ends after that too.
    addEventListener("scroll", () => setTimeout(resolve, 500), { once: true });
    const top = document.getElementById("summary").getBoundingClientRect().top - 1.5 * innerHeight;
    scrollBy({ top, behavior: "instant" });
  })`);
  await page.locator("#summary").scrollIntoViewIfNeeded();
}
