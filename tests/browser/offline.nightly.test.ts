import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { whyNoChromium } from "./chromium.ts";
import { openEvidence } from "./open-claim.ts";
import { useSite } from "./site-visits.ts";

const site = useSite();

const listCached = `caches.keys().then(async ([name]) =>
  name === undefined ? [] : (await (await caches.open(name)).keys()).map(({ url }) => new URL(url).pathname))`;

it.skipIf(whyNoChromium !== undefined)("keeps the first page it shows, and no other", async () => {
  await site.visit("/operate/queues/", { serviceWorkers: "allow" }, async (page) => {
    const needed = await page.evaluate<string[]>(`[...document.querySelectorAll("script[src], link[rel=stylesheet]")]
      .map(({ src, href }) => new URL(src ?? href).pathname)`);
    await expect.poll(() => page.evaluate(listCached)).toEqual(expect.arrayContaining(["/operate/queues/", ...needed]));
    const title = await page.locator("h1").textContent();
    await page.context().setOffline(true);
    await page.reload();
    expect(await page.locator("h1").textContent()).toBe(title);
    const cached = await page.evaluate<string[]>(listCached);
    expect(cached.filter((path) => path.endsWith("/"))).toEqual(["/operate/queues/"]);
    await page.context().setOffline(false);
  });
});

it.skipIf(whyNoChromium !== undefined)("opens any page offline once it's saved, and can run claims", async () => {
  await site.visit("/about/", { serviceWorkers: "allow" }, async (page) => {
    await page.getByRole("button", { name: "Save for offline" }).click();
    await page.getByText("The whole handbook works offline").waitFor({ timeout: 120_000 });
    await page.context().setOffline(true);
    await page.goto(`${site.url}/physics/replication/`);
    expect(await page.locator("h1").textContent()).toBe("Replication");
    await openEvidence(page.locator("fieldbook-claim").first());
    await page.context().setOffline(false);
  });
});

/** Serves the site through a proxy that can change a response's status and headers. */
async function startProxy(change: (path: string) => { status?: number; headers?: object }): Promise<string> {
  const server = createServer((request, response) => {
    void (async () => {
      const upstream = await fetch(site.url + (request.url ?? "/"), { headers: { "Accept-Encoding": "identity" } });
      const headers = Object.fromEntries([...upstream.headers].filter(([name]) => !/length|encoding/.test(name)));
      const changed = change(request.url ?? "/");
      response.writeHead(changed.status ?? upstream.status, { ...headers, ...changed.headers });
      response.end(Buffer.from(await upstream.arrayBuffer()));
    })();
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

it.skipIf(whyNoChromium !== undefined)("labels the copy that it shows while the server is failing", async () => {
  let isFailing = false;
  const url = await startProxy((path) => (isFailing && path === "/about/" ? { status: 502 } : {}));
  await site.withPage({ serviceWorkers: "allow" }, async (page) => {
    await page.goto(`${url}/about/`);
    await expect.poll(() => page.evaluate(listCached)).toContain("/about/");
    isFailing = true;
    await page.reload();
    await page.getByText(/This is a saved copy \(\d{4}-/).waitFor();
    isFailing = false;
    await page.reload();
    expect(await page.locator(".offline-copy").count()).toBe(0);
  });
});

it.skipIf(whyNoChromium !== undefined)("doesn't cache anything the server marks as private", async () => {
  const url = await startProxy(() => ({ headers: { "cache-control": "private, no-cache" } }));
  await site.withPage({ serviceWorkers: "allow" }, async (page) => {
    await page.goto(`${url}/operate/queues/`);
    await expect.poll(() => page.evaluate<boolean>("navigator.serviceWorker.controller !== null")).toBe(true);
    await page.reload();
    const cachedCount = await page.evaluate<number>(
      `caches.keys().then((names) => Promise.all(names.map(async (name) => (await (await caches.open(name)).keys()).length)))
        .then((counts) => counts.reduce((sum, count) => sum + count, 0))`,
    );
    expect(cachedCount).toBe(0);
  });
});
