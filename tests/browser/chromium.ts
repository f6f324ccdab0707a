import type { Browser } from "playwright-core";
import { inject } from "vitest";

export { whyNoChromium } from "@fieldbook/publish/chromium";

/** Connects to the browser shared by all test files. Disconnecting only closes the pages this connection opened. */
export async function connectToChromium(): Promise<Browser> {
  const { chromium } = await import("playwright-core");
  return chromium.connect(inject("chromium"));
}
