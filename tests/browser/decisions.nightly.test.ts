import { expect, it } from "vitest";
import { findProblemsInAllLayouts } from "./axe.ts";
import { whyNoChromium } from "./chromium.ts";
import { useSite } from "./site-visits.ts";

const site = useSite();

it.skipIf(whyNoChromium !== undefined)("a decision is priced, recorded, rolled up, and shared", async () => {
  const name = 'Ann <img src="x">';
  let link = "";
  await site.visit("/summary/", { permissions: ["clipboard-read", "clipboard-write"] }, async (page) => {
    await page.getByLabel("An hour down costs at least").fill("100,000");
    await page.locator('[data-opens="what-saved-means"]').click();
    await page.getByRole("radio", { name: "No", exact: true }).check();
    await page.locator(".decision-options").waitFor({ state: "hidden" });
    await page.getByRole("radio", { name: "Yes", exact: true }).check();
    await page.getByLabel("Monthly cost of a database server").fill("3000");
    await page.getByText("Enter “Cost of one engineer for a week” and 5 more").waitFor();
    await page.locator(".decision-conclusion", { hasText: /\$36,000 a year.*22 minutes/ }).waitFor();
    await page.getByRole("radio", { name: "Always on two of three" }).check();
    await page.getByLabel("Decided by").fill(name);
    await page.getByRole("button", { name: "Copy as memo" }).click();
    await page.getByText("The memo and its link contain your numbers.").waitFor();
    const memo = await page.evaluate<string>("navigator.clipboard.readText()");
    expect(memo).toMatch(/^---\nstatus: accepted\n.*\nrevisit: \d{4}-.*Decided: Always on two of three/s);
    link = /change the numbers\]\((.+?)\)/.exec(memo)![1]!;
    expect(await findProblemsInAllLayouts(page, "#the-decision")).toEqual([]);
    await page.getByRole("link", { name: "All decisions" }).click();
    await page.locator(".decision-list > li", { hasText: name }).getByText("$36,000").waitFor();
  });
  // A colleague sees the numbers, but their browser only stores them on request.
  await site.visit(link.slice(site.url.length), {}, async (page) => {
    await page.getByText("came from a link").waitFor();
    expect(await page.getByLabel("Decided by").inputValue()).toBe(name);
    expect(await page.evaluate('localStorage.getItem("fieldbook-decisions")')).toBeNull();
    await page.getByRole("button", { name: "Keep them" }).click();
    await page.reload();
    await page.locator(".decision-conclusion", { hasText: "$36,000" }).waitFor();
    await page.getByLabel("Monthly cost of a database server").fill("30000");
    await page.locator(".decision-state", { hasText: `numbers that ${name} signed` }).waitFor();
    expect(await page.getByLabel("Decided by").inputValue()).toBe("");
    await page.locator('[data-option="two-of-three"][data-row="common"] a').first().click();
    await page.waitForURL(/semi-synchronous-loses-the-last-minute\/evidence\/.*side=control&shared=off/);
  });
});

it.skipIf(whyNoChromium !== undefined)("the standby is priced with the numbers from a colleague's link", async () => {
  await site.visit("/robust/regions-and-recovery/#numbers:hourLow=777", {}, async (page) => {
    await page.getByRole("radio", { name: "No", exact: true }).check();
    await page.getByRole("link", { name: "Price it" }).click();
    await page.waitForURL(/standby-or-restore/);
    await expect.poll(() => page.locator('[data-key="hourLow"]').inputValue()).toBe("777");
    expect(await page.evaluate('localStorage.getItem("fieldbook-decisions")')).toBeNull();
  });
});

it.skipIf(whyNoChromium !== undefined)("a company with no standby prices one, and prints one page", async () => {
  const permissions = ["clipboard-read", "clipboard-write"];
  await site.visit("/robust/regions-and-recovery/#the-decision", { permissions }, async (page) => {
    await page.getByRole("radio", { name: "No", exact: true }).check();
    await page.getByRole("link", { name: "Price it" }).click();
    await page.getByText("to see which option your numbers favor").waitFor();
    await page.getByLabel("Monthly cost of the standbys").fill("300");
    await page.getByRole("radio", { name: "Add a standby" }).check();
    await page.getByRole("button", { name: "Copy as memo" }).click();
    await page.getByText("The memo and its link contain your numbers.").waitFor();
    expect(await page.evaluate<string>("navigator.clipboard.readText()")).toMatch(/Proposed: Add a standby.*\$3,600/s);
    await page.getByRole("link", { name: "All decisions" }).click();
    await page.locator(".decision-list > li", { hasText: /Add a standby.*\$3,600/ }).waitFor();
    expect(await page.getByText("Undecided").count()).toBe(5);

    // The printout is longest when every decision has a choice.
    await page.evaluate(`{
      const decisions = JSON.parse(document.querySelector("fieldbook-decisions").dataset.decisions);
      const choices = decisions.map(({ id, options }) => [id + ".chosen-option", options.at(-1).id]);
      localStorage.setItem("fieldbook-decisions", JSON.stringify(Object.fromEntries(choices)));
    }`);
    await page.reload();
    await page.locator(".meeting").getByText("Proposed: Separate cells").waitFor();
    await page.emulateMedia({ media: "print" });
    expect(await page.locator(":is(.meeting, .decision-list) li:visible").count()).toBe(9 + 7);
    expect(await page.locator("b:visible", { hasText: "Without the fix:" }).count()).toBe(9);
    for (const format of ["A4", "Letter"]) {
      const pdf = await page.pdf({ format });
      expect(pdf.toString("latin1").match(/\/Type \/Page\b/g), format).toHaveLength(1);
    }
  });
});
