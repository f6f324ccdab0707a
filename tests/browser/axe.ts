import type { AxeResults, RunOptions } from "axe-core";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { Page } from "playwright-core";
import { narrow, wide } from "./site-visits.ts";

const source = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
type Rules = NonNullable<RunOptions["runOnly"]>;

const allRules: Rules = {
  type: "tag",
  values: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"],
};
/** The rules whose results can differ between light and dark themes. */
const colorRules: Rules = { type: "rule", values: ["color-contrast", "link-in-text-block"] };

/**
 * Lists the WCAG 2.2 AA violations that axe finds, each with its rule and element.
 *
 * @param within A selector for the part to check. Default: the whole page.
 */
export async function findViolations(page: Page, within?: string): Promise<readonly string[]> {
  if (await page.evaluate<boolean>('typeof window.axe?.run !== "function"')) await page.evaluate(source);
  return runRules(page, within, allRules);
}

/** Detects horizontal overflow outside scroll containers. */
export const isTooWide = (page: Page): Promise<boolean> =>
  page.evaluate("document.documentElement.scrollWidth > document.documentElement.clientWidth");

/** Lists a page's WCAG 2.2 AA violations and any horizontal overflow. */
export async function findProblems(page: Page, within?: string): Promise<readonly string[]> {
  const violations = await findViolations(page, within);
  return (await isTooWide(page)) ? [...violations, "scrolls sideways"] : violations;
}

/** Runs the same checks at desktop and phone widths, in light and dark themes. */
export async function findProblemsInAllLayouts(page: Page, within?: string): Promise<readonly string[]> {
  await page.emulateMedia({ colorScheme: "light" });
  await page.setViewportSize(wide);
  const light = await findProblems(page, within);
  await page.emulateMedia({ colorScheme: "dark" });
  const dark = await runRules(page, within, colorRules);
  await page.setViewportSize(narrow);
  const phone = await findProblems(page, within);
  return Object.entries({ light, dark, phone }).flatMap(([layout, problems]) =>
    problems.map((problem) => `${layout}: ${problem}`),
  );
}

const setHeaderPosition = (page: Page, position: string): Promise<void> =>
  page.evaluate(`for (const part of document.querySelectorAll(".site-header, .site-tabs")) {
    if (${position === ""} || getComputedStyle(part).position === "sticky") part.style.position = "${position}";
  }`);

async function runRules(page: Page, within: string | undefined, runOnly: Rules): Promise<readonly string[]> {
  // A scene is dimmed while it loads a run, which starts a frame after it nears the viewport.
  await page.evaluate("new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))");
  await page.locator("[data-stale]:visible").first().waitFor({ state: "detached" });
  // Generating a selector for each element takes as long as running the rules.
  const options: RunOptions = { runOnly, resultTypes: ["violations"], selectors: false };
  const args = [within ?? "html", options].map((part) => JSON.stringify(part)).join();
  // axe counts a control that's halfway under the sticky header as too small, which depends on the scroll position.
  await setHeaderPosition(page, "relative");
  const { violations } = await page.evaluate<AxeResults>(`axe.run(${args})`);
  await setHeaderPosition(page, "");
  return violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html.slice(0, 160)}`));
}
