import { describe, expect, it } from "vitest";
import { whyNoChromium } from "./chromium.ts";
import { narrow, useSite, wide } from "./site-visits.ts";

// These tests post threads, so they get their own server.
const site = useSite({});
const chapter = "/robust/caching/";
const slug = "what-ttl-should-a-cache-have";
const answer = `/answers/${slug}/`;

describe.skipIf(whyNoChromium !== undefined)("answers", () => {
  it.each([wide, narrow])("are linked from the front page's first screen at $width px", async (viewport) => {
    await site.visit("/", { viewport }, async (page) => {
      const box = (await page.locator('.front-links [href="/answers/"]').boundingBox())!;
      expect(box.y + box.height).toBeLessThan(viewport.height);
    });
  });

  it("list every emergency on the first wide screen, and use the site's search", async () => {
    await site.visit("/answers/", { viewport: { width: 1440, height: 900 } }, async (page) => {
      const emergencies = page.locator("#emergencies + nav + .answer-topics");
      expect(await emergencies.locator("a").first().textContent()).toContain("been paged");
      const box = (await emergencies.boundingBox())!;
      expect(box.y + box.height).toBeLessThan(900);
      // An anchor from when the list was by unit.
      expect(await page.locator("#unit-failure").count()).toBe(1);
      await page.locator(".answer-search").click();
      await page.getByRole("searchbox").fill("What TTL should a cache have?");
      await page.locator(`.search-results a[href="${answer}"]`).first().click();
      await page.locator(`h1#${slug}`).waitFor();
    });
  });

  it("keep rare emergencies under a fold that opens without JavaScript", async () => {
    await site.visit("/answers/", { viewport: narrow, javaScriptEnabled: false }, async (page) => {
      const rare = page.locator('main [href="/answers/when-several-cells-fail/"]');
      expect(await rare.isVisible()).toBe(false);
      await page.locator("section:has(> #outages) summary").press("Enter");
      expect(await rare.isVisible()).toBe(true);
    });
  });

  it("come with a link to triage in search, which Enter doesn't open", async () => {
    await site.visit("/answers/", {}, async (page) => {
      await page.locator(".answer-search").click();
      await page.getByRole("searchbox").fill("ImagePullBackOff");
      expect(await page.getByRole("link", { name: "Start with triage" }).getAttribute("href")).toContain("been-paged");
      expect(await page.locator(".search-results li").first().locator("p").allTextContents()).toEqual([
        expect.stringMatching(/^Use this when Kubernetes pods/),
      ]);
      await page.keyboard.press("Enter");
      await page.locator("h1#pods-won-t-start-or-nodes-aren-t-ready").waitFor();
    });
  });

  it("are offered by symptom in search, even if a chapter matches well", async () => {
    await site.visit("/answers/", {}, async (page) => {
      await page.locator(".answer-search").click();
      for (const query of ["hysteresis", "disk full"]) {
        await page.getByRole("searchbox").fill(query);
        await page.getByText(`for “${query}”`).waitFor();
        expect(await page.locator(".search-count a").last().getAttribute("href")).toBe("/answers/#emergencies");
      }
    });
  });

  it.each([
    "a-provider-or-dependency-is-down",
    "a-zone-or-region-is-down",
    "dns-lookups-are-failing",
    "pods-won-t-start-or-nodes-aren-t-ready",
  ])("show their first command within two phone screens: %s", async (id) => {
    await site.visit(`/answers/${id}/`, { viewport: narrow }, async (page) => {
      await page.evaluate("document.fonts.ready");
      const box = (await page.locator(".answer pre").first().boundingBox())!;
      expect(box.y + box.height).toBeLessThan(2 * narrow.height);
    });
  });

  it.each([true, false])("keep their anchors in the chapter (JavaScript: %s)", async (javaScriptEnabled) => {
    await site.visit(answer, { javaScriptEnabled }, async (page) => {
      const block = await page.locator(".answer-basis").getAttribute("id");
      for (const [anchor, url] of [
        [slug, answer],
        [block, `${answer}#${block}`],
      ]) {
        await page.goto(`${site.url}${chapter}#${anchor}`, { waitUntil: "commit" });
        if (!javaScriptEnabled) await page.locator("a:target").click();
        await page.locator(`h1#${slug}`).waitFor();
        expect(page.url()).toBe(`${site.url}${url}`);
      }
    });
  });

  it("copy a command without its sentence or its line break", async () => {
    const permissions = ["clipboard-read", "clipboard-write"];
    await site.visit("/answers/a-cloud-access-key-leaked-what-do-i-do-now/", { permissions }, async (page) => {
      await page.locator(':is(code, pre):has-text("update-access-key") + * button').first().click();
      expect(await page.evaluate("navigator.clipboard.readText()")).toMatch(/^aws iam .*Inactive$/s);
    });
  });

  it.each([
    ["running-out-of-space", "etcdctl alarm disarm", 1],
    ["archiving-and-replaying-the-wal", "archive_mode = on", 1],
    ["waiting-for-the-data", "auto_bootstrap: false", 0],
  ])("offer a step's short command, but not a value: %s", async (id, code, count) => {
    await site.visit(`/answers/${id}/`, {}, async (page) => {
      await page.locator(".inline-copy").first().waitFor();
      expect(await page.locator(`code:text-is("${code}")`).count()).toBe(1);
      expect(await page.locator(`code:text-is("${code}") + .inline-copy`).count()).toBe(count);
    });
  });

  it("show only their own threads, which belong to the chapter", async () => {
    await site.visit(answer, {}, async (page) => {
      await page.locator(".threads-footer > summary").click();
      await page.getByRole("button", { name: "Start a thread about the answer" }).click();
      await page.locator("textarea").fill("Is a minute too long?");
      await page.getByRole("button", { name: "Start thread" }).click();
      await page.locator("h1 + .threads-mark").waitFor();
      await page.locator(".answer-part").first().selectText();
      await page.locator(".threads-select").click();
      await page.locator(".threads-panel textarea").fill("Which staging database?");
      await page.getByRole("button", { name: "Start thread" }).click();
      await page.locator(".answer-part .threads-mark").waitFor();
      for (const [path, count] of [
        ["/answers/when-cache-misses-overload-the-database/", 0],
        [chapter, 2],
      ] as const) {
        await page.goto(site.url + path);
        await page.locator(".threads-footer").waitFor();
        expect(await page.locator(".thread-card").count()).toBe(count);
        expect(await page.locator(".threads-mark").count()).toBe(0);
      }
      await page.goto(`${site.url}/threads/in${chapter}`);
      await page.getByRole("link", { name: "Which staging database?" }).click();
      await page.getByRole("link", { name: "Show it on its page" }).click();
      await page.locator(".answer-part:target .threads-mark").waitFor();
    });
  });
});
