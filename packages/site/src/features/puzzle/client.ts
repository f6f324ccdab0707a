import { onNearViewport } from "../../shared/near-viewport.ts";
import { hasAccount } from "../../shared/storage.ts";
import { trackImport } from "../../shared/track-import.ts";

// A puzzle's own page has no navigation script to start this.
if (hasAccount()) void trackImport(import("../account/client.ts"));

const roots = [...document.querySelectorAll('[data-subject="puzzle"]')];

// The engine and protocols only load for a reader who gets as far as a puzzle.
for (const root of roots) {
  onNearViewport(root, () => {
    trackImport(import("./mount.ts")).catch(() => {
      root.querySelector(".scene-alert")!.textContent =
        "This puzzle couldn’t be loaded. Check your connection, and reload the page.";
    });
  });
}
