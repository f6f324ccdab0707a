import { cpSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { repoPath } from "../../tools/shared/paths.mjs";
import { connectToChromium, whyNoChromium } from "./chromium.ts";
import { companyFiles } from "./company-edition.ts";
import { startPreview } from "./start-preview.ts";

it.skipIf(whyNoChromium !== undefined)("previews, discusses, and prints edits", { timeout: 480_000 }, async () => {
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

  const discuss = async (text: string): Promise<void> => {
    await page.locator(".threads-footer").waitFor();
    const paragraph = page.locator("main p", { hasText: text });
    await paragraph.selectText();
    await page.locator(".threads-select").click();
    await page.locator(".threads-panel textarea").fill("Is it?");
    await page.getByRole("button", { name: "Start thread" }).click();
    await paragraph.locator(".threads-mark").waitFor();
    await paragraph.selectText();
    expect(await page.evaluate("getSelection().toString().trim()")).toBe(text);
  };
  await discuss("The error is fixed.");
  const addPage = async (slug: string, markdown: string): Promise<void> => {
    // An open page reloads after every save, which would interrupt the next navigation.
    await page.goto("about:blank");
    writeFileSync(join(edition, "pages", `${slug}.md`), markdown);
    await expect.poll(async () => (await fetch(`${url}/pages/${slug}/`)).status, { timeout: 120_000 }).toBe(200);
  };
  const command = `newman run ${"a-long-path/".repeat(12)}collection.json`;
  const table = `| Flag |\n| - |\n| \`${"a_flag".repeat(40)}\` |`;
  await addPage("new", `# New\n\nIt is new.\n\n1. Run:\n\n       ${command}\n\n${table}\n`);
  await page.goto(`${url}/pages/new/`);
  await discuss("It is new.");

  const countClipped = () =>
    page
      .locator("main :is(pre, .table-frame)")
      .evaluateAll((all) => all.filter(({ scrollWidth, clientWidth }) => scrollWidth > clientWidth).length);
  expect(await countClipped()).toBe(2);
  await page.emulateMedia({ media: "print" });
  expect(await countClipped()).toBe(0);

  await addPage("fix", companyFiles["pages/postmortems/checkout.md"]!);
  await page.goto(`${url}/summary/`);
  expect(await page.locator(".decision-list > li:visible").first().innerText()).toMatch(
    /Which fix do we fund first\?.*VP of Engineering.*Shorten the queue.*Undecided/s,
  );
});
