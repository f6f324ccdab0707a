import { launchChromium } from "@fieldbook/publish/chromium";
import type { Cost } from "./run-cli.ts";

/** Measures the page's main thread, from opening a pass link until its passes are added and synced. */
export async function measurePassLink(link: string, cookieHeader: string): Promise<Cost> {
  const browser = await launchChromium();
  try {
    const context = await browser.newContext();
    const cookies = cookieHeader.split("; ").map((cookie) => cookie.split(/=(.*)/));
    await context.addCookies(
      cookies.map(([name, value]) => ({ name: name!, value: value!, url: new URL(link).origin })),
    );
    const page = await context.newPage();
    page.setDefaultTimeout(120_000);
    const tab = await context.newCDPSession(page);
    await tab.send("Performance.enable", { timeDomain: "threadTicks" });
    await page.goto(link);
    await Promise.all([
      page.waitForResponse((response) => response.ok() && /fieldbook-pass:/.test(response.request().postData() ?? "")),
      page.locator("button", { hasText: "Add my passes" }).click(),
    ]);
    const { metrics } = await tab.send("Performance.getMetrics");
    return { seconds: metrics.find(({ name }) => name === "TaskDuration")!.value };
  } finally {
    await browser.close();
  }
}
