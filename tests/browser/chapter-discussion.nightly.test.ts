import { openFieldbookStore } from "@fieldbook/server";
import { disputeWithRun } from "@fieldbook/server/testing";
import type { Browser, Locator, Page, Route } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { siteDir } from "../../tools/serving/site.mjs";
import { connectToChromium, whyNoChromium } from "./chromium.ts";
import { serveDir } from "./serve-site.ts";
import type { ServedSite } from "./serve-site.ts";

const chapter = "/physics/replication/";

describe.skipIf(whyNoChromium !== undefined)(
  `single-user chapter discussion ${whyNoChromium ?? ""}`.trim(),
  { timeout: 180_000 },
  () => {
    let browser: Browser;
    let site: ServedSite;
    let page: Page;

    beforeAll(async () => {
      const settings = { NODE_OPTIONS: `--import=${import.meta.resolve("./overstate-claim.fixture.ts")}` };
      [browser, site] = await Promise.all([connectToChromium(), serveDir(siteDir, settings)]);
      page = await browser.newPage({ viewport: { width: 1280, height: 900 }, serviceWorkers: "block" });
    }, 240_000);

    afterAll(async () => {
      await browser?.close();
      await site?.close();
    });

    /** Starts a thread about the chapter and opens it at the bottom of the page. */
    async function startThread(question: string): Promise<Locator> {
      await page.goto(site.url + chapter);
      const footer = page.locator(".threads-footer");
      const isCollapsed = (await footer.getAttribute("open")) === null;
      expect(isCollapsed).toBe((await footer.locator(".thread-card").count()) === 0);
      if (isCollapsed) await footer.getByText("Discussion", { exact: true }).click();
      await footer.getByRole("button", { name: "Start a thread about the chapter" }).click();
      await footer.locator("textarea").fill(question);
      await footer.getByRole("button", { name: "Start thread" }).click();
      return openCard(question);
    }

    async function openCard(question: string): Promise<Locator> {
      const card = page.locator(".threads-footer .thread-card", { hasText: question });
      await card.locator("summary").click();
      await card.locator(".thread-post").first().waitFor();
      return card;
    }

    it("clears the box after a reply is posted and updates the count", async () => {
      const card = await startThread("What clears the box?");
      const replyBox = card.getByLabel("Your reply (Markdown)");
      await replyBox.fill("The page does.");
      await card.getByRole("button", { name: "Reply" }).click();
      await card.locator(".thread-post", { hasText: "The page does." }).waitFor();
      expect(await replyBox.inputValue()).toBe("");
      expect(await card.locator("summary").first().textContent()).toContain("2 posts");
    });

    it("shows the thread when it's attached to a sentence, and again when it's resolved", async () => {
      await page.goto(site.url + chapter);
      await page.locator(".threads-header-row").waitFor();
      await page.evaluate(`(() => {
        const [, { firstChild }] = document.querySelectorAll("#lesson > p");
        getSelection().setBaseAndExtent(firstChild, 0, firstChild, 9);
        firstChild.parentElement.scrollIntoView({ block: "center" });
      })()`);
      await page.locator(".threads-select").click();
      const panel = page.locator(".threads-panel");
      await panel.locator("textarea").fill("Once is enough.");
      await panel.getByRole("button", { name: "Start thread" }).click();
      await panel.locator(".thread-post", { hasText: "Once is enough." }).waitFor();
      for (const action of ["Resolve", "Reopen"]) {
        const boxes = await panel.locator("textarea").all();
        expect(await Promise.all(boxes.map((box) => box.inputValue()))).toEqual([""]);
        await panel.getByRole("button", { name: "Start another thread here" }).waitFor();
        await panel.getByRole("button", { name: action }).click();
        await panel.getByText(action === "Resolve" ? "Resolved by Local" : "Reopened by Local").waitFor();
      }
    });

    /** The server handles the request, but the page never gets the response. */
    const dropResponse = async (route: Route): Promise<void> => {
      await route.fetch();
      await route.abort();
    };

    it("posts only once if a lost response causes a retry, even after a reload", async () => {
      const posts = "**/api/v1/threads/*/posts";
      let card = await startThread("Who gets it twice?");
      await card.getByLabel("Your reply (Markdown)").fill("Nobody.");
      await page.route(posts, dropResponse, { times: 1 });
      await card.getByRole("button", { name: "Reply" }).click();
      await card.getByText("Your text is saved; try again.").waitFor();
      await page.reload();
      card = await openCard("Who gets it twice?");
      expect(await card.locator(".thread-post").count()).toBe(2);
      await card.getByRole("button", { name: "Reply" }).click();
      await expect.poll(() => card.getByLabel("Your reply (Markdown)").inputValue()).toBe("");
      expect(await card.locator(".thread-post").count()).toBe(2);
    });

    it("reports that the original was posted if a retry has new text, and can post that too", async () => {
      const card = await startThread("Who changes their mind?");
      const replyBox = card.getByLabel("Your reply (Markdown)");
      await replyBox.fill("First draft.");
      await page.route("**/api/v1/threads/*/posts", dropResponse, { times: 1 });
      await card.getByRole("button", { name: "Reply" }).click();
      await card.getByText("Your text is saved; try again.").waitFor();
      await replyBox.fill("Second draft.");
      await card.getByRole("button", { name: "Reply" }).click();
      await card.getByText("Your first post was received").waitFor();
      await card.getByRole("button", { name: "Reply" }).click();
      await card.locator(".thread-post", { hasText: "Second draft." }).waitFor();
      expect(await card.locator(".thread-post").count()).toBe(3);
    });

    it("shows each dispute of a claim once, even after a run on the page", async () => {
      await page.goto(site.url + chapter);
      const id = ((await page.locator("fieldbook-claim").first().getAttribute("id")) ?? "").replace("claim-", "");
      const createDispute = (message: string) => ({ claim: id, threadId: message, message, reproduced: true });
      await page.route("**/api/v1/placed-threads?*", async (route) => {
        const response = await route.fetch();
        const body = (await response.json()) as object;
        await route.fulfill({ response, json: { ...body, disputes: ["It breaks.", "It halts."].map(createDispute) } });
      });
      await page.reload();
      const notes = page.locator(`#claim-${id} .claim-disputed`);
      await notes.first().waitFor();
      const run = { claim: id, side: "claim", values: {}, seed: 1, contradicts: true };
      await page.evaluate(
        `document.dispatchEvent(new CustomEvent("fieldbook-run", { detail: ${JSON.stringify(run)} }))`,
      );
      await page.locator(`#claim-${id}`).getByRole("button", { name: "Post this counterexample" }).waitFor();
      const texts = await notes.allTextContents();
      expect(texts.map((text) => /It (?:breaks|halts)\./.exec(text)?.[0])).toEqual(["It breaks.", "It halts."]);
      await page.unroute("**/api/v1/placed-threads?*");
    });

    it("marks a disputed claim once, with and without JavaScript", async () => {
      const store = await openFieldbookStore({ dataDir: site.dataDir });
      await page.goto(site.url + chapter);
      const id = ((await page.locator("fieldbook-claim").first().getAttribute("id")) ?? "").replace("claim-", "");
      const thread = await disputeWithRun(store, { claim: id, side: "claim", values: {}, seed: 1 });
      await store.close();
      const noScriptPage = await browser.newPage({ javaScriptEnabled: false });
      for (const tab of [noScriptPage, page]) {
        // The dispute list is fetched at most once per second.
        await expect
          .poll(
            async () => {
              await tab.goto(site.url + chapter);
              return tab.locator(".claim-disputed").count();
            },
            { timeout: 20_000 },
          )
          .toBe(1);
      }
      await page.locator(".threads-header-row").waitFor();
      for (const tab of [noScriptPage, page]) {
        const note = tab.locator(`#claim-${id} > .claim-disputed:visible`);
        expect(await note.textContent()).toMatch(/^Disputed until it’s resolved. See the counterexample/);
        expect(await tab.locator(".claim-disputed").count()).toBe(1);
      }
      await noScriptPage.getByRole("link", { name: "the counterexample" }).click();
      expect(noScriptPage.url()).toBe(`${site.url}/threads/${thread}/`);
      await noScriptPage.close();
    });

    it("posts a failing run from the evidence page, after which no page confirms the claim", async () => {
      const id = "ten-deployments-say-nothing";
      // Like the server's fixture, make the page claim that the property always holds.
      await page.route(
        `**/c/${id}/evidence/?*`,
        async (route) => {
          const response = await route.fetch();
          await route.fulfill({
            response,
            body: (await response.text()).replace(/(expects[^}]*?)violated/, "$1holds"),
          });
        },
        { times: 1 },
      );
      const claim = page.locator(`#claim-${id}`);
      const confirmed = claim.getByText("Confirmed in simulation");
      const offer = claim.locator(".claim-details").getByRole("button", { name: "Post this counterexample" });
      await page.goto(`${site.url}/c/${id}/evidence/?claim=${id}&seed=5`);
      await claim.getByText("Seed 5. All checks passed.").waitFor();
      expect([await confirmed.isVisible(), await offer.count()]).toEqual([true, 0]);
      await claim.getByRole("button", { name: "Next seed" }).click();
      await claim.getByText("This run contradicts the claim.").waitFor();
      expect(await confirmed.isVisible()).toBe(false);
      await offer.click();
      await claim.locator("textarea").fill("This report is far off.");
      await claim.getByRole("button", { name: "Post counterexample" }).click();
      await claim.getByRole("link", { name: "the counterexample" }).click();
      await page.locator('a[href*="seed=6"]').click();
      await claim.getByText("Seed 6. Failed check").waitFor();
      for (const path of [`/c/${id}/`, `/c/${id}/evidence/`, `/operate/delivery/#claim-${id}`]) {
        await expect
          .poll(() => page.goto(site.url + path).then(() => claim.innerText()), { timeout: 20_000 })
          .toContain("Disputed");
        expect(await confirmed.isVisible(), path).toBe(false);
      }
    });

    it("fits a phone's width, even with very long words", async () => {
      const word = "unbreakable".repeat(7);
      const card = await startThread(word);
      const threadUrl = (await card.getByRole("link", { name: "Open thread" }).getAttribute("href")) ?? "";
      await page.setViewportSize({ width: 390, height: 800 });
      for (const path of [chapter, "/threads/", threadUrl]) {
        await page.goto(site.url + path);
        await page.getByText(word).first().waitFor();
        expect(await page.evaluate("document.documentElement.scrollWidth"), path).toBe(390);
      }
      await page.setViewportSize({ width: 1280, height: 900 });
    });
  },
);
