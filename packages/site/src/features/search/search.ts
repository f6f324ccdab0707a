/** Opens the search dialog. The search code and the index load the first time it's opened. */
import { uiText } from "../../shared/i18n/ui-text.ts";
import { trackImport } from "../../shared/track-import.ts";
import type { SearchResults } from "./search-results.ts";

const dialog = document.querySelector<HTMLDialogElement>("dialog[data-search]")!;
const input = dialog.querySelector("input")!;
let started: Promise<SearchResults | undefined> | undefined;

async function start(): Promise<SearchResults | undefined> {
  try {
    const loaded = await trackImport(import("./search-results.ts"));
    const results = new loaded.SearchResults(dialog);
    results.start();
    return results;
  } catch {
    started = undefined;
    dialog.querySelector(".search-count")!.textContent = uiText.searchFailed;
    return undefined;
  }
}

function open(): void {
  if (dialog.open) return;
  // Opened before anything loads, so that no keystroke is lost.
  dialog.showModal();
  input.select();
  started ??= start();
}

/** Waits for the current query's results, because the ones on the page may be for another emergency. */
async function openFirstResult(): Promise<void> {
  const query = input.value;
  const results = await started;
  const link = input.value === query ? await results?.findFirstResult() : undefined;
  if (dialog.open) link?.click();
}

/** Stores the query in this page's history entry, so that Back can reopen its results. */
function storeQuery(searchQuery: string | undefined): void {
  history.replaceState({ ...(history.state as object | null), searchQuery }, "");
}

function restoreSearch(): void {
  const query = (history.state as { searchQuery?: string } | null)?.searchQuery;
  if (query === undefined) return;
  storeQuery(undefined);
  if (input.value !== query) {
    input.value = query;
    input.dispatchEvent(new Event("input"));
  }
  open();
}

for (const button of document.querySelectorAll<HTMLElement>("[data-search-open]")) {
  button.hidden = false;
  button.addEventListener("click", open);
}
dialog.addEventListener("click", ({ target, ctrlKey, metaKey, shiftKey }) => {
  const link = target instanceof Element ? target.closest("a") : null;
  // A link that opens in another tab or window leaves the results here.
  if (link === null ? target !== dialog : ctrlKey || metaKey || shiftKey) return;
  // A link to the current URL adds no history entry to come back from.
  if (link !== null && link.href !== location.href) storeQuery(input.value);
  dialog.close();
});
restoreSearch();
// Back can also resume a cached page, or stay within this one.
for (const event of ["pageshow", "popstate"]) addEventListener(event, restoreSearch);
input.addEventListener("keydown", (event) => {
  if (event.key !== "Escape" || event.isComposing) return;
  // By default, Escape only clears a search field that has text in it.
  event.preventDefault();
  dialog.close();
});
dialog.querySelector("form")!.addEventListener("submit", (event) => {
  // Enter in the field opens the first result. The button closes the dialog.
  if (event.submitter !== null && document.activeElement !== input) return;
  event.preventDefault();
  void openFirstResult();
});
document.addEventListener("keydown", (event) => {
  // Inside a shadow root, such as the exercise editor, `target` is only the host.
  const [field] = event.composedPath();
  const isTyping =
    field instanceof HTMLElement && (field.isContentEditable || field.matches("input, select, textarea"));
  const isShortcut = event.key === "/" ? !isTyping : event.key === "k" && (event.ctrlKey || event.metaKey);
  if (!isShortcut) return;
  event.preventDefault();
  open();
});
