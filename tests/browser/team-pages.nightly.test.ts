import { freePort } from "@fieldbook/test-servers";
import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { fieldbookScript } from "../../packages/cli/src/fieldbook.fixture.ts";
import { findProblemsInAllLayouts } from "./axe.ts";
import { connectToChromium, whyNoChromium } from "./chromium.ts";
import { inviteContributor, joinAs } from "./join-team.ts";

const scratch = mkdtempSync(join(tmpdir(), "fieldbook-team-pages-"));
const runbook = "/pages/runbook/";
const script = "$ systemctl stop app\nsystemctl stop worker\n$ rm -r /srv/queue";
const page = `# Runbook

Stop the app. Then clear the queue.

~~~sh
${script}
~~~

~~~console
$ whoami
ada
~~~

| Step | Command |
| - | - |
| Clear | <pre>cd /srv<br>rm -rf cache_*_old tmp/*</pre> |

<Details about the affected customers>

> [!danger]- Don't restart the primary
> It loses the queue.

## Timeline
`;

let browser: Browser;
let server: ChildProcess;
let owner: Page;
let author: Page;

/** Returns the first owner's link. */
async function startServer(): Promise<string> {
  const dir = join(scratch, "ours");
  mkdirSync(join(dir, "pages"), { recursive: true });
  writeFileSync(join(dir, "edition.yaml"), "title: Ours\nowner: Ops\ncompany: Acme\nbase: fieldbook\n");
  writeFileSync(join(dir, "pages/runbook.md"), page);
  writeFileSync(join(dir, "pages/owned.md"), "---\nowner: Ops\n---\n# Owned\n\nText.\n");
  const env = { ...process.env, FIELDBOOK_DATA: join(scratch, "data") };
  server = spawn(process.execPath, [fieldbookScript, "serve", dir, "--port", String(await freePort())], { env });
  let output = "";
  for (const stream of [server.stdout!, server.stderr!]) stream.on("data", (chunk) => (output += String(chunk)));
  const isReady = (): boolean => output.includes("is open at") && output.includes("become the owner");
  await vi.waitUntil(() => isReady() || server.exitCode !== null, { timeout: 800_000, interval: 500 });
  expect(output).toContain("become the owner");
  return /become the owner: (\S+)\n/.exec(output)![1]!;
}

const click = (user: Page, name: string) => user.getByRole("button", { name, exact: true }).click();
const readClipboard = (user: Page) => user.evaluate<string>("navigator.clipboard.readText()");

async function sign(user: Page, path: string, kind: string): Promise<void> {
  await user.goto(path);
  await user.locator(".threads-footer").evaluate((footer) => footer.setAttribute("open", ""));
  await click(user, `Review this ${kind}`);
  await user.getByLabel("What did you check?").fill("Everything.");
  await click(user, "Sign the review");
  await user.getByText("Signed. The due date").waitFor();
}

/** Selects the start of the runbook's first paragraph, and opens the form. */
async function discuss(length: number): Promise<void> {
  await author
    .getByText("Stop the app. Then")
    .first()
    .evaluate((paragraph, end) => {
      const text = paragraph.firstChild!;
      paragraph.ownerDocument.getSelection()!.setBaseAndExtent(text, 0, text, end);
    }, length);
  await author.locator(".threads-select").click();
}

