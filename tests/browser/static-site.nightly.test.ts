import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { repoPath } from "../../tools/shared/paths.mjs";
import { whyNoChromium } from "./chromium.ts";
import { useFileServer } from "./file-server.ts";
import { openEvidence } from "./open-claim.ts";
import { useSite } from "./site-visits.ts";

const browser = useSite();

describe.skipIf(whyNoChromium !== undefined)(`a static site ${whyNoChromium ?? ""}`.trim(), () => {
  // The site has a /docs/ of its own, so a link can't be recognized as prefixed by how it starts.
  const site = useFileServer("/docs");
  const visit = (path: string, action: (page: Page) => Promise<void>): Promise<void> =>
    browser.withPage({ reducedMotion: "reduce" }, async (page) => {
      page.setDefaultTimeout(90_000);
      await page.goto(site.url + path);
      await action(page);
    });

  it("searches, and keeps the prefix in the result's link", async () => {
    await visit("/robust/caching/", async (page) => {
      await page.locator("[data-search-open]").click();
      await page.locator("#search-words").fill("fencing token");
      await page.locator('.search-results a[href*="/physics/"]').first().click();
      await page.waitForURL((url) => url.href.startsWith(`${site.url}/physics/`));
    });
  });

  it("plays a scene and runs its claim", async () => {
    await visit("/c/one-expired-page-takes-the-site-down/", async (page) => {
      await page.locator(".scene[data-drawn]").waitFor();
      await openEvidence(page.locator("fieldbook-claim"));
      expect(await page.locator(".claim-hash").innerText()).toMatch(/Trace [0-9a-f]{16}/);
    });
  });

  it("grades an exercise in the sandbox", async () => {
    await visit("/exercises/new-then-old/", async (page) => {
      const exercise = page.locator("#new-then-old");
      await exercise.locator(".ex-edit").click();
      await exercise.getByRole("textbox", { name: "Your code" }).press("Control+A");
      await page.keyboard.insertText(
        readFileSync(repoPath("packages/simulation/exercises/code/new-then-old/solution.ts"), "utf8"),
      );
      await page.keyboard.press("Control+Enter");
      await exercise.locator(".ex-result h4", { hasText: "Solved." }).waitFor();
    });
  });

  it("finishes a drill and opens its playground link", async () => {
    await visit("/on-call/nobody-can-open-the-shop/#phone", async (page) => {
      await page.getByRole("button", { name: "End drill", exact: true }).click();
      await page.getByRole("button", { name: "All systems operational.", exact: true }).click();
      await page.locator('#oc-ask [data-do^="explain."]').first().click();
      await page.getByRole("link", { name: "Open in playground" }).click();
      await page.locator("#pg-diagram .sm-name", { hasText: "orders" }).first().waitFor();
      expect(page.url()).toContain(`${site.url}/playground/#graph=`);
      expect(await page.getByRole("link", { name: "Read the manual" }).getAttribute("href")).toContain(
        `${site.url}/docs/`,
      );
    });
  });

  it("has no comment links without JavaScript", async () => {
    for (const path of ["/", "/robust/overload/"]) {
      expect(await (await fetch(site.url + path)).text()).not.toMatch(/href="[^"]*threads\//);
    }
  });
});

describe.skipIf(whyNoChromium !== undefined)(`the unpacked archive ${whyNoChromium ?? ""}`.trim(), () => {
  const site = useFileServer("/fieldbook", "zip");

  it("runs a claim and forwards to an answer under a prefix, even after the server is gone", async () => {
    await browser.withPage({ serviceWorkers: "allow", reducedMotion: "reduce" }, async (page) => {
      await page.goto(`${site.url}/about/index.html`);
      expect(page.url()).toBe(`${site.url}/about/`);
      await page.getByRole("button", { name: "Save for offline" }).click();
      await page.getByText("The whole handbook works offline").waitFor({ timeout: 120_000 });
      site.stop();
      await page.goto(`${site.url}/robust/caching/index.html#claim-one-expired-page-takes-the-site-down`);
      await page.locator(".scene[data-drawn]").waitFor();
      await openEvidence(page.locator("#claim-one-expired-page-takes-the-site-down"));
      await page.goto(`${site.url}/physics/replication/#a-manual-failover`, { waitUntil: "commit" });
      await page.locator("h1#a-manual-failover").waitFor();
      expect(page.url()).toBe(`${site.url}/answers/a-manual-failover/`);
    });
  });
});
