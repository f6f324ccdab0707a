import { describe, expect, it } from "vitest";
import { repoPath } from "../../tools/shared/paths.mjs";
import { findProblemsInAllLayouts } from "./axe.ts";
import { whyNoChromium } from "./chromium.ts";
import { isVisible, narrow, useSite } from "./site-visits.ts";

const site = useSite({ FIELDBOOK_READINESS: repoPath("editions/beacon-wireless/readiness") });
const payments = "/services/payments/";
const pages = ["/services/", payments, `${payments}?lens=manager`, `${payments}?lens=executive`, `${payments}review/`];

describe.skipIf(whyNoChromium !== undefined)(`the service pages ${whyNoChromium ?? ""}`.trim(), () => {
  it.each(pages)("meet WCAG 2.2 AA on %s, with no horizontal scrolling", async (path) => {
    await site.visit(path, {}, async (page) => {
      expect(await findProblemsInAllLayouts(page)).toEqual([]);
    });
  });

  it("are linked from a chapter's Contents drawer", async () => {
    await site.visit("/operate/queues/", {}, async (page) => {
      await page.click(".contents-open");
      await page.click('.site-contents a[href="/services/"]');
      await page.waitForURL("**/services/");
      expect(await page.textContent("main")).toContain("payments");
    });
  });

  it.each([false, true])("show one audience's view at a time, without JavaScript: %s", async (withoutScripts) => {
    await site.visit("/services/", { withoutScripts }, async (page) => {
      await page.click("main >> text=payments");
      await page.waitForURL(`**${payments}`);
      const isViewVisible = (view: string) => isVisible(page, `[data-for="${view}"]`);
      expect([await isViewVisible("engineer"), await isViewVisible("manager")]).toEqual([true, false]);
      await page.click('[data-lens-choice="manager"]');
      await page.waitForURL("**/?lens=manager");
      expect([await isViewVisible("engineer"), await isViewVisible("manager")]).toEqual([false, true]);
    });
  });

  it("keep an unsigned review after its tab closes, and after an error, until it's signed", async () => {
    await site.visit("/services/", {}, async (first) => {
      const open = async (path: string) => {
        const page = await first.context().newPage();
        await page.goto(site.url + path, { waitUntil: "networkidle" });
        return page;
      };
      const [form, otherForm] = [`${payments}review/`, "/services/gateway/review/"];
      const note = '[name="note.rollback-was-done"]';
      for (const path of [otherForm, form]) {
        const page = await open(path);
        await page.check('[name="result.rollback-was-done"][value="waived"]');
        await page.fill(note, path);
        await page.close();
      }
      const rejected = await open(form);
      await rejected.getByText("entered earlier").waitFor();
      await rejected.fill('[name="name"]', "Ada");
      await rejected.click("text=Sign the review");
      await rejected.getByText("1 item needs fixing").waitFor();
      await rejected.close();
      const signed = await open(form);
      expect(await signed.inputValue(note)).toBe(form);
      await signed.check('[name="result.rollback-was-done"][value="passed"]');
      await signed.click("text=Sign the review");
      await signed.waitForURL("**/reviews/**", { waitUntil: "networkidle" });
      expect(await (await open(form)).inputValue(note)).toBe("");
      expect(await (await open(otherForm)).inputValue(note)).toBe(otherForm);
    });
  });

  it("accept a review without JavaScript, report missing fields, and keep the input", async () => {
    await site.visit(`${payments}review/`, { withoutScripts: true, viewport: narrow }, async (page) => {
      const getField = (name: string) => page.locator(`[name="${name}.rollback-was-done"]`);
      expect(await getField("note").isVisible()).toBe(false);
      await page.check('[name="result.rollback-was-done"][value="waived"]');
      await getField("note").fill("the new format comes in January");
      await getField("until").fill(`${new Date().getFullYear() + 1}-01-31`);
      await page.fill('[name="name"]', "Ada");
      await page.click("text=Sign the review");
      await page.waitForURL("**/reviews/**");
      expect(await page.textContent("main")).toContain("the new format comes in January");
    });
  });
});
