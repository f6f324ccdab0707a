import type { QuestionGrading } from "@fieldbook/content/browser";
import type { Locator, Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { findProblemsInAllLayouts } from "./axe.ts";
import { whyNoChromium } from "./chromium.ts";
import { narrow, useSite } from "./site-visits.ts";

const site = useSite();
const burnRateKey = "fieldbook-question:v2:3cbce3674e78";
const missed = JSON.stringify({ first: 0, firstAt: 0, latest: 0 });

const markRead = (...chapters: readonly string[]): Record<string, string> =>
  Object.fromEntries(chapters.map((id) => [`fieldbook-step:chapter:${id}`, "done"]));

async function store(page: Page, items: Readonly<Record<string, string>>): Promise<void> {
  await page.evaluate(`void Object.assign(localStorage, ${JSON.stringify(items)})`);
}

const load = (page: Page, key: string): Promise<string | null> => page.evaluate(`localStorage.getItem("${key}")`);

const listShown = (page: Page): Promise<string[]> =>
  page.evaluate('[...document.querySelectorAll(".recall .question")].map(({ id }) => id)');

async function answer(question: Locator, verdict: "right" | "wrong"): Promise<void> {
  const { accept, bar } = JSON.parse((await question.getAttribute("data-grading"))!) as QuestionGrading;
  const [low, high] = accept;
  const wrong = low === 0 ? high + 1 : low - 1;
  const value = verdict === "right" ? low : wrong;
  if (bar === undefined) await question.getByRole("radio").nth(value).check();
  else await question.getByLabel("Your prediction").fill(String(value));
  await question.getByRole("button", { name: "Check" }).click();
  expect(await question.getAttribute("data-verdict")).toBe(verdict);
}

describe.skipIf(whyNoChromium !== undefined)("the questions outside the Practice tab", () => {
  it("are answered by keyboard, link to their section, and share the Practice tab's answer", async () => {
    await site.visit("/operate/error-budgets/", { viewport: narrow }, async (page) => {
      const question = page.locator("#asked-3cbce3674e78");
      await question.getByRole("radio").first().focus();
      for (const key of ["Space", "Tab", "Enter"]) await page.keyboard.press(key);
      await question.getByText("Not quite. The answer: Only the burn rate rule").waitFor();
      expect(await page.locator("#practice .question").first().getAttribute("data-verdict")).toBe("wrong");
      expect(await findProblemsInAllLayouts(page, ".recall")).toEqual([]);
      await question.getByRole("link", { name: "Reread" }).press("Enter");
      await page.waitForURL(/#alerting-on-the-burn-rate$/);
    });
  });

  it("bring back a missed question unanswered, and keep its first answer", async () => {
    await site.visit("/about/", { viewport: narrow }, async (page) => {
      await store(page, { ...markRead("operate/error-budgets"), [burnRateKey]: missed });
      await page.goto(`${site.url}/operate/delivery/`);
      const question = page.locator("#asked-3cbce3674e78");
      await question.getByLabel("Only the burn rate rule").check();
      await question.getByRole("button", { name: "Check" }).click();
      expect(await question.getAttribute("data-verdict")).toBe("right");
      expect(JSON.parse((await load(page, burnRateKey))!)).toMatchObject({ first: 0, latest: 1 });
      expect(await listShown(page)).toHaveLength(2);
    });
  });

  it("keep the page's own choice if the missed one can't be loaded", async () => {
    await site.visit("/about/", {}, async (page) => {
      await store(page, { [burnRateKey]: missed });
      await page.route("**/short-book/questions/", (route) => route.fulfill({ body: "Sign in" }));
      await page.goto(`${site.url}/operate/delivery/`, { waitUntil: "networkidle" });
      expect(await listShown(page)).toEqual(["asked-0520b1168aae", "asked-1a48b2a72078"]);
    });
  });

  it("leave out one that the reader already got right, unless a link leads to it", async () => {
    await site.visit("/physics/why-more-than-one-machine/", { viewport: narrow }, async (page) => {
      const question = page.locator("#asked-097c8c7d0bcb");
      await answer(question, "right");
      expect(await question.getByRole("button", { name: "Try again" }).count()).toBe(0);
      await page.goto(`${site.url}/robust/timeouts-retries-idempotency/`);
      await question.waitFor({ state: "hidden" });
      expect(await page.locator(".recall .question:visible").count()).toBe(1);
      await page.goto(`${page.url()}#asked-097c8c7d0bcb`);
      await question.waitFor();
      await page.reload();
      expect(await question.isVisible()).toBe(true);
    });
  });

  it("leave no empty section if the only one is already known", async () => {
    await site.visit("/physics/why-more-than-one-machine/", {}, async (page) => {
      await answer(page.locator("#asked-097c8c7d0bcb"), "right");
      // An edition can remove a lesson's own question. This does so before the page's scripts run.
      await page.addInitScript(`document.addEventListener("readystatechange", () =>
        document.querySelector(".recall-item:not([data-asks-again])")?.remove())`);
      await page.goto(`${site.url}/robust/timeouts-retries-idempotency/`);
      await expect.poll(() => page.locator(".recall").isVisible()).toBe(false);
    });
  });

  it("end the warm-up with a tally of first tries, which survives a reload", async () => {
    await site.visit("/about/", { viewport: narrow }, async (page) => {
      await store(page, markRead("operate/queues", "operate/error-budgets"));
      await page.goto(`${site.url}/short-book/questions/`);
      const questions = page.locator(".refresher[data-ready] .question");
      const tally = page.locator(".recall-tally");
      await answer(questions.nth(0), "wrong");
      await questions.nth(0).getByRole("button", { name: "Try again" }).click();
      await answer(questions.nth(0), "right");
      await answer(questions.nth(1), "right");
      expect(await tally.textContent()).toBe("So far: 1 of 2 right on the first try.");
      await page.reload();
      expect(await page.locator(".question[data-verdict]").count()).toBe(2);
      await answer(questions.nth(2), "right");
      await answer(questions.nth(3), "wrong");
      await answer(questions.nth(4), "right");
      expect(await tally.textContent()).toBe("You got 3 of 5 right on the first try.");
      expect(await findProblemsInAllLayouts(page, "main")).toEqual([]);
    });
  });

  it("are offered after a week, through a lesson and a reload, until the reader has seen them", async () => {
    await site.visit("/", { viewport: narrow }, async (page) => {
      const offer = page.getByRole("link", { name: "5 questions from what you’ve read" });
      expect(await page.locator(".resume a").count()).toBe(1);
      const read = markRead("operate/queues", "operate/error-budgets");
      await store(page, { ...read, [burnRateKey]: missed, "fieldbook-last-visit": "2020-01-01" });
      await page.goto(`${site.url}/operate/delivery/`);
      await page.goto(`${site.url}/`);
      await page.reload();
      await offer.press("Enter");
      await page.locator(".refresher[data-ready]").waitFor();
      const shown = await listShown(page);
      expect(shown).toHaveLength(5);
      expect(shown).toContain("asked-3cbce3674e78");
      expect(await findProblemsInAllLayouts(page, "main")).toEqual([]);
      await page.reload();
      expect(await listShown(page)).toEqual(shown);
      await page.goto(`${site.url}/`);
      await page.getByRole("link", { name: "Continue" }).waitFor();
      expect(await offer.count()).toBe(0);
    });
  });

  it("aren't offered again to a reader who chose Continue", async () => {
    await site.visit("/about/", {}, async (page) => {
      await store(page, { ...markRead("operate/queues"), "fieldbook-last-visit": "2020-01-01" });
      await page.goto(`${site.url}/`);
      await page.getByRole("link", { name: "3 questions" }).waitFor();
      await page.getByRole("link", { name: "Continue" }).click();
      await page.locator("#lesson").waitFor();
      expect(await load(page, "fieldbook-last-visit")).not.toBe("2020-01-01");
    });
  });

  it.each([true, false])(
    "keep their answers folded, on screen and in print (JavaScript: %s)",
    async (javaScriptEnabled) => {
      await site.visit("/operate/fleet/", { javaScriptEnabled }, async (page) => {
        for (const media of ["screen", "print"] as const) {
          await page.emulateMedia({ media });
          expect(await page.locator("#lesson .question:visible").count()).toBe(7);
          expect(await page.locator("#lesson .question details p:visible").count()).toBe(0);
        }
      });
    },
  );

  it("leave the last page on one sheet of paper", async () => {
    await site.visit("/short-book/one-page/", {}, async (page) => {
      expect(await findProblemsInAllLayouts(page, "main")).toEqual([]);
      for (const format of ["A4", "Letter"]) {
        const pdf = await page.pdf({ format, margin: { top: "1cm", right: "1cm", bottom: "1cm", left: "1cm" } });
        expect(pdf.toString("latin1").match(/\/Type \/Page\b/g)).toHaveLength(1);
      }
    });
  });
});
