import type { Browser, Page } from "playwright-core";

/** Creates an account from an invitation, and returns a page that's signed in to it. */
export async function joinAs(browser: Browser, name: string, invitation: string): Promise<Page> {
  const baseURL = new URL(invitation).origin;
  const page = await browser.newPage({ baseURL, permissions: ["clipboard-read", "clipboard-write"] });
  await page.goto(invitation);
  await page.getByLabel("Name").fill(name);
  await page.getByLabel("Email").fill(`${name.toLowerCase()}@example.org`);
  await page.getByLabel(/Password/).fill("correct horse battery");
  await page.getByRole("button", { name: "Join", exact: true }).click();
  await page.waitForURL("/");
  return page;
}

/** Returns the invitation's link. */
export async function inviteContributor(owner: Page): Promise<string> {
  await owner.goto("/people/");
  await owner.getByRole("combobox", { name: "Role" }).first().selectOption("contributor");
  await owner.getByRole("button", { name: "Create invitation", exact: true }).click();
  return owner.locator("[role=status] code").innerText();
}
