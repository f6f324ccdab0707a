import { freePort } from "@fieldbook/test-servers";
import { execFileSync, spawn } from "node:child_process";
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

const scratch = mkdtempSync(join(tmpdir(), "fieldbook-accept-"));
const [dir, remote] = [join(scratch, "ours"), join(scratch, "remote.git")];
const patiently = { timeout: 400_000, interval: 500 };
const editUrl = "https://git.example.org/ops/ours/edit/main";
const gateway = "/pages/gateway/";

let browser: Browser;
let server: ChildProcess;
let editor: Page;
let manager: Page;

const git = (cwd: string, ...args: string[]): string =>
  execFileSync("git", ["-c", "user.name=Test", "-c", "user.email=test@example.org", ...args], {
    cwd,
    encoding: "utf8",
    stdio: "pipe",
  });

/** Returns the first owner's link. */
async function startServer(): Promise<string> {
  // The base edition isn't in the repository, so the server's clone has to find it too.
  mkdirSync(join(scratch, "parent"));
  writeFileSync(join(scratch, "parent/edition.yaml"), "title: Parent\nowner: Ops\nbase: fieldbook\n");
  mkdirSync(join(dir, "pages"), { recursive: true });
  writeFileSync(join(dir, "edition.yaml"), "title: Ours\nowner: Ops\nbase: parent\n");
  writeFileSync(
    join(dir, "pages/gateway.md"),
    "# Gateway\n\n| Action | Owner | Phone | Due | Note |\n| - | - | - | - | - |\n| Cap it | Platform | | May 15 | |\n",
  );
  writeFileSync(join(dir, "pages/steps.md"), "# Steps\n\n1. Open the [dashboard](https://old.example.org/).\n");
  git(dir, "init", "-b", "main");
  git(dir, "add", ".");
  git(dir, "commit", "-m", "Start");
  git(dir, "clone", "--bare", ".", remote);
  git(dir, "remote", "add", "origin", remote);
  const env = {
    ...process.env,
    FIELDBOOK_DATA: join(scratch, "data"),
    FIELDBOOK_ACCEPT_BRANCH: "main",
    FIELDBOOK_EDIT_URL: editUrl,
  };
  server = spawn(process.execPath, [fieldbookScript, "serve", dir, "--port", String(await freePort())], { env });
  let output = "";
  for (const stream of [server.stdout!, server.stderr!]) stream.on("data", (chunk) => (output += String(chunk)));
  await vi.waitUntil(() => output.includes("is open at") || server.exitCode !== null, patiently);
  expect(output).toContain("become the owner");
  return /become the owner: (\S+)\n/.exec(output)![1]!;
}

/** Selects an element's text, and returns the form's box once it has a suggestion to edit. */
async function startSuggestion(path: string, selector: string) {
  await manager.goto(path);
  await manager.getByRole("button", { name: "Choose a paragraph to discuss" }).waitFor();
  await manager.locator(selector).first().selectText();
  await manager.locator(".threads-select").click();
  await manager.getByRole("button", { name: "Suggest an edit" }).click();
  await manager.getByText("Your change will appear here.").waitFor();
  return manager.locator(".threads-panel textarea");
}

const send = () => manager.getByRole("button", { name: "Start thread" }).click();

async function acceptOn(path: string): Promise<void> {
  await manager.getByText("An editor can accept the suggestion here.").first().waitFor();
  await editor.goto(path);
  await editor.locator(".threads-mark").first().click();
  const panel = editor.locator(".threads-panel");
  await panel.locator(".threads-source").waitFor();
  expect(await findProblemsInAllLayouts(editor)).toEqual([]);
  await panel.getByRole("button", { name: "Accept", exact: true }).click();
  await panel.getByText("Accepted, and pushed to").waitFor(patiently);
}

