/** Runs first on every page, so that the other scripts only find the reader's work in today's format. */
import { getMarkKey, watchProgress } from "../course/progress.ts";
import { markDoneIfAnswered } from "../upgrade/answered-claims.ts";
import { upgradeStorage } from "./upgrade-storage.ts";

try {
  upgradeStorage(localStorage);
} catch (error) {
  // Storage is blocked or full. The work stays as it is, and the next page tries again.
  if (!(error instanceof DOMException)) throw error;
}

// Only a page knows each chapter's claims. The answers can also arrive later, from a file or an account.
watchProgress(() => {
  for (const item of document.querySelectorAll<HTMLElement>("[data-claims]")) {
    const step = item.closest<HTMLElement>("[data-step]")?.dataset["step"] ?? "";
    markDoneIfAnswered(getMarkKey(step), item.dataset["claims"]!.split(" "));
  }
});
