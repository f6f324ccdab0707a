/** A team's first day with the installed package. The tests run in order, and share one build of the edition. */
import { launchChromium } from "@fieldbook/publish/chromium";
import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { pinnedNode } from "../../tools/shared/paths.mjs";
import { startCommand } from "./running-command.ts";
import { comment, examplePage, joinAsOwner, readComment, signIn } from "./team-steps.ts";

/** A project with the package installed, and a home directory for its data. */
function useProject(dir: string) {
  const command = join(dir, "node_modules", ".bin", "fieldbook");
  const env = { PATH: process.env["PATH"], HOME: join(dir, "home") };
  let browser: Browser;
  beforeAll(async () => void (browser = await launchChromium()), 120_000);
  afterAll(() => browser.close());
  return {
    dir,
    edition: join(dir, "ours"),
    dataDir: join(env.HOME, ".local/share/fieldbook"),
    start: (node: string, args: readonly string[], settings = {}) =>
      startCommand(node, [command, ...args], dir, { ...env, ...settings }),
    run(...args: string[]): string {
      const { status, stdout, stderr } = spawnSync(pinnedNode, [command, ...args], { cwd: dir, env, encoding: "utf8" });
      expect(status, stdout + stderr).toBe(0);
      return stdout;
    },
    async openPage(): Promise<Page> {
      const page = await browser.newPage({ reducedMotion: "reduce", serviceWorkers: "block" });
      page.setDefaultTimeout(90_000);
      onTestFinished(() => page.close());
      // A laptop with no network reports this, although loopback still works.
      await page.addInitScript('Object.defineProperty(navigator, "onLine", { value: false })');
      return page;
    },
  };
}

type Project = ReturnType<typeof useProject>;

function testReading(project: Project, node: string): void {
  it("opens the handbook, and a puzzle can be solved", async () => {
    const [{ url }, page] = await Promise.all([project.start(node, ["open"]), project.openPage()]);
    await page.goto(`${url}/physics/partial-failure/`);
    await page.evaluate('document.getElementById("card-two-kettles").scrollIntoView()');
    await page.locator("#card-two-kettles .card-live .net-deliver").focus();
    for (const key of ["Enter", "x", "w", "ArrowUp", "Enter"]) await page.keyboard.press(key);
    await page.locator("#card-two-kettles .card-live").getByText("Solved.").waitFor();
    expect((await fetch(`${url}/workers/claim.js`)).status).toBe(200);
  });

  it("creates an edition that passes its own check", () => {
    project.run("edition", "new", "ours", "--title", "Ours", "--owner", "Platform group");
    expect(fs.readFileSync(join(project.edition, "package.json"), "utf8")).toMatch(
      /"fieldbook": "(?:file:vendor\/|git\+)/,
    );
    const { status, stdout, stderr } = spawnSync("npm", ["test"], { cwd: project.edition, encoding: "utf8" });
    expect(status, stderr).toBe(0);
    expect(stdout).toContain("5 pages, 0 warnings.");
  });

  it("previews it in another language, and reloads when a page is saved", async () => {
    const file = join(project.edition, "pages", "notes.md");
    fs.writeFileSync(file, "# Notes\n\nFirst draft.\n\n```mermaid\ngraph LR\n  shop --> bank\n```\n");
    const { url, waitFor } = await project.start(node, ["open", "ours"], { FIELDBOOK_LANGUAGE: "de" });
    await waitFor(/Reading the pages.*The pages are ready/s);
    const page = await project.openPage();
    const response = (await page.goto(`${url}/pages/notes/`))!;
    expect(response.status(), await response.text()).toBe(200);
    expect(await page.locator('meta[property="og:locale"]').getAttribute("content")).toBe("de");
    for (const path of ["pages/_files/mermaid.js", "workers/claim.js"])
      expect((await fetch(`${url}/${path}`)).status).toBe(200);
    fs.writeFileSync(file, "# Notes\n\nSecond draft.\n");
    await page.locator("main p", { hasText: "Second draft." }).waitFor();
  });
}

