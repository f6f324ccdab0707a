import { bookDir } from "@fieldbook/book/dir";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { whyNoChromium } from "./chromium.ts";
import { narrow, useSite, wide } from "./site-visits.ts";

// One test posts a thread, so these get their own server.
const site = useSite({});
// `checkout` runs a worked solution, so the pages that offer it have no scripts to lay out.
const rehearsed = globSync("answers/*.md", { cwd: bookDir })
  .filter((file) => /^::runbook.*rehearsal="(?!checkout")/m.test(readFileSync(join(bookDir, file), "utf8")))
  .map((file) => `/${file.replace(/\.md$/, "")}/`);
const failover = "/answers/a-manual-failover/";

describe.skipIf(whyNoChromium !== undefined)("a runbook", () => {
  it.each(rehearsed)("opens with its scope, warning, and steps in two phone screens: %s", async (path) => {
    await site.visit(path, { viewport: narrow }, async (page) => {
      await page.evaluate("document.fonts.ready");
      const opening = await page.locator(".answer > p:has(~ .runbook-outline)").allTextContents();
      expect(opening.join("\n")).toMatch(/^.+\nOn a managed service:.+\nWarning:/s);
      const titles = await page.locator(".runbook-step > strong:first-of-type").allTextContents();
      const links = await page.locator(".runbook-outline a").allTextContents();
      expect(links).toEqual(["Before you start", ...titles.map((title) => title.replace(/[.,:]$/, ""))]);
      const box = (await page.locator(".runbook-outline").boundingBox())!;
      expect(box.y + box.height).toBeLessThanOrEqual(2 * narrow.height);
      expect(await page.locator(":is(.answer > p, .runbook-warning):not(:visible)").count()).toBe(0);
    });
  });

  it.each([true, false])("collapses scripts only on a phone's screen (JavaScript: %s)", async (javaScriptEnabled) => {
    await site.visit(failover, { viewport: narrow, javaScriptEnabled, hasTouch: true }, async (page) => {
      const scripts = await page.locator(".runbook-code").allTextContents();
      const total = scripts.length;
      const oneLiners = scripts.filter((script) => !script.trim().includes("\n")).length;
      expect(oneLiners).toBeGreaterThan(0);
      const shown = page.locator(".runbook-code:visible");
      const toggles = page.locator(".runbook-toggle > summary:visible");
      expect([await shown.count(), await toggles.count()]).toEqual([oneLiners, total - oneLiners]);
      await toggles.nth(1).tap();
      expect(await shown.count()).toBe(oneLiners + 1);
      await toggles.nth(2).press("Enter");
      expect(await shown.count()).toBe(oneLiners + 2);
      await page.goto(`${site.url}${failover}#${await page.locator(".runbook-code").last().getAttribute("id")}`);
      expect(await shown.count()).toBe(oneLiners + 3);
      await page.emulateMedia({ media: "print" });
      expect([await shown.count(), await toggles.count()]).toEqual([total, 0]);
      await page.emulateMedia({ media: "screen" });
      await page.setViewportSize(wide);
      expect([await shown.count(), await toggles.count()]).toEqual([total, 0]);
    });
  });

  it("lets a reader copy and discuss a script once it's open", async () => {
    const permissions = ["clipboard-read", "clipboard-write"];
    await site.visit(failover, { viewport: narrow, permissions }, async (page) => {
      await page.locator(".threads-footer").waitFor();
      await page.locator(".runbook-toggle > summary").nth(1).click();
      const code = page.locator(".runbook-toggle[open] + .runbook-code > code");
      await page.locator(".runbook-toggle[open] + .runbook-code + .code-note .code-copy").click();
      expect(await page.evaluate("navigator.clipboard.readText()")).toBe((await code.textContent())!.trimEnd());
      await code.selectText();
      await page.locator(".threads-select").click();
      await page.locator(".threads-panel textarea").fill("Which host?");
      await page.getByRole("button", { name: "Start thread" }).click();
      await page.locator(".code-note .threads-mark").waitFor();
      expect(await code.locator("..").textContent()).toBe(await code.textContent());
    });
  });

  // The second page has numbered lists, with other blocks between them.
  it.each([failover, "/answers/resolving-an-in-doubt-transaction/"])("links to each step: %s", async (path) => {
    await site.visit(path, { javaScriptEnabled: false }, async (page) => {
      const steps = page.locator(".runbook-step, .answer > ol > li");
      const links = page.locator(".runbook-outline a", { hasText: /^\d/ });
      expect(await links.count()).toBe(await steps.count());
      await links.last().click();
      expect(await page.locator(":target").textContent()).toBe(await steps.last().textContent());
    });
  });
});
