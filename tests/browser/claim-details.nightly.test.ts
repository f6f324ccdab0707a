import { claims } from "@fieldbook/book";
import type { Locator, Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { findProblemsInAllLayouts } from "./axe.ts";
import { whyNoChromium } from "./chromium.ts";
import { openEvidence, readResults, waitForResult } from "./open-claim.ts";
import { useSite } from "./site-visits.ts";
import type { VisitOptions } from "./site-visits.ts";

const site = useSite();

const reads = { path: "/physics/consistency-models/", id: "overlapping-quorums-are-not-linearizable" };
const evidence = { ...reads, path: `/c/${reads.id}/evidence/` };

/** For the claim about reads: one run that violates its property and one that doesn't. */
const { experiment, parameters } = claims.find(({ id }) => id === reads.id)!;
const findSeed = (verdict: "holds" | "violated"): string => {
  for (let seed = 1; ; seed += 1) {
    if (experiment.run(parameters, seed).verdicts["linearizable"]?.verdict === verdict) return String(seed);
  }
};
const violatedSeed = findSeed("violated");
const passingSeed = findSeed("holds");
const violationMessage = experiment.run(parameters, Number(violatedSeed)).verdicts["linearizable"]!.message;

describe.skipIf(whyNoChromium !== undefined)(`the evidence page ${whyNoChromium ?? ""}`.trim(), () => {
  /** Opens a page at a claim for the duration of the action. */
  const visit = (
    target: { path: string; id: string },
    action: (claim: Locator, page: Page) => Promise<void>,
    { query = "", ...options }: VisitOptions & { query?: string } = {},
  ): Promise<void> =>
    site.visit(`${target.path}${query}`, options, async (page) => {
      const claim = page.locator(`#claim-${target.id}`);
      await action(claim, page);
    });

  const getButton = (claim: Locator, name: string | RegExp): Locator =>
    claim.getByRole("button", { name, exact: typeof name === "string" });
  const getAlert = (claim: Locator): Locator => claim.locator(".claim-alert");
  const readTraceHash = async (claim: Locator): Promise<string> =>
    /Trace ([0-9a-f]{16})/.exec((await claim.locator(".claim-hash").textContent()) ?? "")?.[1] ?? "";

  const submit = (claim: Locator): Promise<void> => claim.page().keyboard.press("Enter");

  async function setSeed(claim: Locator, seed: string): Promise<void> {
    await claim.getByLabel("Seed", { exact: true }).fill(seed);
  }

  it("compares a run with the other side using the reader's parameters and labels it correctly", async () => {
    await site.visit("/c/dip-with-naive-retries/evidence/", {}, async (page) => {
      const claim = page.locator("fieldbook-claim");
      await waitForResult(claim);
      const { names } = JSON.parse((await claim.getAttribute("data-claim"))!) as {
        names: { claim: string; control: string };
      };
      await claim.getByLabel("offered load", { exact: true }).fill("40");
      await page.keyboard.press("Enter");
      const caption = claim.locator(".claim-series .figure-description");
      const readOfferedRates = async (): Promise<readonly boolean[]> =>
        [...(await caption.textContent())!.matchAll(/of (\d+)\.\d requests\/s offered/g)].map(
          ([, rate]) => Number(rate) < 50,
        );
      await expect.poll(readOfferedRates).toEqual([true, true]);
      await caption.filter({ hasText: `${names.control}: goodput` }).waitFor();
      await claim.locator(".claim-switch label").last().click();
      await caption.filter({ hasText: `${names.claim}: goodput` }).waitFor();
    });
  });

  it("runs the next seed", async () => {
    await visit(evidence, async (claim) => {
      await waitForResult(claim);
      const seed = claim.getByLabel("Seed", { exact: true });
      const [next, trace] = [Number(await seed.inputValue()) + 1, await readTraceHash(claim)];
      await getButton(claim, "Next seed").click();
      expect(await seed.inputValue()).toBe(String(next));
      await expect.poll(() => claim.locator(".claim-note").textContent()).toContain(`Seed ${next}.`);
      expect(await readTraceHash(claim)).not.toBe(trace);
    });
  });

  it("names the tested rule, and opens with a run that breaks it", async () => {
    await visit(reads, async (claim) => {
      await openEvidence(claim);
      const text = await claim.innerText();
      expect(text).toContain("Confirmed in simulation · 2,000 and 5,000 runs");
      expect(text).toMatch(/tests this rule: .* violated in \d+ of 2,000 runs \(\d\.\d% to \d\.\d%\)/);
      expect(text).toContain(`Seed ${violatedSeed}. Failed check: ${violationMessage}`);
      expect(text).toContain("100.0% in this run, 100.0% on average");
    });
  });

  it("shows a run's full recording, which can be stepped through by keyboard", async () => {
    await visit(evidence, async (claim, page) => {
      await waitForResult(claim);
      await setSeed(claim, violatedSeed);
      await submit(claim);
      const figure = claim
        .locator(".claim-series")
        .getByRole("img", { name: /Space-time diagram of the contradiction/ });
      await figure.waitFor();
      expect(await figure.locator(".st-operation.contradicts").count()).toBeGreaterThan(1);
      expect(await claim.locator(".figure-contradiction").textContent()).toContain("but that value was stale");

      const slider = claim.getByRole("slider", { name: "Simulation time" });
      const readTimeLabel = async (): Promise<string> => (await slider.getAttribute("aria-valuetext")) ?? "";
      const before = await readTimeLabel();
      await getButton(claim, "Next event").focus();
      await page.keyboard.press("Enter");
      expect(await readTimeLabel()).not.toBe(before);
      await getButton(claim, "Show the whole run").click();
      await claim.getByRole("img", { name: /Space-time diagram of the run/ }).waitFor();
    });
  });

  it("shows a validation error at the control, and only runs once the value is fixed", async () => {
    await visit(evidence, async (claim) => {
      await waitForResult(claim);
      const nodes = claim.getByLabel("nodes", { exact: true });
      await nodes.fill("9");
      await submit(claim);
      const error = claim.getByText('Parameter "nodes" takes an integer from 1 to 7; got 9.');
      await error.waitFor();
      expect(await nodes.getAttribute("aria-invalid")).toBe("true");
      expect(await nodes.getAttribute("aria-describedby")).toContain(await error.getAttribute("id"));
      expect(await claim.page().evaluate("document.activeElement.id")).toBe(await nodes.getAttribute("id"));
      expect(await getAlert(claim).textContent()).toContain("Nothing was run");
      await setSeed(claim, "-1");
      await nodes.fill("5");
      await submit(claim);
      await claim.getByText("A seed must be an integer from 0 to 4294967295").waitFor();
      await setSeed(claim, "1");
      await submit(claim);
      await claim.locator(".claim-note", { hasText: "Seed 1." }).waitFor();
      expect(await getAlert(claim).textContent()).toBe("");
    });
  });

  it("counts its runs as they finish, and drops the rest on Reset", async () => {
    await visit(evidence, async (claim) => {
      await waitForResult(claim);
      const original = await readResults(claim);
      await claim.getByLabel("nodes", { exact: true }).fill("7");
      await submit(claim);
      await claim.locator(".figure-status", { hasText: /\d runs…$/ }).waitFor();
      await getButton(claim, "Reset").click();
      // The worker alternates between requests, so one that was still running would have drawn by then.
      await claim.locator(".claim-series svg").first().waitFor();
      expect(await readResults(claim)).toBe(original);
    });
  });

  it("explains why individually valid values are incompatible", async () => {
    await visit(evidence, async (claim) => {
      await waitForResult(claim);
      await claim.getByLabel("read quorum", { exact: true }).fill("5");
      await submit(claim);
      await getAlert(claim).filter({ hasText: "5" }).waitFor();
      await claim.locator(".claim-figure").waitFor({ state: "hidden" });
    });
  });

  it("switches the parameters that differ between sides, and keeps the reader's other settings", async () => {
    await visit(evidence, async (claim) => {
      await waitForResult(claim);
      const repair = claim.getByLabel("read repair", { exact: true });
      const nodes = claim.getByLabel("nodes", { exact: true });
      expect(await repair.isChecked()).toBe(false);
      await nodes.fill("5");
      await submit(claim);
      await claim.locator(".claim-switch label").nth(1).click();
      await expect.poll(() => repair.isChecked()).toBe(true);
      expect(await nodes.inputValue()).toBe("5");
      await claim.locator(".claim-switch label").first().click();
      await expect.poll(() => repair.isChecked()).toBe(false);
    });
  });

  it("offers a violating run if the current one passes", async () => {
    await visit(evidence, async (claim) => {
      await waitForResult(claim);
      await setSeed(claim, passingSeed);
      await submit(claim);
      await claim.locator(".claim-note", { hasText: `Seed ${passingSeed}. All checks passed.` }).waitFor();
      await getButton(claim, "Show a run that fails").click();
      await claim.locator(".claim-note", { hasNotText: "All checks passed." }).waitFor();
      expect(
        await claim.getByLabel("Seed", { exact: true }).evaluate((seed) => seed === seed.ownerDocument.activeElement),
      ).toBe(true);
    });
  });

  it("creates a link that reproduces the same values, verdict, and trace", async () => {
    let link = "";
    let trace = "";
    await visit(evidence, async (claim) => {
      await waitForResult(claim);
      await claim.getByLabel("write quorum", { exact: true }).fill("3");
      await setSeed(claim, "17");
      await submit(claim);
      await claim.locator(".claim-note", { hasText: "Seed 17." }).waitFor();
      trace = await readTraceHash(claim);
      link = (await claim.getByRole("link", { name: "Copy link" }).getAttribute("href"))!;
    });
    // Released links have the same query, on the chapter's page.
    const { search, hash, searchParams } = new URL(link);
    expect(hash).toBe(`#claim-${reads.id}`);
    expect(searchParams.get("seed")).toBe("17");
    await visit(
      reads,
      async (claim) => {
        await waitForResult(claim);
        expect(await claim.getByLabel("write quorum", { exact: true }).inputValue()).toBe("3");
        expect(await claim.locator(".claim-note").textContent()).toContain("Seed 17.");
        expect(await readTraceHash(claim)).toBe(trace);
        expect(await getAlert(claim).textContent()).toBe("");
      },
      { query: search + hash },
    );
    const values = Object.fromEntries([...searchParams].filter(([name]) => Object.hasOwn(experiment.parameters, name)));
    expect(experiment.run(values, 17).traceHash).toBe(trace);
    // The same link from a version with a different trace, and from one that didn't record its trace.
    for (const [oldQuery, hasText] of [
      [search.replace(trace, "0123456789abcdef"), /^The simulation has changed/],
      [search.replace(`&trace=${trace}`, ""), /^If these numbers differ/],
    ] as const) {
      await visit(reads, (claim) => getAlert(claim).filter({ hasText }).waitFor(), {
        query: oldQuery + hash,
      });
    }
  });

  it("reports every problem with a link, including those found at run time", async () => {
    await visit(
      reads,
      async (claim) => {
        const alert = getAlert(claim);
        await alert.filter({ hasText: "A read quorum of 7 needs at least that many nodes; got 3." }).waitFor();
        expect(await alert.textContent()).toContain("takes an integer from 1 to 7; got 99");
        await claim.getByLabel("read quorum", { exact: true }).fill("2");
        await submit(claim);
        await waitForResult(claim);
        expect(await alert.textContent()).toBe("");
      },
      { query: `?claim=${reads.id}&nodes=99&read=7` },
    );
  });

  it("reports a linked claim that isn't on the page", async () => {
    await visit(
      reads,
      async (_claim, page) => {
        const alert = page.getByRole("alert").filter({ hasText: "no-such-claim" });
        expect(await alert.textContent()).toContain("isn't on this page");
      },
      { query: "?claim=no-such-claim" },
    );
  });

  it("offers to post a run that contradicts the claim, but not from a frame", async () => {
    const run = { claim: reads.id, side: "control", values: {}, seed: 1, contradicts: true };
    await visit(evidence, async (claim, page) => {
      await waitForResult(claim);
      await getButton(claim, "Discuss").waitFor();
      await page.evaluate((detail) => document.dispatchEvent(new CustomEvent("fieldbook-run", { detail })), run);
      await getButton(claim, "Post this counterexample").click();
      await claim.locator(".threads-panel textarea").waitFor();

      // Serve it without the headers that forbid framing, as a static host would.
      const body = await (await fetch(site.url + evidence.path)).text();
      await page.route(`**${evidence.path}`, (route) => route.fulfill({ contentType: "text/html", body }));
      await page.route("**/host", (route) =>
        route.fulfill({
          contentType: "text/html",
          body: `<link rel="icon" href="data:,"><iframe src="${evidence.path}"></iframe>`,
        }),
      );
      const requested: string[] = [];
      page.on("request", (request) => requested.push(request.url()));
      await page.goto(`${site.url}/host`);
      await waitForResult(page.frameLocator("iframe").locator("fieldbook-claim"));
      expect(requested.filter((url) => url.includes("/api/"))).toEqual([]);
    });
  });

  it("has no WCAG 2.2 AA violations", async () => {
    await visit(evidence, async (claim, page) => {
      await claim.locator(".claim-series svg").first().waitFor();
      expect(await findProblemsInAllLayouts(page, "main")).toEqual([]);
    });
  });
});
