import { claims } from "@fieldbook/book";
import { checkHistory, findResult, formatReport, countOperations } from "@fieldbook/databases/report";
import type { Report, Result } from "@fieldbook/databases/report";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { readDatabaseReports } from "../../build/data/database-reports.ts";
import { renderStandalonePage } from "../../build/databases.ts";
import { buildDatabasePages } from "../../build/pages/database-pages.ts";
import { decodeHistoryFragment } from "../history/history-link.ts";
import { products } from "../map/products.ts";
import type { Product } from "../map/products.ts";
import { counterparts, renderCounterparts } from "./counterparts.ts";

const reports = readDatabaseReports();
const getReport = (id: string): Report => reports.find(({ product }) => product === id)!;
const postgres = getReport("postgres");

describe("the consistency map", () => {
  /** The tested setting for each map entry whose setting has another name. */
  const testedAs: Readonly<Record<string, string>> = { "key-value requests": "linearizable" };

  function findResults({ product, setting }: Product): readonly Result[] | undefined {
    const report = reports.find(({ title }) => product.replace(/ \(.*\)$/, "") === title);
    return report?.results.filter((result) => result.setting === (testedAs[setting] ?? setting.toLowerCase()));
  }

  function findContradictions(entry: Product): readonly string[] {
    const violates = ({ kind, history }: Result): boolean =>
      history !== undefined &&
      checkHistory(kind === "fault" ? history : { ...history, consistency: entry.model }).verdict.verdict ===
        "violated";
    return (findResults(entry) ?? []).filter(violates).map(({ test }) => test);
  }

  const tested = products.filter((entry) => findResults(entry) !== undefined);

  it.each(tested)("assigns $product at $setting a model that allows every stored history", (entry) => {
    expect(findResults(entry)).not.toEqual([]);
    expect(findContradictions(entry)).toEqual([]);
  });

  it("would be contradicted if it placed a product too high", () => {
    const entry = tested.find(({ product, setting }) => product.startsWith("MySQL") && setting === "REPEATABLE READ")!;
    expect(findContradictions({ ...entry, model: "snapshot-isolation" })).toContain("lost update");
    const etcd = tested.find(({ product }) => product === "etcd")!;
    expect(findContradictions({ ...etcd, setting: "serializable" })).toEqual(["stale read"]);
  });
});

describe("stored results", () => {
  function read(content: string): readonly Report[] {
    const directory = mkdtempSync(join(tmpdir(), "fieldbook-reports-"));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    writeFileSync(join(directory, "postgres.json"), content);
    return readDatabaseReports(directory);
  }

  const withChange = (setting: string, change: Partial<Result>): string =>
    formatReport({
      ...postgres,
      results: postgres.results.map((result) =>
        result === findResult(postgres, "lost update", setting) ? { ...result, ...change } : result,
      ),
    });

  it.each([
    [withChange("serializable", { outcome: "observed" }), 'the checker says "not observed"'],
    [withChange("read committed", { outcome: "not observed" }), 'the checker says "observed"'],
    [withChange("read committed", { history: undefined }), "it has no history"],
    [withChange("read committed", { script: "1rx 1c" }), "its script has changed"],
    [withChange("no transaction", { outcome: "no verdict" }), "it has no control"],
    [formatReport(getReport("mysql")), 'the results for "mysql"'],
    ["", "The stored results are invalid"],
  ])("are rejected if they can't be rechecked (%#)", (content, problem) => {
    expect(() => read(content)).toThrow(problem);
  });

  it("prove each isolation anomaly with at most three transactions", () => {
    const proofs = reports.flatMap(({ results }) => results).filter((item) => item.outcome === "observed");
    const sizes = proofs.filter(({ kind }) => kind !== "fault").map(({ history }) => countOperations(history!));
    expect(Math.max(...sizes)).toBe(3);
  });
});

describe("claims", () => {
  it.each(Object.entries(counterparts))("%s links to a proof on every product it names", (id, { settings }) => {
    expect(claims.map((claim) => claim.id)).toContain(id);
    expect(renderCounterparts(id, () => reports).match(/<a /g)).toHaveLength(Object.keys(settings).length);
  });

  it("name the version, and render nothing without a proof", () => {
    const id = "a-snapshot-does-not-keep-a-rule";
    expect(renderCounterparts(id, () => reports).replaceAll(/<.*?>/g, "")).toBe(
      `Also observed on PostgreSQL ${postgres.version} (write skew).`,
    );
    const results = postgres.results.map((result) => ({ ...result, outcome: "not observed" as const }));
    expect(renderCounterparts(id, () => [{ ...postgres, results }])).toBe("");
  });

  it("without a counterpart don't load the reports", () => {
    expect(renderCounterparts("hedge-under-load", () => expect.unreachable("The reports were loaded."))).toBe("");
  });
});

describe("pages", async () => {
  const [index, ...pages] = await buildDatabasePages(reports);

  it("never call a setting safe", () => {
    for (const { html } of [index!, ...pages]) expect(html).not.toMatch(/\bsafe|\bprevent|[✓✔☑✅]/i);
  });

  it.each(reports)("link each of $title's observed results to a history that the checker rejects", async (report) => {
    const { html } = pages.find(({ id }) => id === `databases/${report.product}`)!;
    const targets = [...html.matchAll(/href="#([^"]+)" aria-label="observed/g)].map(([, id]) => id);
    const fragments = [...html.matchAll(/href="\/check\/(#[^"]+)"/g)].map(([, text]) => text!.replaceAll("&amp;", "&"));
    const observed = report.results.filter(({ outcome }) => outcome === "observed");
    expect([new Set(targets).size, fragments.length]).toEqual([observed.length, observed.length]);
    for (const id of targets) expect(html).toContain(` id="${id}"`);
    const { model, events } = observed[0]!.history!;
    expect(await decodeHistoryFragment(fragments[0]!)).toMatchObject({
      model,
      text: expect.stringContaining(JSON.stringify(events.at(-1))) as string,
    });
  });

  it("escape server-provided text", () => {
    const text = "<img src=x>";
    const results = postgres.results.map((result) => ({ ...result, detail: text, timeline: [{ actor: text, text }] }));
    expect(renderStandalonePage({ ...postgres, version: text, target: text, results })).not.toContain("<img");
  });
});
