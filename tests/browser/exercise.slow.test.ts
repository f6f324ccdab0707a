import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { deflateRawSync } from "node:zlib";
import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { repoPath } from "../../tools/shared/paths.mjs";
import { findProblems } from "./axe.ts";
import { whyNoChromium } from "./chromium.ts";
import { narrow, useSite } from "./site-visits.ts";

const site = useSite();
const path = "/exercises/new-then-old/";
const solution = readFileSync(repoPath("packages/simulation/exercises/code/new-then-old/solution.ts"), "utf8");

const exercise = (page: Page) => page.locator("#new-then-old");
const getVerdict = (page: Page) => exercise(page).locator(".ex-result h4");

/** Replaces the code using only the keyboard and tests it from the editor. */
async function submitCode(page: Page, code: string): Promise<void> {
  await exercise(page).getByRole("textbox", { name: "Your code" }).focus();
  await page.keyboard.press("Control+A");
  await page.keyboard.insertText(code);
  await page.keyboard.press("Control+Enter");
}

describe.skipIf(whyNoChromium !== undefined)(`an exercise ${whyNoChromium ?? ""}`.trim(), () => {
  it("shows its code, question, hints, and solution without JavaScript", async () => {
    await site.visit(path, { javaScriptEnabled: false }, async (page) => {
      expect(await exercise(page).getByRole("region", { name: "New, then old" }).innerText()).toContain("queried(");
      await exercise(page).getByText("The handbook’s solution", { exact: true }).click();
      expect(await exercise(page).locator(".ex-solution").innerText()).toContain('read.phase = "store"');
      expect(await exercise(page).getByRole("button").count()).toBe(0);
    });
  });

  it("can be failed and then solved by keyboard on a phone, and remembers the result", async () => {
    await site.visit(path, { viewport: narrow, reducedMotion: "reduce" }, async (page) => {
      await exercise(page).getByRole("button", { name: "Test it" }).press("Enter");
      await expect
        .poll(() => getVerdict(page).textContent(), { timeout: 40_000 })
        .toContain("Not yet: one client gets A");
      expect(await exercise(page).locator(".ex-cause").innerText()).toContain("only 1 of 3 servers had acknowledged");
      await exercise(page).getByRole("button", { name: "Next event" }).waitFor();
      expect(await findProblems(page, "#new-then-old")).toEqual([]);
      // Elsewhere on the page, this key opens the search.
      await exercise(page).getByRole("textbox", { name: "Your code" }).press("/");
      await exercise(page).getByText("Esc, then Tab to leave").waitFor();
      expect(await page.getByRole("dialog").count()).toBe(0);
      await submitCode(page, solution);
      await expect.poll(() => getVerdict(page).textContent(), { timeout: 40_000 }).toContain("Solved.");
      expect(await page.locator(".step-end").getByRole("checkbox").isChecked()).toBe(true);
      await page.keyboard.press("Escape");
      await page.keyboard.press("Tab");
      expect(await page.evaluate("document.activeElement.textContent")).toBe("Test it");
      await page.reload();
      await exercise(page).getByText("Solved", { exact: true }).waitFor();
      await expect
        .poll(() => exercise(page).getByRole("textbox").innerText())
        .toContain("stored(state, { body }, id, ctx) {\n");
    });
  }, 120_000);

  it("opens a link to a reader's code from when exercises were part of their chapter", async () => {
    const hash = `#code:new-then-old:${deflateRawSync("// From a colleague").toString("base64url")}`;
    await site.visit(`/physics/consistency-models/${hash}`, {}, async (page) => {
      await page.waitForURL(site.url + path + hash);
      await exercise(page).getByRole("textbox").getByText("// From a colleague").waitFor();
    });
  });

  it("plays the reader's failing run as a scene", async () => {
    await site.visit("/exercises/clean-shutdown/", { viewport: narrow, reducedMotion: "reduce" }, async (page) => {
      const shutdown = page.locator("#clean-shutdown");
      await shutdown.getByRole("button", { name: "Test it" }).press("Enter");
      await shutdown.getByText("Failed requests: 6").waitFor({ timeout: 40_000 });
      expect(await findProblems(page, "#clean-shutdown")).toEqual([]);
      await shutdown.getByRole("slider", { name: "Time" }).press("Home");
      expect(await shutdown.locator(".scene-svg").textContent()).toContain("Failed requests: 0");
    });
  }, 120_000);

  it("runs code without access to storage or the network", async () => {
    let requestCount = 0;
    const server = createServer((_request, response) => {
      requestCount += 1;
      response.writeHead(200, { "Access-Control-Allow-Origin": "*" }).end();
    }).listen(0, "127.0.0.1");
    await once(server, "listening");
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
    const code = `const attempt = (action) => { try { action(); return "reached"; } catch { return "refused"; } };
const get = () => { const request = new XMLHttpRequest(); request.open("GET", "${url}", false); request.send(); };
const results = [get, () => importScripts("${url}"), () => indexedDB.open("a"), () => eval("1")].map(attempt);
throw new Error([self.origin, typeof localStorage, ...results].join(" "));`;
    let message: string | null = "";
    await site.visit(path, {}, async (page) => {
      await exercise(page).getByRole("button", { name: "Edit" }).click();
      await submitCode(page, code);
      await getVerdict(page).waitFor({ timeout: 40_000 });
      message = await getVerdict(page).textContent();
    });
    expect(message).toBe("null undefined refused refused refused refused.");
    expect(requestCount).toBe(0);
    server.close();
  });
});
