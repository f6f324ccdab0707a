import { createHash, randomBytes } from "node:crypto";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { spawnSync } from "node:child_process";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { fieldbookScript } from "../../packages/cli/src/fieldbook.fixture.ts";
import { repoPath } from "../../tools/shared/paths.mjs";
import { findViolations } from "./axe.ts";
import { connectToChromium, whyNoChromium } from "./chromium.ts";
import { printPages } from "./print-pages.ts";
import { serveDir } from "./serve-site.ts";
import type { ServedSite } from "./serve-site.ts";

const example = repoPath("editions", "beacon-wireless");
const scratch = mkdtempSync(join(tmpdir(), "fieldbook-edition-site-"));
const buildDir = join(scratch, "site");
const editionDir = join(scratch, "beacon-wireless");
const runbook = join(editionDir, "pages", "runbooks", "db", "Fail_Over.md");
const runbookUrl = "/pages/runbooks/db/fail-over/";
const runbookText = `# Fail over

At 09:12, promote the samarkand replica.[^1][^2]

> [!WARNING]
> Fence the primary first.

![The error rate](errors.png)

\`\`\`mermaid
graph LR
  primary -->|WAL| replica
\`\`\`

::claim{id=dip-with-naive-retries}

![By day](errors.png#gh-light-mode-only)
![By night](errors.png#gh-dark-mode-only)

??? warning "Before you start"
    Tell the support desk.

[^1]: It takes 47 minutes.
[^2]: Or less.
`;

function runFieldbook(...args: string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [fieldbookScript, ...args], { encoding: "utf8" });
  return { status, output: stdout + stderr };
}

