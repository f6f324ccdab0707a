import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, BrowserContext, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { findViolations } from "./axe.ts";
import { connectToChromium, whyNoChromium } from "./chromium.ts";
import { TeamServer } from "./team-server.ts";

const chapter = "/physics/replication/";
/** The start of the chapter's second paragraph. */
const sentence = "You could retype 954 writes by hand in less time than that";
/** A slow run stays on a page long enough to get a "Continue reading" prompt, which isn't part of the chapter. */
const paragraphs = "#lesson > p:not(.reading-position)";
const password = "correct horse battery";

const server = new TeamServer();
let browser: Browser;
const contexts: BrowserContext[] = [];

/**
 * Signs in a user in a separate browser context.
 * @param invitation Their invitation link.
 */
async function joinAs(invitation: string, name: string): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 1280, height: 900 } });
  contexts.push(context);
  const page = await context.newPage();
  await page.goto(invitation);
  await page.getByLabel("Name").fill(name);
  await page.getByLabel("Email").fill(`${name.toLowerCase()}@example.org`);
  await page.getByLabel(/Password/).fill(password);
  await page.getByRole("button", { name: "Join" }).click();
  await page.waitForURL(`${server.url}/`);
  return page;
}

async function invite(owner: Page, role: string): Promise<string> {
  await owner.goto(`${server.url}/people/`);
  await owner.getByRole("combobox", { name: "Role" }).selectOption(role);
  await owner.getByRole("button", { name: "Create invitation" }).click();
  return (await owner.locator("[role=status] code").textContent()) ?? "";
}

/** Selects part of the nth paragraph, as a mouse would. */
async function select(page: Page, paragraph: number, from: number, to: number): Promise<string> {
  await page.locator(".threads-header-row").waitFor();
  return page.evaluate(`(() => {
    const block = document.querySelectorAll("${paragraphs}")[${paragraph}];
    const range = document.createRange();
    range.setStart(block.firstChild, ${from});
    range.setEnd(block.firstChild, ${to});
    getSelection().removeAllRanges();
    getSelection().addRange(range);
    block.scrollIntoView({ block: "center" });
    return block.id;
  })()`);
}

