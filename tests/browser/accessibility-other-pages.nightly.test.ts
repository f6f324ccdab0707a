import { expect, it } from "vitest";
import { findProblems } from "./axe.ts";
import { whyNoChromium } from "./chromium.ts";
import { narrow, otherPages, showAllTabs, useSite } from "./site-visits.ts";

const site = useSite();

// These use the same components as the pages that accessibility.slow.test.ts checks in every layout.
it.skipIf(whyNoChromium !== undefined)(
  `all other pages have no WCAG 2.2 AA violations on a phone ${whyNoChromium ?? ""}`.trim(),
  { timeout: 900_000 },
  async () => {
    // A puzzle fades in when it loads, and axe would measure its contrast partway through.
    const problems = await site.collectProblems(
      otherPages,
      { viewport: narrow, reducedMotion: "reduce" },
      async (page) => {
        await showAllTabs(page);
        return findProblems(page);
      },
    );
    expect(problems).toEqual([]);
  },
);
