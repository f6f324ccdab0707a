import { freePort } from "@fieldbook/test-servers";
import { execFileSync, spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { fieldbookScript } from "../../packages/cli/src/fieldbook.fixture.ts";
import { client, startProvider } from "../../packages/server/src/accounts/oidc.fixture.ts";
import type { TestProvider } from "../../packages/server/src/accounts/oidc.fixture.ts";
import { repoPath } from "../../tools/shared/paths.mjs";
import { findProblemsInAllLayouts } from "./axe.ts";
import { connectToChromium, whyNoChromium } from "./chromium.ts";
import { inviteContributor, joinAs } from "./join-team.ts";

const scratch = mkdtempSync(join(tmpdir(), "fieldbook-tracks-"));
const dir = join(scratch, "ours");
const track = "/tracks/on-call/";
const patiently = { timeout: 60_000, interval: 500 };

let browser: Browser;
let provider: TestProvider;
let server: ChildProcess;
let url = "";
let lead: Page;
let ann: Page;

const click = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const runFieldbook = (...args: string[]): string =>
  execFileSync(process.execPath, [fieldbookScript, ...args], {
    env: { ...process.env, XDG_STATE_HOME: scratch },
    encoding: "utf8",
  });
const printLink = (): string => /^http.*/m.exec(runFieldbook("rehearse", "--link", url + track))![0];

async function readTable(): Promise<readonly string[]> {
  await lead.goto(`/account${track}`);
  return (await lead.locator("tbody tr").allInnerTexts()).map((row) => row.replaceAll(/\s+/g, " "));
}

/** Creates an edition with the guide's track and a start track, and serves it. Returns the first owner's link. */
async function startServer(): Promise<string> {
  runFieldbook("edition", "new", dir);
  const [, course] = /```yaml\n(.*?)```/s.exec(readFileSync(repoPath("docs/guides/edition-tracks.md"), "utf8"))!;
  const start = "    start: { title: Day one, steps: [{ page: postmortems/example }, { rehearsal: redis-full }] }\n";
  const starter = readFileSync(join(dir, "edition.yaml"), "utf8");
  writeFileSync(join(dir, "edition.yaml"), starter.replace(/^course:\n(?: .*\n)+/m, course + start));
  const port = String(await freePort());
  url = `http://127.0.0.1:${port}`;
  const { clientId: client_id, clientSecret: client_secret } = client;
  provider = await startProvider({
    clients: [{ client_id, client_secret, redirect_uris: [`${url}/api/auth/callback/oidc`] }],
  });
  const settings = {
    FIELDBOOK_DATA: join(scratch, "data"),
    FIELDBOOK_ACCOUNTS: "on",
    FIELDBOOK_URL: url,
    FIELDBOOK_SECRET: "only for tests, 0123456789abcdefghij",
    FIELDBOOK_OIDC_DISCOVERY_URL: provider.oidc.discoveryUrl,
    FIELDBOOK_OIDC_CLIENT_ID: client_id,
    FIELDBOOK_OIDC_CLIENT_SECRET: client_secret,
    FIELDBOOK_OIDC_DEFAULT_ROLE: "reader",
  };
  server = spawn(process.execPath, [fieldbookScript, "serve", dir, "--port", port], {
    env: { ...process.env, ...settings },
  });
  let output = "";
  for (const stream of [server.stdout!, server.stderr!]) stream.on("data", (chunk) => (output += String(chunk)));
  const ownerLink = /become the owner: (\S+)\n/;
  await vi.waitUntil(() => ownerLink.test(output) || server.exitCode !== null, { ...patiently, timeout: 500_000 });
  expect(output).toMatch(ownerLink);
  return ownerLink.exec(output)![1]!;
}

/** Opens a link in a browser that's signed out. The test provider's pages ask for a web font, which is blocked. */
async function openSignedOut(link: string): Promise<Page> {
  const page = await browser.newPage({ baseURL: url, serviceWorkers: "block" });
  await page.route(
    ({ hostname }) => hostname !== "127.0.0.1",
    (route) => route.abort(),
  );
  await page.goto(link);
  return page;
}

describe.skipIf(whyNoChromium !== undefined)("a track on a team server", { timeout: 300_000 }, () => {
  beforeAll(async () => {
    mkdirSync(join(scratch, "fieldbook"));
    const passes = { "redis-full": ["no-ttl"], passedOn: { "redis-full": { "no-ttl": "2026-01-05" } } };
    writeFileSync(join(scratch, "fieldbook/rehearsals.json"), JSON.stringify(passes));
    browser = await connectToChromium();
    lead = await joinAs(browser, "Lead", await startServer());
    ann = await joinAs(browser, "Ann", await inviteContributor(lead));
  }, 600_000);

  afterAll(async () => {
    await browser.close();
    if (server.kill()) await once(server, "close");
    provider.stop();
    rmSync(scratch, { recursive: true, force: true });
  });

  it("continues from the front page at the first unfinished step, which Next can't pass", async () => {
    await ann.getByRole("link", { name: "Start", exact: true }).click();
    // Next only checks the step off once the page's script has loaded.
    await ann.waitForURL("/pages/postmortems/example/");
    await ann.locator('.step-end [rel="next"]').click();
    await ann.waitForURL("/tracks/start/#rehearse-redis-full");
    await ann.getByText("1 of 2 done", { exact: true }).waitFor();
    expect(await ann.locator("#rehearse-redis-full input").isDisabled()).toBe(true);
    await ann.goto("/");
    await ann.getByRole("link", { name: "Continue", exact: true }).click();
    await ann.waitForURL("/tracks/start/#rehearse-redis-full");
  });

  it("adds a pass from a link after password sign-in, but only if the learner confirms it", async () => {
    const page = await openSignedOut(printLink());
    await page.getByLabel("Email").fill("ann@example.org");
    await page.getByLabel(/Password/).fill("correct horse battery");
    await click(page, "Sign in");
    await click(page, "It isn’t mine");
    expect([page.url(), await page.locator("#rehearse-redis-full").getAttribute("data-done")]).toEqual([
      url + track,
      null,
    ]);
    expect(await page.locator("#rehearse-redis-full code").textContent()).toBe(
      `fieldbook rehearse redis-full --link ${url}${track}`,
    );
    await page.goto(printLink());
    expect(await findProblemsInAllLayouts(page)).toEqual([]);
    await click(page, "Add my pass");
    await page.getByText("Passed Jan 5, 2026", { exact: true }).waitFor();
    await expect
      .poll(async () => (await page.request.get("/account/data.json")).text(), patiently)
      .toContain("fieldbook-pass:");
  });

  it("keeps a link's pass through SSO and a canceled attempt, without sending it to any server", async () => {
    const page = await openSignedOut(printLink());
    const requests: string[] = [];
    page.on("request", (request) => requests.push(request.url().replace(/#.*/, "")));
    const signIn = page.getByRole("link", { name: "Sign in with your organization" });
    await signIn.click();
    await page.getByRole("link", { name: "Cancel" }).click();
    await signIn.click();
    await page.locator('[name="login"]').fill("bob");
    await page.locator('[name="password"]').fill("any");
    await click(page, "Sign-in");
    await click(page, "Continue");
    await click(page, "Add my pass");
    await page.getByText("1 of 5 done", { exact: true }).waitFor();
    expect(requests.filter((request) => request.includes("no-ttl"))).toEqual([]);
  });

  it("shows a confirmed lead the one learner who shares, until they stop", async () => {
    await ann.goto("/");
    await ann.getByRole("link", { name: "Before you take the pager" }).click();
    await ann.getByText("You can’t share with lead@example.org until").waitFor();
    await lead.goto("/people/?text=lead");
    await lead.getByRole("link", { name: "Address, data, and removal" }).click();
    await click(lead, "Confirm that this account belongs to lead@example.org");
    await lead.goto(track);
    await lead.getByRole("link", { name: "See the progress that’s shared with you" }).click();
    await lead.getByText("Nobody is sharing").waitFor();

    await ann.reload();
    await ann.getByRole("checkbox").first().check();
    await click(ann, "Share with lead@example.org");
    const row = "Ann ann@example.org 3 of 5 done Checked Checked – Passed Jan 5, 2026 1 of 5 variations –";
    await expect.poll(readTable, patiently).toEqual([row]);
    expect(await findProblemsInAllLayouts(lead)).toEqual([]);
    await click(ann, "Copy as text");
    expect(await ann.evaluate("navigator.clipboard.readText()")).toContain("3 of 5 done (self-reported)");

    await click(ann, "Stop sharing with lead@example.org");
    await ann.getByText("Your progress isn’t shared.").waitFor();
    expect(await readTable()).toEqual([]);
  });
});
