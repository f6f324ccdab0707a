import { deflateRawSync } from "node:zlib";
import { readServiceGraph } from "@fieldbook/load";
import { findWeakSpots } from "@fieldbook/playground";
import type { Locator, Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { findProblemsInAllLayouts } from "./axe.ts";
import { whyNoChromium } from "./chromium.ts";
import { narrow, useSite } from "./site-visits.ts";

const site = useSite();
const longTimeout = { timeout: 120_000 };

const getButton = (page: Page, name: string): Locator => page.getByRole("button", { name, exact: true });
const getBox = (page: Page, name: string): Locator => page.locator(`#pg-diagram [data-select="${name}"]`);
const waitForNotice = (page: Page, text: string | RegExp): Promise<void> =>
  page.locator("#pg-notice").getByText(text).waitFor();
const waitForVerdict = (page: Page, text: string | RegExp): Promise<void> =>
  page.locator("#pg-experiment[data-running=false] #pg-verdict").getByText(text).first().waitFor(longTimeout);
const readYaml = (page: Page): Promise<string> => page.locator("#pg-text").inputValue();
const buildLink = (text: string): string => `/playground/#graph=${deflateRawSync(text).toString("base64url")}`;

async function enter(input: Locator, text: string): Promise<void> {
  await input.fill(text);
  await input.press("Enter");
}

async function sketch(page: Page, line: string): Promise<void> {
  await enter(page.getByLabel("Sketch"), line);
  await page.locator("#pg-line:placeholder-shown").waitFor();
}

const openFile = (page: Page, name: string, content: string | Buffer): Promise<void> =>
  page.locator("#pg-file").setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(content) });

const visit = (path: string, action: (page: Page) => Promise<void>, options = {}): Promise<void> =>
  site.visit(path, options, async (page) => {
    await waitForVerdict(page, /./);
    await action(page);
  });

const buildSmallGraph = (rate: number): string => `name: Small
duration: 1 min
sources:
  users: { arrivals: poisson ${rate}/s, calls: { to: web, timeout: 1 s } }
services:
  web:
    instances: 2 # one per rack
    concurrency: 2
    steps: [{ work: exponential 100 ms }]
`;

