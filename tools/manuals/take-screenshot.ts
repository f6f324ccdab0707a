// npm run screenshot: takes the README's screenshots, from the edition that the README creates.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { launchChromium } from "@fieldbook/publish/chromium";
import { serveDir } from "../../tests/browser/serve-site.ts";
import { repoPath } from "../shared/paths.mjs";

const dir = mkdtempSync(join(tmpdir(), "fieldbook-screenshot-"));
process.on("exit", () => rmSync(dir, { recursive: true }));
const runFieldbook = (...args: string[]) =>
  execFileSync(process.execPath, [repoPath("packages/cli/src/main.ts"), ...args], { cwd: dir });

runFieldbook("edition", "new", "ours", "--title", "Our Handbook", "--owner", "Platform group");
runFieldbook("edition", "build", "ours", "--output", "site");
const site = await serveDir(join(dir, "site"));
const browser = await launchChromium();
try {
  // With reduced motion, a figure shows the end of its run.
  const page = await browser.newPage({
    viewport: { width: 1180, height: 640 },
    reducedMotion: "reduce",
    bypassCSP: true,
  });
  await page.goto(`${site.url}/c/dip-with-naive-retries/`);
  await page.getByRole("button", { name: "Replay" }).waitFor();
  await page.locator(".scene-card").screenshot({ path: repoPath(".github/images/retry-storm.png") });
  await page.goto(`${site.url}/practice/watch-a-rehearsal/`, { waitUntil: "networkidle" });
  // The next two are taller, and the site's header would cover the top of one that didn't fit.
  await page.setViewportSize({ width: 1180, height: 960 });
  await page.addStyleTag({ content: ".game-surprise { padding: 1rem 2rem; margin-inline: -2rem }" });
  await page.locator(".game-surprise").screenshot({ path: repoPath(".github/images/game.png") });
  await page.goto(`${site.url}/pages/postmortems/playable/`, { waitUntil: "networkidle" });
  await page.screenshot({ path: repoPath(".github/images/edition.png") });
} finally {
  await browser.close();
  await site.close();
}
