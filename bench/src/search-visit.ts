/** Measures one search on a built site, in a new browser. */
import { launchChromium } from "@fieldbook/publish/chromium";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import type { CDPSession } from "playwright-core";

export interface SearchSite {
  readonly dir: string;
  /** The path of the page to search from. */
  readonly page: string;
  /** Selectors for the button that opens search, its field, and a result. */
  readonly button: string;
  readonly field: string;
  readonly result: string;
}

export interface SearchCost {
  /** The CPU time of all the browser's processes and threads. */
  readonly cpuMs: number;
  /** The part of that time that's on the page's main thread, where it can hold up typing. */
  readonly mainThreadMs: number;
  /** Gzipped. */
  readonly kilobytes: number;
}

/** Zensical downloads and indexes this file on every page load. Holding it until search opens makes that work count. */
const eagerIndex = "/search.json";
/** A browser is idle once it uses no more CPU time than this in half a second. */
const idleCpuMs = 10;
const timeout = 120_000;
const contentTypes: Readonly<Record<string, string>> = {
  ".html": "text/html; charset=utf-8",
  ".css": "text/css",
  ".js": "text/javascript",
  ".json": "application/json",
  ".svg": "image/svg+xml",
};

async function serve(dir: string, opened: Promise<void>) {
  let bytes = 0;
  const server = createServer((request, response) => {
    const path = decodeURIComponent(new URL(request.url!, "http://localhost").pathname);
    const file = join(dir, path.replace(/\/$/, "/index.html"));
    if (!existsSync(file)) return void response.writeHead(404).end();
    const body = gzipSync(readFileSync(file));
    const type = contentTypes[extname(file)] ?? "application/octet-stream";
    void (path === eagerIndex ? opened : Promise.resolve()).then(() => {
      bytes += body.length;
      return response.writeHead(200, { "Content-Type": type, "Content-Encoding": "gzip" }).end(body);
    });
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { url, countBytes: () => bytes, stop: () => server.close().closeAllConnections() };
}

async function readCpuMs(browser: CDPSession): Promise<number> {
  const { processInfo } = await browser.send("SystemInfo.getProcessInfo");
  return 1_000 * processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

async function waitUntilIdle(browser: CDPSession): Promise<void> {
  for (let previous = -Infinity, now = await readCpuMs(browser); Math.abs(now - previous) > idleCpuMs + 1;) {
    await sleep(500);
    [previous, now] = [now, await readCpuMs(browser)];
  }
}

/** Measures from the click that opens search until the first result is on the page. The query is pasted. */
export async function measureSearch(site: SearchSite, query: string): Promise<SearchCost> {
  const opened = Promise.withResolvers<void>();
  const host = await serve(site.dir, opened.promise);
  const browser = await launchChromium();
  try {
    const context = await browser.newContext({ viewport: { width: 1_280, height: 800 } });
    const page = await context.newPage();
    await page.goto(host.url + site.page, { timeout });
    const [system, tab] = [await browser.newBrowserCDPSession(), await context.newCDPSession(page)];
    await tab.send("Performance.enable", { timeDomain: "threadTicks" });
    const read = async (): Promise<SearchCost> => {
      const { metrics } = await tab.send("Performance.getMetrics");
      const mainThreadMs = 1_000 * metrics.find(({ name }) => name === "ThreadTime")!.value;
      return { cpuMs: await readCpuMs(system), mainThreadMs, kilobytes: host.countBytes() / 1_000 };
    };
    // Finding the button first keeps Playwright's own startup out of the measurement.
    const box = (await page.locator(site.button).first().boundingBox())!;
    await waitUntilIdle(system);
    const before = await read();
    opened.resolve();
    await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
    await page.locator(`${site.field}:focus`).waitFor({ state: "attached", timeout });
    await page.keyboard.insertText(query);
    await page.locator(site.result).first().waitFor({ state: "attached", timeout });
    const after = await read();
    return {
      cpuMs: after.cpuMs - before.cpuMs,
      mainThreadMs: after.mainThreadMs - before.mainThreadMs,
      kilobytes: after.kilobytes - before.kilobytes,
    };
  } finally {
    await browser.close();
    host.stop();
  }
}
