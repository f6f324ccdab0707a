import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { siteDir } from "../../tools/serving/site.mjs";
import { connectToChromium, whyNoChromium } from "./chromium.ts";
import { serveDir } from "./serve-site.ts";
import type { ServedSite } from "./serve-site.ts";
import { payloads } from "./xss/payloads.ts";

const chapter = "operate/queues";
/** The number of payloads per thread, which keeps the pages readable. */
const postsPerThread = 50;

interface Thread {
  readonly id: string;
  readonly url: string;
}

let site: ServedSite;
let browser: Browser;
const threads: Thread[] = [];

async function send(path: string, body: unknown): Promise<Record<string, unknown>> {
  const response = await fetch(`${site.url}/api/v1${path}`, {
    method: "POST",
    body: JSON.stringify(body),
    headers: { "Content-Type": "application/json" },
  });
  if (!response.ok) throw new Error(`${path} ${JSON.stringify(body)}: ${await response.text()}`);
  return (await response.json()) as Record<string, unknown>;
}

/** PostgreSQL and the API reject the NUL character. */
const accepted = payloads.map((payload) => payload.replaceAll("\0", ""));

/** Opens the chapter's threads that have more than the single post "x" and waits for their posts. */
async function openThreads(page: Page): Promise<void> {
  await page.locator(".threads-footer .thread-card").first().waitFor();
  const cards = `[...document.querySelectorAll(".threads-footer .thread-card")].filter((card) => card.querySelector("summary > .thread-muted").textContent.endsWith("posts"))`;
  await page.evaluate(`for (const card of ${cards}) card.open = true`);
  const pendingCount = `${cards}.filter((card) => card.querySelector(".thread-post") === null).length`;
  await expect.poll(() => page.evaluate(pendingCount), { timeout: 60_000 }).toBe(0);
}

/** Visits a page, triggers every event it can, and reports any scripts that ran, external requests, and dialogs. */
async function probe(page: Page, path: string): Promise<readonly string[]> {
  const findings: string[] = [];
  page.on("dialog", (dialog) => {
    findings.push(`dialog ${dialog.message()}`);
    void dialog.dismiss();
  });
  page.on("request", (request) => {
    if (!request.url().startsWith(site.url) && !request.url().startsWith("data:image"))
      findings.push(`requested ${request.url()}`);
  });
  await page.goto(site.url + path);
  if (path === `/${chapter}/`) await openThreads(page);
  await page.evaluate(`(async () => {
    const inPosts = [...document.querySelectorAll(".thread-post *, .threads-list *, h1, .search-results *")];
    for (const element of inPosts) {
      for (const type of ["pointerenter", "mouseover", "focus", "toggle", "animationstart", "wheel", "keydown"]) {
        element.dispatchEvent(new Event(type, { bubbles: true }));
      }
      if (element.localName === "a" && !/^(https?|mailto):/.test(element.protocol)) element.click();
    }
    await new Promise((resolve) => setTimeout(resolve, 300));
  })()`);
  if ((await page.evaluate("window.ran")) !== undefined) findings.push("a script ran");
  return findings;
}