/** Empties the data directory. The built site stays, so that the next start can reuse it. */
function loseData({ dataDir }: Project): void {
  for (const name of fs.globSync(["fieldbook.sqlite*", "serve/secret"], { cwd: dataDir }))
    fs.rmSync(join(dataDir, name));
}

function testServing(project: Project): void {
  const { edition, dataDir } = project;
  const config = join(edition, "edition.yaml");

  it("serves it, publishes a new page for comments, survives a bad edit, and restores a backup", async () => {
    const server = await project.start(pinnedNode, ["serve", "ours"]);
    expect((await fetch(server.url + examplePage)).status).toBe(401);
    const page = await project.openPage();
    await joinAsOwner(page, await server.waitFor(/become the owner: (\S+)\n/));
    fs.writeFileSync(join(edition, "pages", "failover.md"), "# Failover\n\nPromote the replica in the other region.\n");
    await server.waitFor(/Published the new version/);
    await page.goto(`${server.url}/pages/failover/`);
    await comment(page, "Promote the replica", "Which one?");

    const valid = fs.readFileSync(config);
    onTestFinished(() => fs.writeFileSync(config, valid));
    fs.appendFileSync(config, "titel: Theirs\n");
    await server.waitFor(/edition\.yaml:\d+.*Serving the previous build/s);
    await expect
      .poll(async () => (await page.request.get(server.url)).text())
      .toMatch(/<samp lang="en">\S*edition\.yaml:\d+/);
    expect(await readComment(page, `${server.url}/pages/failover/`, "Promote")).toContain("Which one?");
    expect(project.run("data", "backup", "-o", "first.backup")).toContain("Backed up 1 thread");
    expect(project.run("data", "owner-link")).toContain(server.url);
    await server.stop();

    loseData(project);
    project.run("data", "restore", "first.backup");
    // The edition is still invalid.
    const restored = await project.start(pinnedNode, ["serve", "ours"]);
    await signIn(page, restored.url);
    expect(await readComment(page, `${restored.url}/pages/failover/`, "Promote")).toContain("Which one?");
  });

  it("keeps the team's comments from a reader who hasn't signed in", async () => {
    const { url } = await project.start(pinnedNode, ["open"]);
    expect(await (await fetch(`${url}/api/v1/threads`)).json()).toMatchObject({ threads: [] });
  });

  it("builds the same claims and scripts as a clone", () => {
    const shipped = fs.globSync(join(project.dir, "node_modules/fieldbook/{,dist/}site"))[0]!;
    const listStatuses = (site: string) =>
      (JSON.parse(fs.readFileSync(join(site, "due.json"), "utf8")) as { chapters: { id: string }[] }).chapters.filter(
        ({ id }) => !id.startsWith("pages/"),
      );
    const site = join(dataDir, "serve", "site");
    expect(listStatuses(site)).toEqual(listStatuses(shipped));
    expect(fs.readdirSync(join(site, "_astro"))).toEqual(fs.readdirSync(join(shipped, "_astro")));
  });

  it("opens the data of a 0.5.0 server, with an edition that isn't a project", async () => {
    loseData(project);
    // That release didn't record which database was the team's.
    fs.rmSync(join(dataDir, "serve", "store"));
    // Written by 0.5.0, with a new edition and the steps in team-steps.ts.
    const released = fs.readFileSync(new URL("testdata/server-0.5.0.gz", import.meta.url));
    fs.writeFileSync(join(dataDir, "fieldbook.sqlite"), gunzipSync(released));
    for (const name of ["package.json", ".gitignore"]) fs.rmSync(join(edition, name));
    const [{ url }, page] = await Promise.all([project.start(pinnedNode, ["serve", "ours"]), project.openPage()]);
    await signIn(page, url);
    expect(await readComment(page, url + examplePage, "Clients time out")).toContain("Why three times?");
  });
}

/** @param readerNode The oldest Node available. Only the team server needs a newer one. */
export function testJourney(dir: string, readerNode: string): void {
  const project = useProject(dir);
  testReading(project, readerNode);
  testServing(project);
}