describe.skipIf(whyNoChromium !== undefined)("a suggested edit on a team server", () => {
  beforeAll(async () => {
    browser = await connectToChromium();
    editor = await joinAs(browser, "Ada", await startServer());
    manager = await joinAs(browser, "Bob", await inviteContributor(editor));
  }, 600_000);

  afterAll(async () => {
    await browser.close();
    if (server.kill()) await once(server, "close");
    rmSync(scratch, { recursive: true, force: true });
  });

  it("is checked in the form, accepted on the page, and closed once it's published", async () => {
    const row = await startSuggestion(gateway, "td:text('Platform')");
    const draft = await row.inputValue();
    await send();
    await manager.getByText("no edit to accept").waitFor();
    expect(await manager.getByRole("button", { name: "Suggest an edit" }).count()).toBe(0);
    await row.fill(draft.replace("\tPlatform\t\t", " Platform team "));
    await send();
    await manager.getByText(/which table cell.*send it again/).waitFor();
    await row.fill(draft.replace("\n```\n", "Urgent\n```\n"));
    await send();
    await manager.getByRole("alert").getByText("can't fill in an empty cell").waitFor();
    await row.fill(draft.replace("Platform", "Platform team"));
    await send();
    await acceptOn(gateway);

    const paragraph = await startSuggestion("/operate/queues/", ".prose > p[id]");
    await paragraph.fill((await paragraph.inputValue()).replace("\n```\n", " Ask *Ops* first.\n```\n"));
    await send();
    await acceptOn("/operate/queues/");

    expect(git(remote, "log", "--format=%an", "--name-only", "-2", "main")).toMatch(
      /^Bob\s+base\/\w{12}\.txt\nedition\.yaml\nBob\s+pages\/gateway\.md\n$/,
    );
    git(dir, "pull", "--ff-only", "origin", "main");
    const countOpen = async (): Promise<unknown> =>
      ((await (await editor.request.get("/api/v1/threads")).json()) as { counts: unknown }).counts;
    await expect.poll(countOpen, patiently).toEqual({ open: 0, resolved: 2 });
    await manager.goto(gateway);
    expect(await manager.locator("td").allInnerTexts()).toEqual(["Cap it", "Platform team", "", "May 15", ""]);
    await manager.goto("/operate/queues/");
    expect(await manager.innerText("main")).toContain("Ask *Ops* first.");
  }, 1_200_000);

  it("only highlights its text while it's open", async () => {
    const countMarks = async (): Promise<unknown> => [
      await editor.locator(".threads-mark").count(),
      await editor.evaluate("CSS.highlights.get('threads').size"),
    ];
    await editor.goto(gateway);
    const card = editor.locator(".threads-footer .thread-card");
    await card.locator("summary").first().click();
    // The posts push the link down as they load.
    await card.locator(".thread-post").first().waitFor();
    expect(await countMarks()).toEqual([0, 0]);
    await card.getByRole("link", { name: "Open thread" }).click();
    await editor.getByRole("link", { name: "Show it on its page" }).click();
    await editor.locator(":target", { hasText: "Platform team" }).waitFor();
    await card.locator("summary").first().click();
    await card.getByRole("button", { name: "Reopen" }).click();
    await expect.poll(countMarks).toEqual([1, 1]);
  });

  it("can be posted as a comment, by keyboard, if text can't express it", async () => {
    const step = await startSuggestion("/pages/steps/", ".prose li");
    await manager.getByLabel("with a suggestion (plain text)").waitFor();
    await step.fill((await step.inputValue()).replace("dashboard.", "dashboard.\n2. Check it."));
    await send();
    await manager.getByRole("alert").getByText("list marker").waitFor();
    const panel = manager.locator(".threads-panel");
    expect(await panel.getByRole("link", { name: "Edit page" }).getAttribute("href")).toBe(`${editUrl}/pages/steps.md`);
    expect(await findProblemsInAllLayouts(manager)).toEqual([]);
    await step.press("Tab");
    await manager.keyboard.press("Enter");
    await panel.locator(".thread-post pre", { hasText: "2. Check it." }).waitFor();
    expect(await panel.getByText("Suggested change").count()).toBe(0);
  });

  it("can't change a title, and says what to do instead", async () => {
    await manager.goto("/pages/steps/");
    await manager.getByRole("button", { name: "Choose a paragraph to discuss" }).click();
    await manager.getByRole("button", { name: "Discuss: Steps" }).press("Enter");
    const panel = manager.locator(".threads-panel");
    await panel.getByRole("button", { name: "Cancel" }).click();
    await manager.locator("h1").selectText();
    await manager.locator(".threads-select").click();
    await panel.getByText("can’t change a title").getByRole("link", { name: "Edit page" }).waitFor();
    expect(await findProblemsInAllLayouts(manager)).toEqual([]);
    await panel.locator("textarea").fill("Call it Restart steps.");
    await send();
    await panel.locator(".thread-post", { hasText: "Call it Restart steps." }).waitFor();
  });
});
