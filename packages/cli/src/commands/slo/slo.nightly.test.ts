import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";

const root = fileURLToPath(new URL("../../../../../", import.meta.url));
const { dir, writeTempFile } = useTempDir();

describe("the commands in docs/guides/slo.md", () => {
  const manual = readFileSync(join(root, "docs/guides/slo.md"), "utf8");
  /** The manual's commands, with absolute input paths and with output going to a temporary directory. */
  const commands = [...manual.matchAll(/^fieldbook (.*)$/gm)].map(([, line]) =>
    line!
      .split(" ")
      .map((arg) =>
        /^(?:editions|docs)\//.test(arg) ? join(root, arg) : arg.replace(/^run\.txt$/, join(dir, "run.txt")),
      ),
  );
  // Skip the commands that need the reader's own files.
  const [incidents, targets, lint, rules, simulated, backtest] = commands.filter(
    (args) => !args.includes("payments.yaml") && !args.includes("alerts.yaml"),
  );

  it("print what the manual describes", async () => {
    const { code, out } = await runFieldbook(...incidents!);
    expect(code).toBe(1);
    expect(out).toMatch(/Pages +7, or 15 per month; 1 false alarm/);
    expect(out).toMatch(/Incidents +3 of 4 detected by a page/);
    expect(out).toContain('No page was sent for the incident "One of eight instances rejected euro payments"');
    expect(out).toContain("a single failure is enough to fire payments_availability_Page");
    expect(out).toContain("above 1.44% bad in 1h/5m or 0.6% bad in 6h/30m");
    const several = await runFieldbook(...targets!);
    expect(several.code).toBe(0);
    expect(several.out.match(/^99(\.\d)?% /gm)).toEqual(["99% ", "99.5% ", "99.9% "]);
  });

  it("lint rules without their metrics", async () => {
    const { code, out } = await runFieldbook(...lint!);
    expect([code, out]).toEqual([1, expect.stringContaining("InstancesDown can never fire")]);
    const fixed = writeTempFile("fixed.yaml", readFileSync(lint![2]!, "utf8").replace("sum(", "count("));
    expect((await runFieldbook(...lint!.with(2, fixed))).code).toBe(2);
  });

  it("write rules, and backtest a simulated service like a real one", async () => {
    expect((await runFieldbook(...rules!)).out).toMatch(
      /alert: payments_availability_Page\n +expr: \|-\n +\(slo:bad_share:1h\{.*> 0\.0144 and/,
    );
    expect((await runFieldbook(...simulated!)).code).toBe(0);
    const { code, out } = await runFieldbook(...backtest!);
    expect(out).toContain("shop-availability (shop)\n9 minutes, 2000-01-01");
    expect(code).toBe(0);
  });
});

describe("fieldbook slo", () => {
  const writeObjective = (target: number): string =>
    writeTempFile(
      `${target}.yaml`,
      `version: prometheus/v1
service: shop
slos:
  - name: requests
    objective: ${target}
    sli: { events: { error_query: 'sum(rate(bad_total[{{.window}}]))', total_query: 'sum(rate(all_total[{{.window}}]))' } }
    alerting: { name: ShopErrors }
`,
    );
  const backtest = ["slo", "backtest", "--numbers", "counters"];
  const rows = Array.from({ length: 600 }, (_, minute) => {
    const time = new Date(Date.UTC(2026, 11, 1) + minute * 60_000).toISOString();
    return `${time},${minute * 100},${Math.max(0, Math.min(minute, 330) - 300) * 50}\n`;
  });
  const history = writeTempFile("history.csv", `time,all_total,bad_total\n${rows.join("")}`);

  it("reports alerts that can never fire, and exits 1", async () => {
    const { code, out } = await runFieldbook(...backtest, writeObjective(80), "--history", history);
    expect(code).toBe(1);
    expect(out).toContain("ShopErrors can never fire: 1h/5m requires more than 288% bad events.");
    expect(out).toMatch(/^ShopErrors +page .* never /m);
  });

  it("prints JSON, including missed incidents and those outside the history", async () => {
    const incidents = writeTempFile(
      "incidents.csv",
      "title,started_at,resolved_at,service\nA,2026-12-01 05:00,2026-12-01 05:30,Shop\nB,2026-12-01 01:00,2026-12-01 01:10,\nC,2025-12-01,,other\nD,2025-12-01,2025-12-02,shop\n",
    );
    const { code, out } = await runFieldbook(
      ...backtest,
      writeObjective(99.9),
      "--history",
      history,
      "--incidents",
      incidents,
      "--json",
    );
    expect(code).toBe(1);
    const [slo] = (JSON.parse(out) as { objectives: { results: { incidents: object[]; pages: object[] }[] }[] })
      .objectives;
    expect(slo!.results[0]!.incidents).toMatchObject([
      { name: "D", outcome: "not covered" },
      { name: "B", outcome: "missed" },
      { name: "A", outcome: "found", pageAfter: 2 },
    ]);
    expect(slo!.results[0]!.pages).toMatchObject([{ from: "2026-12-01T05:02:00.000Z", incident: "A" }]);
  });

  it("excludes gaps from pages per month and reports them", async () => {
    const before = rows.slice(0, 120);
    const after = rows.slice(300);
    const gapped = writeTempFile("gapped.csv", `time,all_total,bad_total\n${before.join("")}${after.join("")}`);
    const args = [...backtest, writeObjective(99.9), "--json", "--history"];
    const { out } = await runFieldbook(...args, gapped);
    const [{ results }] = (
      JSON.parse(out) as {
        objectives: [{ results: [{ gaps: object[]; pages: object[]; pagesAMonth: number }] }];
      }
    ).objectives;
    expect(results[0].gaps).toEqual([{ from: "2026-12-01T01:59:00.000Z", to: "2026-12-01T05:00:00.000Z" }]);
    expect(results[0].pagesAMonth).toBeCloseTo((results[0].pages.length * 43_200) / (599 - 181), 6);
    expect((await runFieldbook(...backtest, writeObjective(99.9), "--history", gapped)).out).toContain(
      "No data for 3 hours: 2026",
    );
  });

  it("backtests alerting rules and reports which incidents they detected", async () => {
    const rules = writeTempFile(
      "rules.yaml",
      `groups:
  - name: shop
    rules:
      - { record: "shop:errors:ratio5m", expr: "rate(bad_total[5m]) / rate(all_total[5m])" }
      - { alert: ShopErrors, expr: "shop:errors:ratio5m > 0.05", for: 2m, labels: { severity: page } }
      - { alert: Never, expr: "shop:errors:ratio5m > 5", labels: { severity: page } }
      - { alert: DiskFull, expr: "disk_free < 5" }
`,
    );
    const incidents = writeTempFile(
      "known.csv",
      "title,started_at,resolved_at\nFull queue,2026-12-01 05:00,2026-12-01 05:30\n",
    );
    const args = [...backtest, rules, "--history", history, "--incidents", incidents];
    const { code, out } = await runFieldbook(...args);
    expect(code).toBe(2);
    expect(out).toContain("Full queue: ShopErrors, after at most 3 min");
    expect(out).toContain("Never may never fire: it requires more than 500% bad events");
    expect(out).toContain("? DiskFull: The query needs disk_free; the history has all_total, bad_total.");
    const [first] = (JSON.parse((await runFieldbook(...args, "--json")).out) as { alerts: object[] }).alerts;
    expect(first).toMatchObject({ name: "ShopErrors", pages: [{ incident: "Full queue" }] });
    expect((await runFieldbook(...args, "--slo", "ShopErrors")).code).toBe(0);
  });

  it("reports incidents with an unrecognized service name and accepts an alias", async () => {
    const pager = writeTempFile(
      "pager.csv",
      "title,service_name,started_at\nQueue,Shop API (production),2026-12-01 05:00\n",
    );
    const args = [...backtest, writeObjective(99.9), "--history", history, "--incidents", pager];
    const { out, err } = await runFieldbook(...args);
    expect(out).toContain("possibly Queue");
    expect(err).toContain('add --service-names "Shop API (production)=shop"');
    const map = writeTempFile("names.yaml", "Shop API: shop\n");
    expect((await runFieldbook(...args, "--service-names", map)).out).toMatch(/Incidents +1 of 1 detected by a page/);
  });

  it("reads local times in the --zone time zone", async () => {
    const local = rows.map((row) => row.replace(/T|:00\.000Z/g, " ").replace(" ,", ","));
    const table = writeTempFile("local.csv", `time,all_total,bad_total\n${local.join("")}`);
    const { out } = await runFieldbook(
      ...backtest,
      writeObjective(99.9),
      "--history",
      table,
      "--zone",
      "Europe/Berlin",
    );
    expect(out).toContain("2026-11-30 23:00 to 2026-12-01 08:59 UTC");
  });

  it.each([
    [["--history", "none.json"], /Can't read none\.json/],
    [
      ["--history", writeTempFile("other.csv", "time,cats\n2026-12-01,1\n2026-12-02,2\n")],
      /requests \(shop\): unknown\nThe query needs all_total; the history has cats/,
    ],
    [
      ["--history", writeTempFile("more.csv", "time,all_total,bad_total\n2026-12-01,0,0\n2026-12-02,10,20\n")],
      /requests has an error rate of 200%/,
    ],
    [["--history", history, "--objective", "100"], /--objective takes a percentage above 0 and below 100/],
    [["--history", history, "--slo", "other"], /There's no SLO "other"\. Choose one of: requests/],
    [["--history", history, "--prometheus", "new"], /--prometheus takes version 2\.0 or later/],
    [[], /No metrics to backtest against\. Add --history FILE/],
  ])("exits 2 for %j, and explains why", async (options, message) => {
    const { code, out, err } = await runFieldbook(...backtest, writeObjective(99.9), ...options);
    expect(code).toBe(2);
    expect(out + err).toMatch(message);
  });
});
