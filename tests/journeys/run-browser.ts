import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Supervisor } from "@fieldbook/processes";
import type { Browser, Driver } from "./driver.ts";
import type { Journey } from "./journeys.ts";
import { Page, wide } from "./page.ts";
import { startProxy } from "./proxy.ts";

export interface RunOptions {
  readonly siteUrl: string;
  readonly journeys: readonly (readonly [name: string, journey: Journey])[];
  /** The directory for screenshots of failures. */
  readonly screenshotDir: string;
  readonly print: (line: string) => void;
}

export interface BrowserResult {
  /** Whether every journey ran and passed. */
  readonly passed: boolean;
  readonly summary: string;
}

const describeError = (error: unknown): string => (error instanceof Error ? error.message : String(error));

async function runJourney(page: Page, journey: Journey): Promise<{ summary: string; problems: string[] }> {
  const problems: string[] = [];
  let summary = "";
  try {
    await page.resize(wide);
    summary = await journey(page);
    // A failed import belongs to this journey, not the next one.
    await page.waitForImports();
  } catch (error) {
    problems.push(describeError(error));
  }
  try {
    problems.push(...(await page.takeErrors()).map((error) => `Console: ${error}`));
  } catch (error) {
    problems.push(`Can't read the console: ${describeError(error)}`);
  }
  return { summary, problems };
}

async function saveScreenshot(driver: Driver, dir: string, name: string): Promise<string> {
  try {
    mkdirSync(dir, { recursive: true });
    writeFileSync(join(dir, name), await driver.screenshot());
    return `Screenshot: ${join(dir, name)}`;
  } catch (error) {
    return `No screenshot: ${describeError(error)}`;
  }
}

async function runJourneys(title: string, driver: Driver, options: RunOptions): Promise<BrowserResult> {
  const { siteUrl, journeys, screenshotDir, print } = options;
  const page = new Page(driver, siteUrl);
  let passedCount = 0;
  print(`${title} ${driver.version}`);
  for (const [name, journey] of journeys) {
    const { summary, problems } = await runJourney(page, journey);
    if (problems.length === 0) {
      passedCount += 1;
      print(`  passed  ${name}: ${summary.slice(0, 120)}`);
      continue;
    }
    problems.push(await saveScreenshot(driver, screenshotDir, `${title.toLowerCase()}-${name}.png`));
    print(`  FAILED  ${name}\n${problems.join("\n").replaceAll(/^/gm, "    ")}`);
  }
  const summary = `${title} ${driver.version}: ${passedCount} of ${journeys.length} passed.`;
  return { passed: passedCount === journeys.length, summary };
}

/** Runs journeys in a new profile of one browser. A browser that's missing or doesn't start hasn't passed. */
export async function runBrowser(browser: Browser, options: RunOptions): Promise<BrowserResult> {
  const { title, packages } = browser;
  if (!browser.isInstalled()) {
    const summary = `${title}: not run, because it isn't installed. On Debian: sudo apt-get install --no-install-recommends ${packages}`;
    return { passed: false, summary };
  }
  const siteHost = new URL(options.siteUrl).host;
  const proxy = await startProxy(siteHost);
  const supervisor = new Supervisor("journeys");
  try {
    const driver = await browser.launch({ supervisor, siteHost, proxy });
    return await runJourneys(title, driver, options);
  } catch (error) {
    return { passed: false, summary: `${title}: not run, because it didn't start. ${describeError(error)}` };
  } finally {
    await supervisor.close();
    proxy.close();
    if (proxy.blockedHosts.size > 0) options.print(`  Blocked requests to ${[...proxy.blockedHosts].join(", ")}.`);
  }
}
