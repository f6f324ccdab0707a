import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { whyNoChromium } from "./chromium.ts";
import { useSite } from "./site-visits.ts";

const site = useSite();
const chapter = "/physics/replication/";

/** Sends the event for a return from the back/forward cache, which the driver disables. Reports whether it reloads. */
const restoreFromCache = (page: Page): Promise<boolean> =>
  page.evaluate(`{
    let isReloading = false;
    navigation.addEventListener("navigate", (event) => {
      isReloading = event.navigationType === "reload";
      event.preventDefault();
    });
    dispatchEvent(new PageTransitionEvent("pageshow", { persisted: true }));
    isReloading;
  }`);

describe.skipIf(whyNoChromium !== undefined)("a page that Back restores", () => {
  it("reloads if an import was still pending, but not once it has loaded", async () => {
    await site.withPage({}, async (page) => {
      const response = Promise.withResolvers<void>();
      await page.route("**/discussion.*.js", (route) => response.promise.then(() => route.continue()));
      await Promise.all([
        page.waitForRequest("**/discussion.*.js"),
        page.goto(site.url + chapter, { waitUntil: "commit" }),
      ]);
      expect(await restoreFromCache(page)).toBe(true);
      expect(await page.locator("html[data-importing]").count()).toBe(1);
      response.resolve();
      await page.locator(".threads-footer").waitFor();
      await page.locator("html:not([data-importing])").waitFor();
      expect(await restoreFromCache(page)).toBe(false);
    });
  });

  it("reloads if an import failed", async () => {
    await site.visit("/about/", {}, async (page) => {
      await page.route("**/search-results.*.js", (route) =>
        route.fulfill({ contentType: "text/javascript", body: "throw new Error()" }),
      );
      await page.locator(".search-open").click();
      await page.locator(".search-count:not(:empty)").waitFor();
      expect(await restoreFromCache(page)).toBe(true);
    });
  });
});
