import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { repoPath } from "../../tools/shared/paths.mjs";
import { connectToChromium, whyNoChromium } from "./chromium.ts";

/** Runs `npm run dev` on an edition until the test ends, and returns its URL. */
async function startPreview(edition: string): Promise<string> {
  const probe = createServer().listen(0, "127.0.0.1");
  await once(probe, "listening");
  const { port } = probe.address() as AddressInfo;
  await once(probe.close(), "close");
  const env = { PATH: process.env["PATH"], PORT: String(port), FIELDBOOK_EDITION: edition };
  const server = spawn(process.execPath, [repoPath("tools", "dev.mjs")], { env });
  const exited = once(server, "exit");
  onTestFinished(async () => {
    server.kill();
    await exited;
  });
  let output = "";
  for (const stream of [server.stdout, server.stderr]) stream.on("data", (data) => (output += String(data)));
  await expect.poll(() => output, { timeout: 180_000 }).toContain("Fieldbook is open");
  return `http://127.0.0.1:${port}`;
}

it.skipIf(whyNoChromium !== undefined)("previews an edit, an error, and its fix", { timeout: 480_000 }, async () => {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-preview-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const edition = join(dir, "ours");
  cpSync(repoPath("editions", "beacon-wireless"), edition, { recursive: true });
  const name = globSync("*/*.md", { cwd: join(edition, "pages") }).toSorted()[0]!;
  const file = join(edition, "pages", name);
  const lines = readFileSync(file, "utf8").split("\n");
  const heading = lines.findIndex((line) => line.startsWith("## "));
  const insert = (text: string) => writeFileSync(file, lines.toSpliced(heading + 1, 0, "", text).join("\n"));

  const url = await startPreview(edition);
  const browser = await connectToChromium();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  page.setDefaultTimeout(120_000);
  await page.goto(`${url}/${name.replace(/\.md$/, "/")}`);
  const saveAndWait = async (text: string): Promise<void> => {
    insert(text);
    await page.getByText(text).waitFor({ state: "attached" });
  };
  await saveAndWait("This sentence was just added.");
  const config = join(edition, "edition.yaml");
  const valid = readFileSync(config, "utf8");
  writeFileSync(config, `titel: Ours\n${valid}`);
  expect(await page.locator("main [role=alert]", { hasText: "titel" }).textContent()).toContain("edition.yaml:1");
  writeFileSync(config, valid);
  await saveAndWait("The error is fixed.");
});