describe.skipIf(whyNoChromium !== undefined)("the playground", { timeout: 240_000 }, () => {
  it("sketches, edits, and breaks a system by keyboard, with undo", async () => {
    await visit("/playground/", async (page) => {
      await sketch(page, "users > gateway > orders > cache > postgres, gateway > search");
      expect(await page.locator("#pg-diagram .sm-name").allTextContents()).toEqual([
        "users",
        "gateway",
        "orders",
        "search",
        "cache",
        "postgres",
      ]);
      await getBox(page, "orders").press("Enter");
      await page.getByLabel("Instances guess").waitFor();
      await page.keyboard.press("Tab");
      await page.keyboard.press("Tab");
      await page.keyboard.type("5");
      await page.keyboard.press("Enter");
      await getBox(page, "orders").getByText("×5").waitFor();
      expect(await readYaml(page)).toContain("instances: 5\n    concurrency: 16 # guessed");
      await page.keyboard.press("Escape");
      await page.locator('[data-select="orders"]:focus').waitFor();
      await page.keyboard.press("Control+z");
      await getBox(page, "orders").getByText("×2").waitFor();
      await getButton(page, "Redo").press("Enter");
      await getBox(page, "orders").getByText("×5").waitFor();
      await getButton(page, "orders stops responding").press("Enter");
      await waitForVerdict(page, /fail during the fault|stays down|to recover/);
      await getBox(page, "users").getByText("100% fail").waitFor();
      expect(await findProblemsInAllLayouts(page)).toEqual([]);
      await page.getByLabel("Time shown in the diagram").fill("5");
      await getBox(page, "users").getByText("0% fail", { exact: true }).waitFor();
    });
  });

  it("goes from the suggested sketch to a fix in three clicks, and shares the comparison", async () => {
    let [link, finding, verdict] = ["", "", ""];
    await visit("/playground/", async (page) => {
      await getButton(page, "Draw").click();
      await getBox(page, "postgres").waitFor();
      await getButton(page, "Find weak spots").click();
      await page
        .locator(".pg-spot")
        .first()
        .getByRole("button", { name: /^Apply/ })
        .first()
        .click(longTimeout);
      await waitForVerdict(page, /Before your change: It (stays down|takes)/);
      expect(await page.locator("#pg-diagram").textContent()).not.toContain("100% fail");
      await getButton(page, "Copy link").click();
      await waitForNotice(page, /Link copied|in the address bar/);
      link = page.url().slice(site.url.length);
      finding = await page.locator(".pg-applied").innerText();
      verdict = await page.locator("#pg-verdict").innerText();
    });
    expect(verdict).toMatch(/It recovers|Users barely notice/);
    await visit(link, async (page) => {
      await waitForVerdict(page, "Before your change");
      expect(await page.locator(".pg-applied").innerText()).toBe(finding);
      expect(await page.locator("#pg-verdict").innerText()).toBe(verdict);
      await getBox(page, "postgres").click();
      await getButton(page, "Show the postgres queue").click();
      await page.getByRole("img", { name: "The queue at postgres-1" }).waitFor(longTimeout);
      expect(await findProblemsInAllLayouts(page)).toEqual([]);
    });
  });

  it("keeps the verdict on screen for six services, and says why", async () => {
    const explain = async (page: Page): Promise<void> => {
      await sketch(page, "users > api > redis > mysql, api > rabbitmq > worker > mysql");
      await page.getByLabel("All faults").selectOption({ label: "redis stops responding" });
      await waitForVerdict(page, /to recover|stays down/);
      const { y, height } = (await page.locator(".pg-result").boundingBox())!;
      expect(y + height + (await page.evaluate<number>("scrollY"))).toBeLessThan(800);
      await getButton(page, "Why?").click();
      await page.locator("#pg-cause").getByText("blocked on calls to redis").waitFor(longTimeout);
      await page.locator("#pg-progress").getByText("Tried 1 fault and").waitFor(longTimeout);
      expect(await page.locator(".pg-fix h4").first().textContent()).toBe("Time out api → redis after 50 ms");
    };
    await visit("/playground/", explain, { viewport: { width: 1280, height: 800 } });
  });

  it("finds the same weak spots as Node, and applies a fix with a comparison", async () => {
    const [spot] = findWeakSpots(buildSmallGraph(30)).weakSpots;
    const fix = spot!.fixes[0]!;
    await visit(buildLink(buildSmallGraph(30)), async (page) => {
      await getButton(page, "Find weak spots").click();
      await page.locator("#pg-spots[data-running=false] .pg-spot").first().waitFor(longTimeout);
      await page.getByRole("heading", { name: spot!.title }).waitFor();
      await page.getByText(fix.effect).first().waitFor();
      expect(await findProblemsInAllLayouts(page)).toEqual([]);
      await getButton(page, `Apply: ${fix.title}`).first().click();
      await waitForVerdict(page, "Before your change");
      expect(await readYaml(page)).toBe(fix.text);
      await page.locator("#pg-spots[data-running=false] #pg-report h3").first().waitFor(longTimeout);
      await page.getByText(findWeakSpots(fix.text).summary).waitFor();
      await getButton(page, "Undo").click();
      await page.getByText("The system has changed since this search").waitFor();
      expect(await readYaml(page)).toBe(buildSmallGraph(30));
    });
  });

  it("shares a link and downloads the YAML, within its script budget and without sending anything", async () => {
    let link = "";
    await site.withPage({}, async (page) => {
      const requests: string[] = [];
      page.context().on("request", (request) => requests.push(`${request.method()} ${request.url().split("#")[0]}`));
      await page.goto(site.url + buildLink(buildSmallGraph(30)));
      await getButton(page, "Traffic triples").click();
      await getButton(page, "Copy link").click();
      await waitForNotice(page, /Link copied|in the address bar/);
      link = page.url().slice(site.url.length);
      const [download] = await Promise.all([page.waitForEvent("download"), getButton(page, "Download").click()]);
      expect(download.suggestedFilename()).toBe("small.yaml");
      expect(requests.filter((request) => !request.startsWith(`GET ${site.url}/`) || request.includes("?"))).toEqual(
        [],
      );
      expect(requests.join()).toContain("/workers/");
    });
    await visit(link, async (page) => {
      await page.getByRole("button", { name: "Traffic triples", pressed: true }).waitFor();
      expect(await readYaml(page)).toBe(buildSmallGraph(30));
    });
  });

  it("rejects bad edits, and keeps the diagram and the input", async () => {
    await visit(buildLink(buildSmallGraph(30)), async (page) => {
      await enter(page.getByLabel("Sketch"), "web > db > web");
      await waitForNotice(page, /^Not changed\..*web/);
      expect(await page.getByLabel("Sketch").inputValue()).toBe("web > db > web");
      await getBox(page, "web").click();
      await enter(page.getByLabel("Name"), "users");
      await page.getByText("Not changed. The name users is already taken.").waitFor();
      await enter(page.getByLabel("Instances"), "2.5");
      await page.getByText(/^Not changed\..*2\.5/).waitFor();
      expect(await page.getByLabel("Instances").inputValue()).toBe("2.5");
      expect(await readYaml(page)).toBe(buildSmallGraph(30));
      await enter(page.getByLabel("Name"), "web app");
      await page.getByRole("heading", { name: "web-app" }).waitFor();
      await page.locator("[data-rename]:focus").waitFor();
      await getButton(page, "Undo").click();
      await getBox(page, "web").waitFor();

      const broken = buildSmallGraph(30).replace("concurrency", "<b>concurency");
      await getButton(page, "YAML").click();
      await page.getByLabel("The system as YAML").fill(broken);
      await page.locator("#pg-problems").getByText("<b>concurency").first().waitFor();
      await waitForNotice(page, "The diagram shows the last valid version");
      expect(await getBox(page, "web").count()).toBe(1);
      expect(await findProblemsInAllLayouts(page)).toEqual([]);
      await getButton(page, "Copy link").click();
      await waitForNotice(page, /Link copied|in the address bar/);
      await page.reload();
      await waitForNotice(page, "The YAML has an error on line");
      expect(await readYaml(page)).toBe(broken);
    });
  });

  it("imports a Compose file, and rejects unknown and binary files", async () => {
    const compose =
      'services:\n  app: { ports: ["80:80"], depends_on: [db] }\n  db: { image: postgres }\n  grafana: { image: grafana/grafana }\n';
    await visit(buildLink(buildSmallGraph(30)), async (page) => {
      await openFile(page, "notes.txt", "hello");
      await waitForNotice(page, /^Not opened\..*notes\.txt/);
      await openFile(page, "photo.png", Buffer.from([0x89, 0x50, 0, 0xff]));
      await waitForNotice(page, "Not opened. photo.png:1: This file isn't UTF-8 text");
      await page.evaluate(`const files = new DataTransfer();
        files.items.add(new File([new Uint8Array(50_000_001)], "big.json"));
        document.dispatchEvent(new DragEvent("drop", { dataTransfer: files }))`);
      await waitForNotice(page, "Not opened. big.json is larger than 50 MB");
      expect(await readYaml(page)).toBe(buildSmallGraph(30));
      await openFile(page, "compose.yaml", Buffer.from(`\uFEFF${compose}`, "utf16le"));
      await waitForNotice(page, /^Left out:.*grafana/);
      await waitForVerdict(page, "No verdict yet.");
      await getBox(page, "db").click();
      await page.locator("#pg-details .pg-guess").first().waitFor();
      expect(Object.keys(readServiceGraph(await readYaml(page), "graph.yaml").services)).toContain("app");
    });
  });

  it("explains damaged links, and graphs that are too big or already overloaded", async () => {
    await visit(buildLink(buildSmallGraph(30)).slice(0, -12), async (page) => {
      await waitForNotice(page, /This link is corrupt.*example/);
      await getBox(page, "shoppers").waitFor();
      await page.goto(site.url + buildLink(buildSmallGraph(30_000)));
      await waitForVerdict(page, /Not run\..*fieldbook simulate/);
      await page.goto(site.url + buildLink(`${buildSmallGraph(30)}#${" ".repeat(200_000)}`));
      await waitForNotice(page, "larger than 200 kB");
      await page.goto(site.url + buildLink(buildSmallGraph(60)));
      await waitForVerdict(page, "It fails even with no faults.");
      await getButton(page, "Find weak spots").click();
      await page.getByText(findWeakSpots(buildSmallGraph(60)).summary).waitFor(longTimeout);
    });
  });

  it("fits twelve services on a phone", async () => {
    const line = `users > gateway > orders > payments > bank, gateway > search > index, gateway > accounts > accounts-db,
      gateway > catalog > inventory > stock-db, orders > inventory, orders > orders-db`;
    await visit(
      "/playground/",
      async (page) => {
        await sketch(page, line);
        expect(await page.locator("#pg-diagram .sm-node").count()).toBe(13);
        const overflow = await page
          .locator("#pg-diagram .service-map")
          .evaluate((map) => map.scrollWidth - map.clientWidth);
        expect(overflow).toBe(0);
      },
      { viewport: narrow },
    );
  });

  it("opens a claim's graph with its fault", async () => {
    await site.visit("/c/one-broken-server-fails-two-thirds/evidence/", {}, async (page) => {
      await page.getByRole("link", { name: "Open in playground" }).click(longTimeout);
      await waitForVerdict(page, /./);
      await page.getByRole("button", { name: /Your incident 1/, pressed: true }).waitFor();
    });
  });
});
