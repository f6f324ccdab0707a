import { describe, expect, it } from "vitest";
import { whyNoChromium } from "./chromium.ts";
import { waitForResult } from "./open-claim.ts";
import { useSite } from "./site-visits.ts";

const site = useSite();

/** This claim has a slider, which its evidence page leaves out. */
const claimPath = "/c/five-untried-backups/";

/**
 * Runs in the page. Counts the `autocomplete="off"` fields after each event. It's synchronous because track-import.ts
 * reloads the page on `pageshow` if an import is pending.
 */
const countFieldsAfterEvents = `{
  const count = () => document.querySelectorAll('[autocomplete="off"]').length;
  const fire = (type, persisted) => {
    dispatchEvent(new PageTransitionEvent(type, { persisted }));
    return count();
  };
  const leaveAndReturn = () => ({ cached: fire("pagehide", true), resumed: fire("pageshow", true) });
  ({ loaded: count(), visits: [leaveAndReturn(), leaveAndReturn()], unloaded: fire("pagehide", false) });
}`;

// Only WebKit resets the fields, so these tests fire the events themselves. The `back` journey uses the real cache.
describe.skipIf(whyNoChromium !== undefined)(`autocomplete="off" ${whyNoChromium ?? ""}`.trim(), () => {
  it.each(["/robust/overload/", claimPath])("is only removed from %s while the page is cached", async (path) => {
    await site.visit(path, {}, async (page) => {
      const counts = await page.evaluate<{ loaded: number }>(countFieldsAfterEvents);
      const { loaded } = counts;
      expect(loaded).toBeGreaterThan(0);
      const visit = { cached: 0, resumed: loaded };
      expect(counts).toEqual({ loaded, visits: [visit, visit], unloaded: loaded });
    });
  });

  it("isn't used on an evidence page, which doesn't load keep-fields.ts", async () => {
    await site.visit(`${claimPath}evidence/`, {}, async (page) => {
      await waitForResult(page.locator("fieldbook-claim"));
      expect(await page.locator('[autocomplete="off"]').count()).toBe(0);
    });
  });
});