describe.skipIf(whyNoChromium !== undefined)(
  `an XSS payload ${whyNoChromium ?? ""}`.trim(),
  { timeout: 120_000 },
  () => {
    beforeAll(async () => {
      [browser, site] = await Promise.all([connectToChromium(), serveDir(siteDir)]);
      for (let offset = 0; offset < accepted.length; offset += postsPerThread) {
        const [first = "", ...rest] = accepted.slice(offset, offset + postsPerThread);
        const title = first.replaceAll(/\s+/g, " ").slice(0, 190);
        const created = await send("/threads", { kind: "question", chapter, title, body: first });
        const id = String(created["id"]);
        threads.push({ id, url: `/threads/${id}/` });
        for (const body of rest) await send(`/threads/${id}/posts`, { body });
      }
      // Also try the payloads in titles, which aren't Markdown.
      for (const title of accepted.slice(0, 80)) {
        await send("/threads", {
          kind: "correction",
          chapter,
          title: title.replaceAll(/\s+/g, " ").slice(0, 190),
          body: "x",
        });
      }
    }, 240_000);

    afterAll(async () => {
      await browser?.close();
      await site?.close();
    });

    it("uses at least 200 payloads", () => {
      expect(new Set(accepted).size).toBeGreaterThanOrEqual(200);
    });

    // With the CSP disabled, only the sanitizer protects the page. The CSP has its own test below.
    const bypassCSP = true;

    it("doesn't run in the server's pages", async () => {
      const context = await browser.newContext({ serviceWorkers: "block", bypassCSP });
      const paths = [
        ...threads.map(({ url }) => url),
        "/threads/?size=200",
        `/threads/in/${chapter}/`,
        "/threads/new?chapter=%22%3E%3Cimg%20src=x%20onerror=window.ran=1%3E",
      ];
      const findings = await Promise.all(paths.map(async (path) => [path, await probe(await context.newPage(), path)]));
      expect(findings).toEqual(paths.map((path) => [path, []]));
      await context.close();
    });

    it("doesn't run in the chapter", async () => {
      const context = await browser.newContext({
        serviceWorkers: "block",
        bypassCSP,
        viewport: { width: 1280, height: 900 },
      });
      const page = await context.newPage();
      expect(await probe(page, `/${chapter}/`)).toEqual([]);
      await context.close();
    });

    it("doesn't run in search results", async () => {
      const context = await browser.newContext({ serviceWorkers: "block", bypassCSP });
      const page = await context.newPage();
      // The first request fails, to check that one failure doesn't disable thread search.
      await page.route("**/api/v1/threads?*text=onerror", (route) => route.abort(), { times: 1 });
      await page.goto(`${site.url}/glossary/`);
      await page.keyboard.press("/");
      const search = async (): Promise<string> => {
        const results = await page.locator("dialog[data-search]").innerText();
        await page.locator("#search-words").fill("onerror");
        return results;
      };
      await expect.poll(search, { interval: 3000, timeout: 90_000 }).toMatch(/Discussion: \d+[^]*onerror/);
      expect(await page.evaluate("window.ran")).toBeUndefined();
      await context.close();
    });

    it("doesn't run in a feed that a browser reads as XML", async () => {
      const context = await browser.newContext({ serviceWorkers: "block", bypassCSP });
      const page = await context.newPage();
      await page.goto(site.url);
      const root = await page.evaluate(
        `fetch("/feeds/threads.atom").then((response) => response.text()).then((text) => new DOMParser().parseFromString(text, "application/xml").documentElement.nodeName)`,
      );
      expect(root).toBe("feed");
      await context.close();
    });

    it("is detected when it does run, so the test can fail", async () => {
      const context = await browser.newContext({ serviceWorkers: "block", bypassCSP });
      const page = await context.newPage();
      await page.goto(site.url);
      const image = accepted.find((text) => text.startsWith("<img src=x onerror")) ?? "";
      await page.evaluate(`document.body.insertAdjacentHTML("beforeend", ${JSON.stringify(image)})`);
      await expect.poll(() => page.evaluate("window.ran")).toBe(1);
      await context.close();
    });

    it("is blocked by the CSP alone if sanitizing fails", async () => {
      const context = await browser.newContext({ serviceWorkers: "block" });
      const page = await context.newPage();
      await page.goto(site.url);
      const ran = await page.evaluate(`(async () => {
      document.body.insertAdjacentHTML("beforeend", ${JSON.stringify(accepted.join("\n"))});
      await new Promise((resolve) => setTimeout(resolve, 500));
      return window.ran;
    })()`);
      expect(ran).toBeUndefined();
      await context.close();
    });
  },
);
