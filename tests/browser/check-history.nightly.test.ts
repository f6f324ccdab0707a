import { describe, expect, it } from "vitest";
import { whyNoChromium } from "./chromium.ts";
import { useSite } from "./site-visits.ts";

const site = useSite();

describe.skipIf(whyNoChromium !== undefined)("the history checker page", () => {
  it("explains the conflicting operations and checks an uploaded file", async () => {
    await site.visit("/check/", {}, async (page) => {
      await page.getByRole("button", { name: "Example: write skew" }).click();
      await page.getByRole("heading", { name: "Not strict serializable" }).waitFor();
      await page.getByText("the second transaction would have seen the first one's write").waitFor();
      expect(await page.locator(".history-core .history-link").count()).toBe(2);
      await page.getByLabel("Check for").selectOption("snapshot-isolation");
      await page.getByRole("heading", { name: "✓ Snapshot isolation" }).waitFor();
      await page.getByLabel("Check for").selectOption("");
      const event = (type: string, value: string): string => `{:process 0, :type :${type}, :f :read, :value ${value}}`;
      await page.getByLabel("Or open a file").setInputFiles({
        name: "history.edn",
        mimeType: "text/plain",
        buffer: Buffer.from(`${event("invoke", "nil")}\n${event("ok", "7")}`),
      });
      await page.getByRole("heading", { name: "Not linearizable" }).waitFor();
      await page.getByRole("link", { name: "Consistency models", exact: true }).last().waitFor();
    });
  });

  it("asks whether a field is the key, and keeps the answer in a link", async () => {
    const history = "process,type,f,value,node\n0,invoke,write,1,a\n0,ok,write,1,a\n1,invoke,read,,b\n1,ok,read,1,b";
    let link = "";
    await site.visit("/check/", {}, async (page) => {
      await page.getByLabel("Paste a history").fill(history);
      await page.getByRole("button", { name: "Check", exact: true }).click();
      await page.getByText("set “Keys” to “Single key”").waitFor();
      await page.getByLabel("Keys", { exact: true }).selectOption("single");
      await page.getByRole("heading", { name: "✓ Linearizable" }).waitFor();
      await page.getByRole("button", { name: "Copy link" }).click();
      await page.getByText("It contains the whole history.").waitFor();
      link = page.url().slice(site.url.length);
    });
    await site.visit(link, {}, async (page) => {
      await page.getByRole("heading", { name: "✓ Linearizable" }).waitFor();
      await page
        .getByLabel("Or open a file")
        .setInputFiles({ name: "other.csv", mimeType: "text/csv", buffer: Buffer.from(history) });
      await page.getByRole("heading", { name: "No verdict" }).waitFor();
      await page.getByLabel("Keys", { exact: true }).selectOption("single");
      await page.getByRole("heading", { name: "✓ Linearizable" }).waitFor();
      await page.getByLabel("Paste a history").fill(history.replace("node", "table"));
      await page.getByRole("button", { name: "Check", exact: true }).click();
      await page.getByRole("heading", { name: "No verdict" }).waitFor();
    });
  });

  it("checks a pasted history, labels its bars, and shares it as a link", async () => {
    const rows = ["process,type,f,value", "0,invoke,write,1", "0,ok,write,1", "1,invoke,write,2", "1,ok,write,2"];
    const history = [...rows, "2,invoke,read,", "2,ok,read,1"].join("\n");
    let link = "";
    await site.visit("/check/", {}, async (page) => {
      await page.getByLabel("Paste a history").fill(history);
      await page.getByRole("button", { name: "Check", exact: true }).click();
      await page.getByRole("heading", { name: "Not linearizable" }).waitFor();
      expect(await page.locator(".history-label").allTextContents()).toEqual(["write 1", "write 2", "read → 1"]);
      await page.getByRole("button", { name: "Copy link" }).click();
      await page.getByText("It contains the whole history.").waitFor();
      link = page.url().slice(site.url.length);
      await page.getByLabel("Paste a history").fill(`${history}${"0".repeat(20_000)}`);
      expect(await page.locator(".history-verdict").count()).toBe(0);
      await page.getByRole("button", { name: "Copy link" }).click();
      await page.getByText("too large for a link").waitFor();
    });
    await site.visit(link, {}, async (page) => {
      await page.getByRole("heading", { name: "Not linearizable" }).waitFor();
      expect(await page.getByLabel("Paste a history").inputValue()).toBe(history);
      await page.goto(site.url + link.slice(0, -10));
      await page.getByText("This link is incomplete or damaged.").waitFor();
    });
  });
});
