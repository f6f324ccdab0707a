import { freePort } from "@fieldbook/test-servers";
import { execFileSync, spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { fieldbookScript } from "../../packages/cli/src/fieldbook.fixture.ts";
import { startSmtp } from "../../packages/server/src/mail/smtp.fixture.ts";
import type { SmtpServer } from "../../packages/server/src/mail/smtp.fixture.ts";
import { findProblemsInAllLayouts } from "./axe.ts";
import { connectToChromium, whyNoChromium } from "./chromium.ts";
import { companyFiles } from "./company-edition.ts";
import { inviteContributor, joinAs } from "./join-team.ts";

const scratch = mkdtempSync(join(tmpdir(), "fieldbook-company-"));
const dir = join(scratch, "ours");
const runbook = "/pages/runbooks/checkout/";
const patiently = { timeout: 400_000, interval: 500 };

let browser: Browser;
let smtp: SmtpServer;
let server: ChildProcess;
let url = "";
let output = "";
let ada: Page;
let bob: Page;
let cy: Page;

const git = (...args: string[]) =>
  execFileSync("git", ["-c", "user.name=Test", "-c", "user.email=test@example.org", "-C", dir, ...args]);
const click = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const listMail = (name: string): string => smtp.emails.filter((mail) => mail.includes(`To: ${name}@`)).join("\n");

async function startServer(): Promise<string> {
  for (const [file, text] of Object.entries(companyFiles)) {
    mkdirSync(dirname(join(dir, file)), { recursive: true });
    writeFileSync(join(dir, file), text);
  }
  execFileSync(process.execPath, [fieldbookScript, "edition", "pin", dir]);
  git("init", "-b", "main");
  git("remote", "add", "origin", "git@github.com:example/handbook.git");
  git("add", ".");
  git("commit", "-m", "Start");
  const port = String(await freePort());
  url = `http://127.0.0.1:${port}`;
  const settings = {
    FIELDBOOK_DATA: join(scratch, "data"),
    FIELDBOOK_ACCOUNTS: "on",
    FIELDBOOK_URL: url,
    FIELDBOOK_SECRET: "only for tests, 0123456789abcdefghij",
    FIELDBOOK_SMTP_URL: smtp.url,
    FIELDBOOK_MAIL_FROM: "handbook@example.org",
  };
  server = spawn(process.execPath, [fieldbookScript, "serve", dir, "--port", port], {
    env: { ...process.env, ...settings },
  });
  for (const stream of [server.stdout!, server.stderr!]) stream.on("data", (chunk) => (output += String(chunk)));
  const ownerLink = /become the owner: (\S+)\n/;
  await vi.waitUntil(() => ownerLink.test(output) || server.exitCode !== null, patiently);
  expect(output).toMatch(ownerLink);
  return ownerLink.exec(output)![1]!;
}

describe.skipIf(whyNoChromium !== undefined)("a company's edition on a team server", () => {
  beforeAll(async () => {
    [browser, smtp] = await Promise.all([connectToChromium(), startSmtp()]);
    ada = await joinAs(browser, "Ada", await startServer());
    bob = await joinAs(browser, "Bob", await inviteContributor(ada));
    cy = await joinAs(browser, "Cy", await inviteContributor(ada));
  }, 600_000);

  afterAll(async () => {
    await browser.close();
    if (server.kill()) await once(server, "close");
    await smtp.stop();
    rmSync(scratch, { recursive: true, force: true });
  });

  it("says Discussion once on the front page", async () => {
    await cy.goto("/");
    await cy.locator(".threads-footer").waitFor();
    expect((await cy.innerText("main")).match(/Discussion/g)).toHaveLength(1);
  });

  it.each([960, 1100, 1280])("ends a long name and section before the tabs, at %i px", async (width) => {
    const viewport = cy.viewportSize()!;
    await cy.setViewportSize({ width, height: 900 });
    await cy.goto(runbook);
    await cy.evaluate(
      'for (const part of document.querySelectorAll(".site-logo, .site-place")) part.append(" long".repeat(12))',
    );
    const place = await cy.locator(".site-place").boundingBox();
    const tabs = await cy.locator(".site-tabs").boundingBox();
    await cy.setViewportSize(viewport);
    expect(place!.x + place!.width).toBeLessThan(tabs!.x);
  });

  it("has the company's name, introduction, and defaults", async () => {
    expect(output).not.toContain("warning");
    expect(await (await fetch(`${url}/sign-in/`)).text()).toContain("· Lark &amp; Spur</title>");
    await cy.goto("/");
    expect(await cy.locator(".site-logo:has(img)").innerText()).toBe("Lark & Spur");
    expect(await cy.innerText("main")).toMatch(
      /How we stay up.*We sell.*Which fix.*first week.*Recently changed.*Runbooks\n2 pages/s,
    );
    expect(await findProblemsInAllLayouts(cy)).toEqual([]);
    await cy.goto("/answers/");
    await cy.locator(".answer-list a:has(.own-default)").click();
    await cy.waitForURL(/answers\/should-i-use-kafka/);
    expect(await cy.locator(".answer").textContent()).toMatch(/Lark & Spur’s default.*Use SQS/s);
    await cy.goto("/answers/a-manual-failover/");
    const editorUrl = await cy.getByRole("link", { name: "Replace with our own answer" }).getAttribute("href");
    expect(editorUrl).toMatch(/a-manual-failover\.md&.*basedOn/);
    await cy.goto("/edition/");
    expect(await cy.innerText("main")).toContain("1 change and adds 5 pages");
    await cy.keyboard.press("/");
    await cy.keyboard.type("ZebraQueueStuck");
    await cy.locator(".search-results a[href^='/pages/']").first().waitFor();
  });

  it("follows the first week through pages and chapters", async () => {
    await cy.goto("/short-book/");
    await cy.locator(".resume .button").click();
    await cy.getByText("Status: superseded").waitFor();
    await cy.locator("pre[data-drawn]").nth(1).waitFor();
    expect(await cy.getAttribute(".diagram-links a", "href")).toBe("https://example.org/orders");
    await cy.locator("#lesson a[rel=next]").click();
    await cy.waitForURL("/robust/metastable-failure/");
    expect(await cy.getAttribute(".citing-pages a", "href")).toBe(runbook);
    await cy.locator("#lesson a[rel=next]").click();
    await cy.waitForURL("/pages/postmortems/checkout/");
  });

  it("lists a decision as open until it's accepted", async () => {
    await ada.goto("/");
    await ada.locator(".company-decisions li a").click();
    await ada.getByRole("button", { name: "Propose it to the team" }).waitFor();
    await ada.locator("fieldbook-decisions").getByRole("radio").first().check();
    await click(ada, "Propose it to the team");
    await click(ada, "Post this memo");
    await ada.getByRole("link", { name: "proposed by Ada" }).click();
    await cy.goto("/");
    await cy.getByText("2 options · Proposed").waitFor();
    await ada.getByText("Accepting this records the option Shorten the queue.").waitFor();
    await click(ada, "Accept");
    await ada.getByText("Accepted by Ada").waitFor();
    await cy.reload();
    await cy.getByText("Nothing is waiting").waitFor();
    expect(await cy.locator(".company-decisions li").count()).toBe(0);
    await cy.goto("/pages/postmortems/checkout/");
    expect(await cy.innerText(".decision-outcome")).toMatch(/^Decided: Shorten the queue.*Accepted by Ada/s);
    await cy.getByText("To propose a change, pick an option.").waitFor();
    expect(await findProblemsInAllLayouts(cy, "main")).toEqual([]);
  });

  it("finds the accepted decision in the dialog, and from another repository", async () => {
    await cy.goto("/");
    await cy.keyboard.press("/");
    await cy.locator("dialog[data-search] input").fill("decided to shorten the queue");
    await cy.locator(".search-results li").first().getByText("Decided: Shorten the queue").waitFor();
    expect(await cy.locator(".search-group").nth(1).textContent()).toBe("From the handbook");

    const cwd = mkdtempSync(join(scratch, "service-"));
    writeFileSync(join(cwd, ".fieldbook.yaml"), `edition: ${url}\n`);
    const env = { ...process.env, XDG_CACHE_HOME: scratch, XDG_CONFIG_HOME: scratch };
    const runDocs = (args: readonly string[], input = "") =>
      execFileSync(process.execPath, [fieldbookScript, "docs", ...args], {
        cwd,
        env,
        input,
        encoding: "utf8",
        stdio: "pipe",
      });
    expect(() => runDocs([])).toThrow("requires a token");
    const created = await cy.request.post("/api/v1/account/tokens", {
      headers: { Origin: url },
      data: { name: "Assistant", scope: "read" },
    });
    runDocs(["--login", url], ((await created.json()) as { secret: string }).secret);
    expect(runDocs(["decided to shorten the queue"])).toMatch(
      /^From .+:\n\n\[.+\n {2}threads\/.+\n {2}Decided: Shorten the queue/m,
    );
    expect(runDocs(["pages/postmortems/checkout"])).toMatch(/^# .+\n+\*\*Accepted decision:.*Shorten the queue/);
  });

  it("shows a runbook's neighbors and edit link, and copies its command", async () => {
    await bob.goto(runbook);
    expect(await bob.locator(".page > .neighbors [open] a").allInnerTexts()).toEqual([
      "Checkout is failing",
      "Roll back a release",
    ]);
    expect(await bob.innerText(".page-facts")).toMatch(/Owner: Bob.*Changed 2.*overdue.*New page/);
    expect(await bob.locator(".page-facts").getByText("Edit page").getAttribute("href")).toBe(
      "https://github.com/example/handbook/edit/main/pages/runbooks/checkout.md",
    );
    await click(bob, "Copy");
    await bob.locator(".code-copied").waitFor();
    expect(await bob.evaluate("navigator.clipboard.readText()")).toBe("larkctl set checkout.retries 0");
    expect(await findProblemsInAllLayouts(bob)).toEqual([]);
  });

  it("reads an English item in a Hebrew list from left to right, next to its bullet", async () => {
    await cy.goto("/pages/runbooks/rollback/");
    const { first, last, itemRight } = await cy.getByText("Page Bob!").evaluate((item) => {
      const range = item.ownerDocument.createRange();
      const measureCharacter = (index: number) => {
        range.setStart(item.firstChild!, index);
        range.setEnd(item.firstChild!, index + 1);
        return range.getBoundingClientRect().right;
      };
      return {
        first: measureCharacter(0),
        last: measureCharacter("Page Bob!".length - 1),
        itemRight: item.getBoundingClientRect().right,
      };
    });
    expect(last).toBeGreaterThan(first);
    expect(last).toBeCloseTo(itemRight, 0);
  });

  it("keeps a runbook overdue after a review by someone other than its owner", async () => {
    await cy.goto(runbook);
    const footer = cy.locator(".threads-footer");
    if ((await footer.getAttribute("open")) === null) await footer.locator("> summary").press("Enter");
    await cy.getByRole("button", { name: "Review this page" }).press("Enter");
    await cy.getByText("Only this page’s owner or an editor can reset its due date.").waitFor();
    await cy.getByLabel("What did you check?").fill("Not safe to use.");
    await cy.getByRole("button", { name: "Sign the review" }).press("Enter");
    await cy.getByText("The due date hasn’t changed.").waitFor();
    await cy.getByText("(didn’t change the due date): Not safe to use.").waitFor();
    expect(await cy.innerText(".page-facts")).toContain("overdue");
    expect(await findProblemsInAllLayouts(cy, "main")).toEqual([]);
    await cy.goto("/due/", { waitUntil: "networkidle" });
    expect(await cy.locator("tr", { hasText: "Checkout is failing" }).innerText()).toContain("2020");
  });

  it("emails the owner, follows a rename, and shows a review at once", { timeout: 600_000, retry: 0 }, async () => {
    const data = { kind: "question", chapter: runbook.slice(1, -1), body: "Still right?" };
    expect((await cy.request.post("/api/v1/threads", { data, headers: { Origin: url } })).status()).toBe(201);
    git("mv", "pages/runbooks/checkout.md", "pages/errors.md");
    git("commit", "-m", "Rename");
    await vi.waitUntil(async () => (await cy.request.get("/pages/errors/")).ok(), patiently);
    await expect
      .poll(() => listMail("bob"), { timeout: 60_000 })
      .toContain("[Lark & Spur] Checkout is failing: Review overdue");
    expect(listMail("bob")).toContain("[Lark & Spur] Checkout is failing: Still right?");
    await expect.poll(() => listMail("bob"), { timeout: 60_000 }).toContain("Not safe to use.");
    expect(listMail("ada") + listMail("cy")).toBe("");
    expect(await (await cy.request.get("/threads/in/pages/errors/")).text()).toContain("Still right?");
    expect(await (await cy.request.get("/robust/metastable-failure/")).text()).toContain('href="/pages/errors/"');
    expect(readFileSync(join(scratch, "data/serve/site", runbook, "index.html"), "utf8")).toContain(
      '"../../../pages/errors/"',
    );
    expect((await fetch(url + runbook, { redirect: "manual" })).status).toBe(401);

    await bob.goto(`${runbook}?from=alert#afterward`);
    expect(bob.url()).toBe(`${url}/pages/errors/?from=alert#afterward`);
    await click(bob, "Review this page");
    await bob.getByLabel("What did you check?").fill("I ran it.");
    await click(bob, "Sign the review");
    await bob.locator(".page-facts", { hasText: "(Bob)", hasNotText: "overdue" }).waitFor();
    expect(await (await cy.request.get("/api/v1/threads?state=resolved")).text()).toContain("Review overdue");
    await cy.goto("/due/");
    await cy.locator("tr", { hasText: "Checkout is failing", hasNotText: "2020" }).waitFor();
  });
});
