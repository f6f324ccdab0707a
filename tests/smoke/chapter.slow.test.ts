// A preview renders on request, so this doesn't need the whole site.
import { launchChromium, whyNoChromium } from "@fieldbook/publish/chromium";
import { expect, it, onTestFinished } from "vitest";
import { startPreview } from "../browser/start-preview.ts";

it.skipIf(whyNoChromium !== undefined)(
  `renders a chapter that works in a browser ${whyNoChromium ?? ""}`.trim(),
  { timeout: 240_000 },
  async () => {
    const browser = await launchChromium();
    onTestFinished(() => browser.close());
    const [url, page] = await Promise.all([startPreview(), browser.newPage({ reducedMotion: "reduce" })]);
    page.setDefaultTimeout(120_000);
    // A CSP violation and a resource that doesn't load are both logged as errors.
    const errors: string[] = [];
    page.on("console", (message) => {
      if (message.type() === "error" || message.type() === "warning") errors.push(message.text());
    });
    page.on("pageerror", (error) => errors.push(String(error)));

    const response = (await page.goto(`${url}/physics/partial-failure/`))!;
    expect(response.status(), await response.text()).toBe(200);
    expect(await page.getByRole("heading", { level: 1 }).count()).toBe(1);

    // Solving the puzzle takes the page's scripts and a simulation.
    await page.locator("#card-two-kettles").scrollIntoViewIfNeeded();
    const puzzle = page.locator("#card-two-kettles .card-live");
    await puzzle.locator(".net-deliver").focus();
    for (const key of ["Enter", "x", "w", "ArrowUp", "Enter"]) await page.keyboard.press(key);
    await puzzle.getByText("Solved.").waitFor();
    expect(errors).toEqual([]);
  },
);
