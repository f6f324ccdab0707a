import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runInNewContext } from "node:vm";
import { expect, it, onTestFinished } from "vitest";
import type { Browser, Driver } from "./driver.ts";
import type { Journey } from "./journeys.ts";
import { parseSiteUrl } from "./site-url.ts";
import { wide } from "./page.ts";
import { runBrowser } from "./run-browser.ts";

/** A browser that can only evaluate scripts and log errors. */
function launchFake(): Promise<Driver> {
  const errors: string[] = [];
  const documentElement = { hasAttribute: () => false };
  const globals = {
    innerWidth: wide.width,
    document: { documentElement },
    console: { error: (text: string) => errors.push(text) },
  };
  return Promise.resolve({
    version: "1.0",
    navigate: () => Promise.resolve(),
    back: () => Promise.resolve(),
    evaluate: (expression) => runInNewContext(expression, globals) as Promise<string>,
    perform: () => Promise.resolve(),
    resize: () => Promise.resolve(),
    screenshot: () => Promise.resolve(Buffer.alloc(0)),
    takeErrors: () => errors.splice(0),
  });
}

async function run(changes: Partial<Browser>, journeys: Readonly<Record<string, Journey>>) {
  const browser = { title: "Fake", packages: "fake-browser", isInstalled: () => true, launch: launchFake, ...changes };
  const screenshotDir = mkdtempSync(join(tmpdir(), "fieldbook-screenshots-"));
  onTestFinished(() => rmSync(screenshotDir, { recursive: true }));
  let output = "";
  const print = (line: string): void => void (output += `${line}\n`);
  const options = { siteUrl: "http://127.0.0.1:4321", journeys: Object.entries(journeys), screenshotDir, print };
  return { ...(await runBrowser(browser, options)), output };
}

const works: Journey = () => Promise.resolve("done");

it("fails only the journeys that throw or log an error", async () => {
  const logs: Journey = (page) => page.evaluate(() => String(console.error("Oops")));
  const throws: Journey = () => Promise.reject(new Error("No button"));
  const { passed, summary, output } = await run({}, { logs, throws, works });
  expect({ passed, summary }).toEqual({ passed: false, summary: "Fake 1.0: 1 of 3 passed." });
  expect(output).toMatch(/FAILED +logs\s+Console: Oops.*FAILED +throws\s+No button.*passed +works/s);
  expect((await run({}, { works })).passed).toBe(true);
});

it.each<[Partial<Browser>, string]>([
  [{ isInstalled: () => false }, "apt-get install --no-install-recommends fake-browser"],
  [{ launch: () => Promise.reject(new Error("No display")) }, "didn't start. No display"],
])("doesn't pass a browser that it didn't run (%#)", async (changes, reason) => {
  const { passed, summary } = await run(changes, { works });
  expect(passed).toBe(false);
  expect(summary).toContain(reason);
});

it("only accepts a site on loopback", () => {
  expect(parseSiteUrl("http://127.0.0.1:4321/book/")).toBe("http://127.0.0.1:4321/book");
  for (const url of ["http://handbook.invalid:4321", "http://127.0.0.1:4321@handbook.invalid", "4321"])
    expect(() => parseSiteUrl(url)).toThrow("Use a server on this machine");
});