describe.skipIf(whyNoChromium !== undefined)("a company's pages on a team server", { timeout: 180_000 }, () => {
  beforeAll(async () => {
    browser = await connectToChromium();
    owner = await joinAs(browser, "Ada", await startServer());
    author = await joinAs(browser, "Bob", await inviteContributor(owner));
  }, 900_000);

  afterAll(async () => {
    await browser?.close();
    if (server?.kill()) await once(server, "close");
    rmSync(scratch, { recursive: true, force: true });
  });

  it("show and copy commands exactly", async () => {
    await author.goto(runbook);
    for (const [index, text] of [script, "whoami", "cd /srv\nrm -rf cache_*_old tmp/*"].entries()) {
      await author.locator(".code-copy").nth(index).click();
      await expect.poll(() => readClipboard(author)).toBe(text);
    }
    await author.getByText("<Details about the affected customers>").waitFor();
    await author.getByRole("heading", { name: "Timeline" }).waitFor();
    expect(await author.locator("[data-callout] strong").textContent()).toMatch(/restart the primary$/);
    expect(await findProblemsInAllLayouts(author)).toEqual([]);
  });

  it("copy a query without the line break that would run it", async () => {
    await author.goto("/answers/the-database-s-disk-is-full-what-do-i-do-now/");
    await author.locator(".code-copy").first().click();
    await expect.poll(() => readClipboard(author)).toMatch(/^SELECT what[^]*;$/);
  });

  it("don't reuse a canceled suggestion for a longer selection", async () => {
    await author.goto(runbook);
    await author.getByRole("button", { name: "Choose a paragraph to discuss" }).waitFor();
    await discuss("Stop the app.".length);
    await click(author, "Suggest an edit");
    await author.getByText("Edit the text between").waitFor();
    await click(author, "Cancel");
    await discuss("Stop the app. Then clear the queue.".length);
    expect(await author.locator(".threads-panel textarea").inputValue()).toBe("");
  });

  it("send a question to the editors with its exact title, and clear it once it's read", async () => {
    const title = "Should pg_ctl use 2*replicas?";
    await author.locator(".threads-panel textarea").fill(title);
    await click(author, "Start thread");
    await author.locator(".threads-mark").first().waitFor();
    const countNews = async () => {
      await owner.goto("/threads/news/");
      return (await owner.locator("main li", { hasText: title }).innerText()).match(/\bnew\b/g)?.length ?? 0;
    };
    const unread = await countNews();
    await owner.getByRole("link", { name: title }).click();
    await owner.getByRole("heading", { name: title }).waitFor();
    expect(await owner.locator("h1 + p").innerText()).not.toContain("engineer");
    expect(await countNews()).toBe(unread - 1);
  });

  it("keep a reply that never reached the server, until it does", async () => {
    const reply = owner.locator('textarea[name="body"]');
    await owner.goto("/threads/news/");
    await owner.getByRole("link", { name: "Should pg_ctl" }).click();
    await reply.waitFor();
    await owner.waitForLoadState("networkidle");
    const url = new URL(owner.url()).pathname;
    await reply.fill("Only on the primary.");
    await owner.route("**/posts", (route) => route.abort(), { times: 1 });
    await Promise.all([owner.waitForEvent("framenavigated"), click(owner, "Post")]);
    await owner.goto(url);
    await expect.poll(() => reply.inputValue()).toBe("Only on the primary.");
    await click(owner, "Post");
    await owner.locator("p", { hasText: "Only on the primary." }).waitFor();
    await owner.waitForLoadState("networkidle");
    await owner.goto(url, { waitUntil: "networkidle" });
    expect(await reply.inputValue()).toBe("");
  });

  it("list the thread that a contributor's review starts", async () => {
    await sign(author, "/pages/owned/", "page");
    expect(await author.locator(".threads-footer-list").innerText()).toContain("Review to follow up on");
    await owner.goto("/due/", { waitUntil: "networkidle" });
    expect(await owner.locator("[data-unreviewed] li").allInnerTexts()).toEqual(["Owned"]);
  });

  it("agree about a signed review in every notice", async () => {
    await sign(owner, "/robust/timeouts-retries-idempotency/", "chapter");
    await sign(owner, "/operate/queues/", "chapter");
    await sign(owner, "/pages/owned/", "page");
    for (const [path, notice] of [
      ["/answers/a-provider-or-dependency-is-down/", /Acme hasn’t changed it, and last reviewed its chapter on \d{4}-/],
      ["/short-book/", /a person has reviewed [12] of its lessons/],
      ["/summary/", /No human has reviewed \d+ of these briefs/],
    ] as const) {
      await author.goto(path);
      await author.getByText(notice).waitFor();
      expect(await author.locator("main").innerText()).not.toMatch(/hasn’t reviewed|not yet reviewed|no person has/i);
    }
    await author.goto("/due/");
    await author.locator("[data-unreviewed]").waitFor({ state: "detached" });
    await author.goto("/answers/dns-lookups-are-failing/", { waitUntil: "networkidle" });
    expect(await author.locator(".answer-attribution").innerText()).toContain("Acme hasn’t reviewed or changed it.");
  });

  it("name the problem when someone can't join", async () => {
    const invitation = await inviteContributor(owner);
    const guest = await browser.newPage();
    await guest.goto(invitation);
    for (const [email, password, problem] of [
      ["dana@example", "correct horse battery", "Enter a full email address"],
      ["bob@example.org", "correct horse battery", "already has an account"],
      ["dana@example.org", "short", "Choose a password of 12 to 256"],
    ] as const) {
      await guest.getByLabel("Name").fill("Dana");
      await guest.getByLabel("Email").fill(email);
      await guest.getByLabel(/Password/).fill(password);
      await guest.locator("main form").evaluate((form) => form.setAttribute("novalidate", ""));
      await click(guest, "Join");
      await guest.getByText(problem).waitFor();
    }
  });
});