describe.skipIf(whyNoChromium !== undefined)("an edition of the handbook", () => {
  let browser: Browser | undefined;
  let site: ServedSite | undefined;

  beforeAll(async () => {
    // The example, plus the postmortem that a new edition starts with, and a runbook.
    runFieldbook("edition", "new", editionDir);
    cpSync(example, editionDir, { recursive: true });
    mkdirSync(dirname(runbook), { recursive: true });
    cpSync(repoPath(".github/images/retry-storm.png"), join(dirname(runbook), "errors.png"));
    writeFileSync(runbook, runbookText);
    expect(runFieldbook("edition", "build", editionDir, "-o", buildDir, "--strict")).toMatchObject({ status: 0 });
    [browser, site] = await Promise.all([connectToChromium(), serveDir(buildDir)]);
  }, 600_000);

  afterAll(async () => {
    await Promise.all([browser?.close(), site?.close()]);
    rmSync(scratch, { recursive: true, force: true });
  });

  async function visit(path: string, action: (page: Page) => Promise<void>): Promise<void> {
    const context = await browser!.newContext({ javaScriptEnabled: false });
    const page = await context.newPage();
    await page.goto(site!.url + path);
    await action(page);
    await context.close();
  }

  it("shows which claims hold with its own numbers, without JavaScript", async () => {
    await visit("/edition/", async (page) => {
      const table = page.locator("table").first();
      expect(await table.textContent()).toContain("dependencies 35 (the handbook has 20)");
      expect(await table.getByText("doesn't hold").count()).toBe(1);
    });
    await visit("/operate/fleet/", async (page) => {
      const claim = page.locator("#claim-short-queue-brings-the-fleet-back");
      expect(await claim.locator(".claim-edition-result").textContent()).toMatch(
        /^With the numbers from Beacon Wireless Handbook, it doesn't hold: violated in all 30 runs.*With the handbook’s own numbers, it's verified/s,
      );
      expect(await claim.locator(".figure-footer").innerText()).toContain("not verified");
      // The edition's numbers replace the scene with a figure, which inherits one of its sliders.
      expect(await claim.locator('.figure-card input[type="range"]').count()).toBe(1);
      expect(await page.locator(".chapter-status").textContent()).toContain("8 of 9 claims");
    });
  });

  it("marks each overridden passage with the author, the reason, and the handbook's text", async () => {
    await visit("/operate/ducks-in-a-row/", async (page) => {
      expect(await page.locator("#practice").textContent()).toMatch(/98\.0\s?% \(here 96\.6\s?%\)/);
      const editionText = page.locator('[data-origin="edition"]');
      expect(await editionText.allTextContents()).toEqual([expect.stringContaining("in the service catalog")]);
      const note = page.locator(".edition-note").first();
      expect(await note.textContent()).toContain("Beacon Wireless Handbook: replaces the handbook's text.");
      expect(await note.textContent()).toContain("write down the evidence and its date.");
    });
  });

  it("includes its own page and rings, and omits hidden content", async () => {
    await visit("/operate/two-regions/", async (page) => {
      expect(await page.locator(".chapter-status .ring").textContent()).toBe("pilot");
      expect(await page.locator("fieldbook-claim .figure-confirmed b").count()).toBe(1);
      // The edition doesn't choose a form, so the claim gets a default one with both sides.
      expect(await page.locator("fieldbook-claim .claim-row:visible").allInnerTexts()).toEqual([
        expect.stringMatching(/\d/),
        expect.stringMatching(/\d/),
      ]);
    });
    expect((await fetch(`${site!.url}/physics/consistency-models/`)).status).toBe(404);
    expect((await fetch(`${site!.url}/radar/`).then((response) => response.text())).includes("paved road")).toBe(true);
  });

  it("starts the course with its onboarding unit", async () => {
    await visit("/short-book/", async (page) => {
      expect(await page.locator(".book-part h3").first().textContent()).toBe("Your first week");
      expect(await page.locator('.step[data-step="lab:viewstamped-replication"]').count()).toBe(0);
      await page.getByRole("link", { name: "Start", exact: true }).click();
      await page.locator('#lesson .step-end [rel="next"]').click();
      await page.waitForURL(/operate\/two-regions/);
    });
  });

  it("has no WCAG 2.2 AA violations", async () => {
    for (const path of [
      "/edition/",
      "/operate/fleet/",
      "/operate/two-regions/",
      "/pages/",
      runbookUrl,
      "/pages/postmortems/example/",
    ]) {
      const page = await browser!.newPage();
      await page.goto(site!.url + path);
      expect(await findViolations(page)).toEqual([]);
      await page.close();
    }
  });

  it("shows each theme its own image, and prints the light one", async () => {
    await visit(runbookUrl, async (page) => {
      const listShown = async (media: Parameters<Page["emulateMedia"]>[0]) => {
        await page.emulateMedia(media);
        return Promise.all(["By day", "By night"].map((name) => page.getByAltText(name).isVisible()));
      };
      expect(await listShown({ colorScheme: "light" })).toEqual([true, false]);
      expect(await listShown({ colorScheme: "dark" })).toEqual([false, true]);
      expect(await listShown({ media: "print" })).toEqual([true, false]);
      await page.locator("html").evaluate((root) => root.setAttribute("data-colours", "light"));
      expect(await listShown({ media: "screen" })).toEqual([true, false]);
    });
  });

  it("prints a closed section's text, and a comma between footnotes", async () => {
    await visit(runbookUrl, async (page) => {
      const isShown = () => page.getByText("Tell the support desk.").evaluate((text) => text.checkVisibility());
      expect(await isShown()).toBe(false);
      await page.emulateMedia({ media: "print" });
      expect(await isShown()).toBe(true);
      const second = page.locator("sup", { has: page.getByLabel("Footnote 2") });
      expect(await second.evaluate((sup) => getComputedStyle(sup, "::before").content)).toBe('", "');
    });
  });

  it("draws an ordinary page, finds it, and takes comments on it", async () => {
    const page = await browser!.newPage();
    const errors: string[] = [];
    page.on("console", (message) => message.type() === "error" && errors.push(message.text()));
    await page.goto(site!.url + runbookUrl);
    await page.locator("pre[data-drawn] img").waitFor();
    await page.getByAltText("The error rate").evaluate((image: HTMLImageElement) => image.decode());
    await page.getByRole("button", { name: "Choose a paragraph to discuss" }).click();
    await page.locator("#lesson > p button").first().click();
    await page.locator("textarea:visible").fill("Is this still true?");
    await page.locator("form:has(textarea:visible) button[type=submit]").click();
    const readThreads = async () => (await fetch(`${site!.url}/threads/in${runbookUrl}`)).text();
    await expect.poll(readThreads).toContain("Is this still true?");
    await page.locator("[data-search-open]").click();
    await page.locator("#search-words").fill("samarkand");
    expect(await page.locator(".search-results a").first().getAttribute("href")).toBe(runbookUrl);
    expect(errors).toEqual([]);
    await page.close();
  });

  it("switches an incident's fix without JavaScript, prints both, and plays the same run", async () => {
    const path = "/pages/postmortems/example/";
    await visit(path, async (page) => {
      expect(await page.locator(".incident-run:visible").innerText()).toContain("still failing when the run ends");
      await page.getByLabel("With the fix").check();
      expect(await page.locator(".incident-run:visible").innerText()).toContain("None fail after");
      await page.emulateMedia({ media: "print" });
      expect(await page.locator(".incident-run:visible").count()).toBe(2);
    });
    const page = await browser!.newPage();
    await page.goto(site!.url + path);
    const [slider, note] = [page.locator(".incident-run:visible input"), page.locator(".incident-now:visible")];
    const [second, built] = [await slider.inputValue(), await note.innerText()];
    await slider.fill("5");
    await note.getByText("At 5 s").waitFor();
    await slider.fill(second);
    await note.getByText(built).waitFor();
    await page.close();
  });

  it.each(["Letter", "A4"])("prints the executive's page on one sheet of %s, without its form", async (format) => {
    const page = await browser!.newPage();
    await page.goto(`${site!.url}/pages/postmortems/example-executive/`);
    await page.getByLabel("Such outages per year").fill("4");
    const [sheet, ...others] = await printPages(page, format);
    expect(others).toEqual([]);
    expect(sheet).toMatch(
      /Impact.*Cause.*Simulated, not measured.*\$11,000 in the first year.*Recommended.*\$8,000 once/s,
    );
    expect(sheet).toMatch(/Cost of one such outage: \$40,000\. Such outages per year: 4\..*leave out testing/s);
    await page.emulateMedia({ media: "print" });
    expect(await page.locator(":is(input, button, textarea):visible").count()).toBe(0);
    await page.close();
  });

  it("keeps images private on a team server", async () => {
    const image = /\/pages\/_files\/\w+\/errors\.png/.exec(await (await fetch(site!.url + runbookUrl)).text())![0];
    const settings = {
      FIELDBOOK_ACCOUNTS: "on",
      FIELDBOOK_URL: "http://127.0.0.1",
      FIELDBOOK_SECRET: randomBytes(32).toString("base64"),
    };
    const team = await serveDir(buildDir, settings);
    try {
      expect((await fetch(site!.url + image)).headers.get("Content-Type")).toBe("image/png");
      expect((await fetch(team.url + image, { redirect: "manual" })).status).toBe(401);
    } finally {
      await team.close();
    }
  });

  it("keeps the previous site if a build fails, and publishes an edit to a page", async () => {
    const build = (...flags: string[]) =>
      runFieldbook("edition", "build", editionDir, "-o", buildDir, "--force", ...flags);
    const read = (file: string): string => readFileSync(join(buildDir, file), "utf8");
    writeFileSync(runbook, "# Fail over\n\nPromote the timbuktu [replica](gone.md).\n");
    expect(build("--strict")).toMatchObject({
      status: 2,
      output: expect.stringContaining("Fail_Over.md:3: warning") as string,
    });
    expect(await (await fetch(site!.url + runbookUrl)).text()).toContain("samarkand");
    expect(build()).toMatchObject({ status: 0 });
    const searchFiles = readdirSync(join(buildDir, "search-index")).map((name) => `search-index/${name}`);
    for (const files of [[`${runbookUrl}index.html`], searchFiles, [`published${runbookUrl.slice(0, -1)}.json`]]) {
      const text = files.map((file) => read(file)).join("");
      expect([text.includes("timbuktu"), text.includes("samarkand")]).toEqual([true, false]);
    }
    expect(existsSync(join(buildDir, "pages", "_files"))).toBe(false);
  }, 600_000);
});

