import { bookDir } from "@fieldbook/book/dir";
import { globSync } from "node:fs";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { afterAll, beforeAll, expect, inject } from "vitest";
import { siteDir } from "../../tools/serving/site.mjs";
import { connectToChromium, whyNoChromium } from "./chromium.ts";
import { serveDir } from "./serve-site.ts";
import type { ServedSite, ServerSettings } from "./serve-site.ts";

export const chapterPaths = globSync("*/*.md", { cwd: bookDir, exclude: ["answers/*", "rehearsals/*"] }).map(
  (file) => `/${file.replace(/\.md$/, "")}/`,
);

/** A standalone claim page. */
const claimUrl = "/c/the-quickest-server-is-broken/";

/** One page of each kind. Pages built from the same components have the same defects. */
export const pageTypes = [
  "/",
  "/short-book/",
  "/docs/guides/edition/",
  "/operate/ducks-in-a-row/",
  "/physics/consistency-models/",
  "/robust/overload/",
  "/robust/metastable-failure/?lens=manager",
  "/physics/consensus/#practice",
  "/robust/caching/#production",
  claimUrl,
  "/answers/",
  "/answers/the-database-s-disk-is-full-what-do-i-do-now/",
  "/consistency-map/",
  "/databases/postgres/",
  "/check/",
  "/practice/",
  "/lab/raft/",
  "/exercises/new-then-old/",
  "/glossary/",
  "/radar/",
  "/404.html",
];

const generatedPages = [
  "/about/",
  "/tools/",
  "/databases/",
  "/changelog/",
  "/changes/",
  "/due/",
  "/summary/",
  "/summary/standby-or-restore/",
  "/versions/",
  "/versions/operate/queues/",
];

/** The handbook's other pages, except the system pages, which are all alike. */
export const otherPages = [...chapterPaths, "/sources/", ...generatedPages].filter((path) => !pageTypes.includes(path));

export const wide = { width: 1280, height: 900 };
export const narrow = { width: 390, height: 844 };

/** Logged by the browser driver when a test blocks offline caching. */
const workerBlockedMessage = "Service Worker registration blocked by Playwright";

/** Chromium sometimes logs this once the offline worker controls a page. It then loads the script normally. */
const unusedPreloadMessage = "is not used because it is a cross-world service worker resource mismatch";

export interface VisitOptions extends BrowserContextOptions {
  /**
   * Serves every script as an empty file. Pages have no inline scripts, so this is equivalent to disabling
   * JavaScript, except that axe can still use timers.
   */
  readonly withoutScripts?: boolean;
}

/** The browser and the served handbook for one test file. */
export class SiteVisits {
  #browser: Browser | undefined;
  #site: ServedSite | undefined;
  readonly #settings: ServerSettings | undefined;

  constructor(settings: ServerSettings | undefined) {
    this.#settings = settings;
  }

  /** The site's URL, without a trailing slash. */
  get url(): string {
    return this.#site?.url ?? inject("site");
  }

  async open(): Promise<void> {
    this.#browser = await connectToChromium();
    if (this.#settings !== undefined) this.#site = await serveDir(siteDir, this.#settings);
  }

  async close(): Promise<void> {
    await Promise.all([this.#browser?.close(), this.#site?.close()]);
  }

  /** Runs the action in a new blank page. Console errors fail the test. */
  async withPage(options: VisitOptions, action: (page: Page) => Promise<void>): Promise<void> {
    if (this.#browser === undefined) throw new Error("The browser is only available while tests are running.");
    const { withoutScripts = false, ...contextOptions } = options;
    const context = await this.#browser.newContext({ viewport: wide, serviceWorkers: "block", ...contextOptions });
    // Simulations and the search index take a while on a busy machine.
    context.setDefaultTimeout(90_000);
    const empty = { contentType: "text/javascript", body: "" };
    if (withoutScripts) await context.route("**/*.js", (route) => route.fulfill(empty));
    const page = await context.newPage();
    const errors: string[] = [];
    page.on("console", (message) => {
      if (message.text() === workerBlockedMessage) return;
      if (options.serviceWorkers === "allow" && message.text().includes(unusedPreloadMessage)) return;
      // Offline, a page still looks for comments and reviews on loopback. Only an emulated outage blocks that too.
      if (message.text().endsWith("ERR_INTERNET_DISCONNECTED") && message.location().url.includes("/api/v1/")) return;
      if (message.type() === "error" || message.type() === "warning") errors.push(message.text());
    });
    page.on("pageerror", (error) => errors.push(String(error)));
    try {
      await action(page);
    } finally {
      await context.close();
    }
    expect(errors).toEqual([]);
  }

  /** Opens a site page for the duration of the action. */
  async visit(path: string, options: VisitOptions, action: (page: Page) => Promise<void>): Promise<void> {
    await this.withPage(options, async (page) => {
      await page.goto(this.url + path);
      await action(page);
    });
  }

  /** Checks each page. Reuses one window, because pages load twice as fast after the first visit. */
  async collectProblems(
    paths: readonly string[],
    options: VisitOptions,
    check: (page: Page) => Promise<readonly string[]>,
  ): Promise<readonly string[]> {
    const problems: string[] = [];
    await this.withPage(options, async (page) => {
      for (const path of paths) {
        await page.goto(this.url + path);
        problems.push(...(await check(page)).map((problem) => `${path}: ${problem}`));
      }
    });
    return problems;
  }
}

/** Sets up a file's tests. @param settings Settings for a dedicated server. Default: the shared server. */
export function useSite(settings?: ServerSettings): SiteVisits {
  const visits = new SiteVisits(settings);
  beforeAll(async () => {
    if (whyNoChromium === undefined) await visits.open();
  }, 120_000);
  afterAll(() => visits.close());
  return visits;
}

export const isVisible = (page: Page, selector: string): Promise<boolean> => page.locator(selector).first().isVisible();

/** Shows all of a chapter's tabs at once, so that one check covers them. */
export async function showAllTabs(page: Page): Promise<void> {
  await page.evaluate(`for (const tab of document.querySelectorAll("#lesson, .tab")) tab.style.display = "block"`);
}