describe.skipIf(whyNoChromium !== undefined)(
  `inline discussion ${whyNoChromium ?? ""}`.trim(),
  { timeout: 180_000 },
  () => {
    let ada: Page;
    let bob: Page;

    beforeAll(async () => {
      [browser] = await Promise.all([connectToChromium(), server.prepare()]);
      ada = await joinAs(await server.ownerLink(), "Ada");
      bob = await joinAs(await invite(ada, "contributor"), "Bob");
    }, 240_000);

    afterAll(async () => {
      for (const context of contexts) await context.close();
      await browser?.close();
      await server.close();
    });

    it("prefills a correction with the whole sentence, and previews the change", async () => {
      await bob.goto(server.url + chapter);
      await select(bob, 1, 10, 16);
      await bob.locator(".threads-select").click();
      const panel = bob.locator(".threads-panel");
      const text = panel.locator("textarea");
      await panel.getByLabel("Kind").selectOption("correction");
      await panel.getByText("Your change will appear here.").waitFor();
      expect(await text.inputValue()).toBe(`\`\`\`suggestion\n${sentence}.\n\`\`\`\n`);
      await panel.getByLabel("Kind").selectOption("question");
      await expect.poll(async () => text.inputValue()).toBe("");
      await panel.getByRole("button", { name: "Suggest an edit" }).click();
      await text.fill((await text.inputValue()).replace("retype", "<b>redo"));
      expect(await panel.locator(".threads-diff :is(del, ins)").allTextContents()).toEqual(["retype", "<b>redo"]);
      expect(await panel.getByLabel("Kind").inputValue()).toBe("correction");
      expect(await findViolations(bob)).toEqual([]);
      await text.fill("");
    });

    it("can be started on a sentence and gets a reply from another user", async () => {
      await ada.goto(server.url + chapter);
      const block = await select(ada, 1, 10, 20);
      await ada.locator(".threads-select").click();
      await ada.locator(".threads-panel textarea").fill("Does the **backlog** count too?");
      await ada.getByRole("button", { name: "Start thread" }).click();
      await ada.locator(".thread-post", { hasText: "Does the backlog count too?" }).waitFor();

      await bob.goto(server.url + chapter);
      await bob.locator(`#${block} .threads-mark`).click();
      const panel = bob.locator(".threads-panel");
      await panel.getByRole("button", { name: "Suggest an edit" }).click();
      await expect.poll(async () => panel.getByLabel("Your reply (Markdown)").inputValue()).toContain(sentence);
      await panel.getByLabel("Your reply (Markdown)").fill("It does, @ada.");
      await panel.getByRole("button", { name: "Reply" }).click();
      await panel.locator(".thread-post", { hasText: "It does, @ada." }).waitFor();
      expect(await bob.evaluate("[...CSS.highlights.get('threads')].map(String).join()")).toBe(sentence);

      await ada.reload();
      await ada.locator(`#${block} .threads-mark`).click();
      await ada.locator(".thread-post", { hasText: "It does, @ada." }).waitFor();
      await ada.locator(".threads-panel").getByLabel("Reason").fill("Answered.");
      await ada.locator(".threads-panel").getByRole("button", { name: "Resolve" }).click();
      await ada.locator(".threads-panel .thread-card", { hasText: "resolved" }).waitFor();
    });

    it("shows new posts in an open thread without disturbing a draft", async () => {
      const views = [];
      for (const user of [ada, bob]) {
        await user.goto(server.url + chapter);
        const card = user.locator(".threads-footer .thread-card", { hasText: "Does the backlog count too?" });
        await card.locator("summary").click();
        views.push({ card, replyBox: card.getByLabel("Your reply (Markdown)") });
      }
      const [adaView, bobView] = views as [(typeof views)[0], (typeof views)[0]];
      await adaView.replyBox.fill("Half a thought");
      const before = await adaView.replyBox.boundingBox();
      await bobView.replyBox.fill("One\n\nmore\n\nthing.");
      await bobView.card.getByRole("button", { name: "Reply" }).click();
      await bobView.card.locator(".thread-post", { hasText: "thing." }).waitFor();
      // Simulate the page becoming visible. Otherwise, it polls every few seconds.
      await ada.evaluate("document.dispatchEvent(new Event('visibilitychange'))");
      await adaView.card.getByRole("status").getByText("1 new post by Bob.").waitFor();
      expect(await adaView.card.locator(".thread-post").last().textContent()).toContain("thing.");
      expect(await ada.evaluate("document.activeElement.value")).toBe("Half a thought");
      const measureShift = async (): Promise<number> => Math.abs((await adaView.replyBox.boundingBox())!.y - before!.y);
      await expect.poll(measureShift).toBeLessThan(3);
      expect(await bobView.card.getByRole("status").textContent()).toBe("");
      await adaView.replyBox.fill("");
    });

    it("is reachable from the home page, suggests names after @, and notifies mentioned users", async () => {
      await bob.goto(`${server.url}/`);
      await bob.locator(".threads-footer:not([open]) > summary").click();
      await bob.getByRole("button", { name: "Start a thread about the handbook" }).click();
      const text = bob.locator(".threads-footer textarea");
      await text.pressSequentially("What is missing, @a");
      await bob.getByRole("button", { name: "Ada @ada" }).click();
      expect(await text.inputValue()).toBe("What is missing, @ada ");
      await bob.getByRole("button", { name: "Start thread" }).click();
      await bob.locator(".threads-footer .thread-card", { hasText: "What is missing" }).click();
      await bob.locator(".threads-footer").getByRole("link", { name: "Edit" }).click();
      await bob.getByRole("heading", { name: "Edit your post" }).waitFor();
      await ada.goto(server.url + chapter);
      await ada.getByRole("button", { name: /^Account menu, \d+ unread$/ }).press("Enter");
      await ada.getByRole("link", { name: /^Notifications \d+$/ }).click();
      await ada.getByText("Bob mentioned you").first().waitFor();
    });

    it("shows the first user's resolution to a second user who tries to resolve it", async () => {
      const cards = [];
      for (const user of [ada, bob]) {
        await user.goto(`${server.url}/`);
        const card = user.locator(".threads-footer .thread-card", { hasText: "What is missing" });
        await card.locator("summary").click();
        await card.getByLabel("Reason").fill(user === ada ? "It is there." : "Never mind.");
        cards.push(card);
      }
      const [first, second] = cards;
      await first!.getByRole("button", { name: "Resolve" }).click();
      await ada.locator(".threads-footer summary", { hasText: "resolved" }).first().waitFor();
      await second!.getByRole("button", { name: "Resolve" }).click();
      await second!.getByText("changed since you loaded it").waitFor();
      await second!.getByText("Resolved by Ada: It is there.").waitFor();
      await second!.getByLabel("Reason").fill("Not yet.");
      await second!.getByRole("button", { name: "Reopen" }).click();
      await bob.locator(".threads-footer summary", { hasText: "open" }).first().waitFor();
    });

    it("quotes the selection and says where a two-paragraph selection was truncated", async () => {
      await bob.goto(server.url + chapter);
      await bob.locator(".threads-header-row").waitFor();
      await bob.evaluate(`(() => {
        const [, one, two] = document.querySelectorAll("${paragraphs}");
        getSelection().setBaseAndExtent(one.firstChild, 0, two.firstChild, 9);
        one.scrollIntoView({ block: "center" });
      })()`);
      await bob.locator(".threads-select").click();
      const panel = bob.locator(".threads-panel");
      await panel.getByText("only your selection in the first one is used").waitFor();
      expect(await panel.locator(".thread-quote").textContent()).toContain(sentence);
      await panel.getByRole("button", { name: "Cancel" }).click();
    });

    it("can be started on a figure and links to its run", async () => {
      await bob.goto(server.url + chapter);
      const claim = bob.locator("fieldbook-claim").first();
      await claim.getByRole("button", { name: "Discuss", exact: true }).click();
      const panel = claim.locator(".threads-panel");
      await panel.locator("textarea").fill("What does this show?");
      await panel.getByRole("button", { name: "Start thread" }).click();
      const run = panel.locator(".thread-post a", { hasText: "The run in this figure" });
      await run.waitFor();
      const id = ((await claim.getAttribute("id")) ?? "").replace("claim-", "");
      expect(await run.getAttribute("href")).toMatch(new RegExp(`^${chapter}\\?claim=${id}&seed=\\d+&.*#claim-${id}$`));
      expect(await claim.locator(".threads-claim button").allTextContents()).toEqual(["Discuss: 1 thread"]);
    });

    it("loses nothing if the server is killed while a user is writing", async () => {
      await bob.goto(server.url + chapter);
      await select(bob, 2, 4, 12);
      await bob.locator(".threads-select").click();
      const text = bob.locator(".threads-panel textarea");
      await text.fill("This will be sent twice.");
      await server.stop("SIGKILL");
      await bob.getByRole("button", { name: "Start thread" }).click();
      await bob.locator(".thread-error", { hasText: "didn’t respond. Your text is saved" }).waitFor();
      expect(await text.inputValue()).toBe("This will be sent twice.");
      await server.start();
      await bob.getByRole("button", { name: "Start thread" }).click();
      await bob.locator(".thread-post", { hasText: "This will be sent twice." }).waitFor();
      await bob.reload();
      const card = bob.locator(".threads-footer .thread-card", { hasText: "This will be sent twice" });
      await card.first().waitFor();
      expect(await card.count()).toBe(1);
    });

    it("keeps a draft across a reload", async () => {
      await bob.goto(server.url + chapter);
      await bob.getByRole("button", { name: "Start a thread about the chapter" }).click();
      await bob.locator(".threads-footer textarea").fill("Half a thought");
      await bob.reload();
      await bob.getByRole("button", { name: "Start a thread about the chapter" }).click();
      expect(await bob.locator(".threads-footer textarea").inputValue()).toBe("Half a thought");
    });

    it("can be started and closed using only the keyboard", async () => {
      await bob.goto(server.url + chapter);
      const choose = bob.getByRole("button", { name: "Choose a paragraph to discuss" });
      await choose.focus();
      await bob.keyboard.press("Enter");
      const discuss = bob.locator(".threads-choose").first();
      await discuss.focus();
      await bob.keyboard.press("Enter");
      await bob.locator(".threads-panel-title:focus").waitFor();
      await bob.keyboard.press("Escape");
      expect(await bob.locator(".threads-panel").count()).toBe(0);
      expect(await bob.evaluate("document.activeElement.className")).toBe("threads-choose");
    });

    it("appears in the handbook's search", async () => {
      await bob.goto(server.url + chapter);
      await bob.keyboard.press("/");
      await bob.locator("#search-words").fill("backlog");
      await bob.locator(".search-results li", { hasText: "Does the backlog count too?" }).waitFor();
      // Pages rank above threads, so the first result is a page.
      await bob.locator(".search-count").getByRole("link", { name: "Discussion: 1" }).click();
      await bob.locator(".threads-list a", { hasText: "Does the backlog count too?" }).waitFor();
    });

    it("follows its sentences when the chapter is rewritten", async () => {
      await server.stop("SIGTERM");
      const rewrite = (file: string, before: string | RegExp, after: string): void => {
        const path = join(server.dir, "published", file);
        const text = readFileSync(path, "utf8");
        expect(text).toMatch(before);
        writeFileSync(path, text.replace(before, after));
      };
      rewrite("chapters.json", sentence, sentence.replace("could", "must"));
      rewrite("text.json", /"revision":"[0-9a-f]{12}"/, '"revision":"0123456789ab"');
      await server.start();
      await ada.goto(server.url + chapter);
      const card = ada.locator(".threads-footer .thread-card", { hasText: "Does the backlog count too?" });
      await card.locator("summary").click();
      await card.locator("ins", { hasText: "must" }).waitFor();
      await card.getByRole("button", { name: "Keep it here" }).click();
      await card.getByText("the thread is still attached to it").waitFor();
    });

    it("can be read and written without JavaScript", async () => {
      const state = await bob.context().storageState();
      const context = await browser.newContext({ javaScriptEnabled: false, storageState: state });
      contexts.push(context);
      const page = await context.newPage();
      await page.goto(server.url + chapter);
      await page.getByRole("link", { name: "Comments on this chapter" }).click();
      await page.getByRole("link", { name: "Start a thread" }).click();
      await page.getByLabel("Text (Markdown)").fill("Written without a script.");
      await page.getByRole("button", { name: "Start thread" }).click();
      expect(await page.locator("h1").textContent()).toBe("Written without a script.");
      await page.getByLabel("Your reply (Markdown)").fill("And answered.");
      await page.getByRole("button", { name: "Post" }).click();
      expect(await page.locator(".thread-post").count()).toBe(2);
    });

    it("shows owners the whole audit log table on a wide page", async () => {
      await ada.goto(`${server.url}/operations/`);
      await ada.locator(".threads-scroll td", { hasText: "person.joined (contributor by" }).waitFor();
      const overflow =
        "(() => { const box = document.querySelector('.threads-scroll'); return box.scrollWidth - box.clientWidth; })()";
      expect(await ada.evaluate(overflow)).toBe(0);
    });

    it("has no WCAG 2.2 AA violations, inline or on standalone pages", async () => {
      await ada.goto(server.url + chapter);
      const card = ada.locator(".threads-footer .thread-card").first();
      await card.locator("summary").click();
      expect(await findViolations(ada)).toEqual([]);
      await ada.goto(`${server.url}/threads/`);
      expect(await findViolations(ada)).toEqual([]);
      await ada.locator(".threads-list a").first().click();
      for (const path of [undefined, "/threads/new", "/account/", "/people/", "/operations/"]) {
        if (path !== undefined) await ada.goto(server.url + path);
        expect(await findViolations(ada), path ?? ada.url()).toEqual([]);
      }
      const context = await browser.newContext();
      contexts.push(context);
      const page = await context.newPage();
      for (const path of ["/sign-in/", "/invitation/"]) {
        await page.goto(server.url + path);
        expect(await findViolations(page), path).toEqual([]);
      }
    });

    it("moves a link's secret from the URL into the form, even if the form is already open", async () => {
      const page = await (await browser.newContext()).newPage();
      const requests: string[] = [];
      page.on("request", (request) => requests.push(request.url() + JSON.stringify(request.headers())));
      for (const [path, label] of [
        ["invitation", "Invitation"],
        ["new-password", "Secret"],
      ] as const) {
        await page.goto(`${server.url}/${path}/`);
        expect(await page.getByLabel(label).isVisible()).toBe(true);
        await page.goto(`${server.url}/${path}/#a-secret`);
        await page.waitForURL(`${server.url}/${path}/`);
        expect(await page.getByLabel(label).inputValue()).toBe("a-secret");
        expect(await page.getByLabel(label).isVisible()).toBe(false);
      }
      expect(requests.filter((item) => item.includes("a-secret"))).toEqual([]);
      await page.context().close();
    });

    it("can be started on a decision", async () => {
      const decision = `${server.url}/physics/replication/#the-decision`;
      await ada.goto(decision);
      await ada.locator(".threads-header-row").waitFor({ state: "attached" });
      await ada.locator(".decision-intro > p").selectText();
      await ada.locator(".threads-select").click();
      await ada.locator(".threads-panel textarea").fill("Is one standby enough?");
      await ada.getByRole("button", { name: "Start thread" }).click();
      await ada.locator(".thread-post", { hasText: "Is one standby enough?" }).waitFor();
      await bob.goto(decision);
      await bob.locator(".decision-intro .threads-mark").waitFor();
    });

    it("requires sign-in, then redirects to the requested page", async () => {
      const context = await browser.newContext();
      contexts.push(context);
      const page = await context.newPage();
      await page.goto(`${server.url}${chapter}?lens=manager#threads-foot-title`);
      expect(new URL(page.url()).pathname).toBe("/sign-in/");
      await page.getByLabel("Email").fill("bob@example.org");
      await page.getByLabel("Password").fill(password);
      await page.getByRole("button", { name: "Sign in" }).click();
      await page.waitForURL(`${server.url}${chapter}?lens=manager#threads-foot-title`);
    });
  },
);
