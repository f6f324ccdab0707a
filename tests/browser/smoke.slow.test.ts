import { describe, expect, it } from "vitest";
import { whyNoChromium } from "./chromium.ts";
import { pageTypes, narrow, useSite } from "./site-visits.ts";
import { isTooWide } from "./axe.ts";

const site = useSite();
const paths = [...pageTypes, "/playground/", "/on-call/nobody-can-open-the-shop/"];

// Each visit also fails on a script error, a CSP violation, or a resource that doesn't load.
describe.skipIf(whyNoChromium !== undefined)(`the built site ${whyNoChromium ?? ""}`.trim(), () => {
  // Half of a visit is waiting for the network to go idle, so visits overlap.
  it.concurrent.each([...paths, "/threads/"])("loads %s on a phone", async (path) => {
    await site.visit(path, { viewport: narrow }, async (page) => {
      await page.waitForLoadState("networkidle");
      expect(await page.title()).not.toBe("");
      expect(await page.getByRole("heading", { level: 1 }).count()).toBe(1);
      expect(await isTooWide(page)).toBe(false);
    });
  });
});
