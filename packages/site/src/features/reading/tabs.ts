/**
 * CSS chooses a chapter's tab from the URL. This script handles older links, keeps each tab's scroll position, and lets
 * find in page search the closed tabs.
 */
const tabs = [...document.querySelectorAll<HTMLElement>("#lesson, .tab")];
const positions = new Map<string, number>();
/** Where the reader followed a link, by the URL's hash at the time. Chromium's Back loses a position in a closed tab. */
const backPositions = new Map<string, number>();
/** The tab that find in page opened. It overrides `:target` until the reader follows a link. */
let foundTab: HTMLElement | undefined;

const findOpenTab = (): HTMLElement | undefined =>
  foundTab ?? document.querySelector(":target")?.closest<HTMLElement>(".tab") ?? tabs[0];

/** Exercises used to be part of their chapter, so links to their titles and to a reader's code point here. */
function forwardExerciseLink(): void {
  const codeOf = /^#code:([\w-]+):/.exec(location.hash)?.[1];
  const id = codeOf ?? /^#([\w-]+)-title$/.exec(location.hash)?.[1];
  const card = id === undefined ? null : document.querySelector<HTMLAnchorElement>(`[data-exercise-link][id="${id}"]`);
  if (card !== null) location.replace(card.href + (codeOf === undefined ? "" : location.hash));
}

/** Follows a link to a section that moved to another page. The query can hold a claim's parameters. */
function forwardMovedLink(): void {
  const link = document
    .getElementById(location.hash.slice(1))
    ?.closest<HTMLAnchorElement>("a.moved-link, a.answer-link");
  if (link) location.replace(link.pathname + location.search + link.hash);
}

function markOpenTab(): void {
  const openTab = findOpenTab();
  const hash = `#${openTab?.id ?? ""}`;
  openTab?.parentElement!.toggleAttribute("data-found", foundTab !== undefined);
  if ("onbeforematch" in document.body) {
    for (const tab of tabs) {
      if (tab === openTab) tab.removeAttribute("hidden");
      else tab.setAttribute("hidden", "until-found");
    }
  }
  for (const link of document.querySelectorAll<HTMLAnchorElement>(".chapter-tabs a"))
    link.ariaCurrent = link.hash === hash ? "true" : null;
}

/** Opens a tab without navigating, which would scroll away from the match. A link into the tab also fires this. */
function openMatchedTab(tab: HTMLElement): void {
  const target = document.querySelector(":target");
  const isLinked =
    target !== null && tab.contains(target) && new URL(`#${target.id}`, location.href).hash === location.hash;
  foundTab = isLinked ? undefined : tab;
  if (!isLinked) history.replaceState(history.state, "", `#${tab.id}`);
  markOpenTab();
}

const lens = new URLSearchParams(location.search).get("lens");
if (location.hash === "" && (lens === "manager" || lens === "executive")) location.replace(`#for-${lens}`);
forwardExerciseLink();
forwardMovedLink();
markOpenTab();
// A long page may not have found its target yet.
addEventListener("load", markOpenTab);
for (const tab of tabs) {
  tab.addEventListener("beforematch", ({ target }) => {
    if (target === tab) openMatchedTab(tab);
  });
}

// The browser jumps before it reports the new URL, so the position has to be saved on the click.
addEventListener("click", ({ target }) => {
  const tab = findOpenTab();
  const link = target instanceof Element ? target.closest("a") : null;
  if (tab === undefined || link === null) return;
  positions.set(tab.id, scrollY);
  backPositions.set(location.hash, scrollY);
  // Unlike Back, a link always leads to its target.
  backPositions.delete(link.hash);
});

addEventListener("hashchange", () => {
  if (location.hash !== `#${foundTab?.id ?? ""}`) foundTab = undefined;
  forwardExerciseLink();
  forwardMovedLink();
  markOpenTab();
  const top = positions.get(location.hash.slice(1) || "lesson") ?? backPositions.get(location.hash);
  backPositions.delete(location.hash);
  if (top !== undefined) scrollTo({ top });
});
