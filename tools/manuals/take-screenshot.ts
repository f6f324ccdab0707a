// npm run screenshot: takes the README's screenshot from the running handbook.
import { fileURLToPath } from "node:url";
import { launchChromium } from "@fieldbook/export/chromium";
import { serveSite } from "../../tests/browser/serve-site.ts";

const target = fileURLToPath(new URL("../../docs/puzzle.png", import.meta.url));

const site = await serveSite();
const browser = await launchChromium();
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 640 }, reducedMotion: "reduce" });
  await page.goto(`${site.url}/c/puzzle-two-kettles/`);
  const card = page.locator(".stage-card");
  await card.locator(".card-live .net-deliver").focus();
  // Deliver the order, drop the reply, and wait for the retry, which leaves the last move to the reader.
  for (const key of ["Enter", "x", "w"]) await page.keyboard.press(key);
  await card.screenshot({ path: target });
} finally {
  await browser.close();
  await site.close();
}