describe("fieldbook edition", () => {
  it("creates an edition that builds unchanged, and won't overwrite it", () => {
    const dir = join(scratch, "our-handbook");
    expect(runFieldbook("edition", "new", dir, "--owner", "We")).toMatchObject({ status: 0 });
    expect(runFieldbook("edition", "status", dir).output).toContain("Our handbook: 0 overrides");
    expect(runFieldbook("edition", "new", dir)).toMatchObject({ status: 2 });
  });

  it("builds nothing from an invalid edition, and reports the file and line", () => {
    const dir = join(scratch, "wrong");
    cpSync(example, dir, { recursive: true });
    writeFileSync(join(dir, "glossary.yaml"), "<script>");
    const { status, output } = runFieldbook("edition", "build", dir, "-o", join(scratch, "nothing"));
    expect(status).toBe(2);
    expect(output).toContain("wrong/glossary.yaml:1: Editions can't contain HTML");
    expect(existsSync(join(scratch, "nothing"))).toBe(false);
    expect(readdirSync(scratch).filter((name) => name.startsWith("nothing"))).toEqual([]);
  });

  it("shows the old, new, and overriding text after the base changes, and exits with 1", () => {
    const dir = join(scratch, "older");
    cpSync(example, dir, { recursive: true });
    const pin = "c60d6614ba28";
    const configPath = join(dir, "edition.yaml");
    // Pretend it was written for an older version of the handbook.
    const oldText = "What it said before.";
    const oldPin = createHash("sha256").update(`paragraph\n${oldText}`).digest("hex").slice(0, 12);
    writeFileSync(
      configPath,
      readFileSync(configPath, "utf8").replace(new RegExp(`pin: "?${pin}"?`), `pin: "${oldPin}"`),
    );
    writeFileSync(join(dir, "base", `${oldPin}.txt`), oldText);
    const { status, output } = runFieldbook("edition", "status", dir);
    expect(status).toBe(1);
    expect(output).toMatch(
      /base changed.*pinned text\n\s+What it said before\.\n\s+current text\n\s+For each item, write down.*your override/s,
    );
    expect(output).toContain(`fieldbook edition pin ${dir}\n`);
  });
});
