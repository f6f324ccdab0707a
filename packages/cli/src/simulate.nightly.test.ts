import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { runFieldbook, useTempDir } from "./fieldbook.fixture.ts";

const { dir, writeTempFile } = useTempDir();

const text = `name: Shop
duration: 20 s
sources:
  users: { arrivals: poisson 97/s, calls: { to: shop, timeout: 200 ms } }
services:
  shop:
    instances: 1
    concurrency: 1
    steps: [{ work: exponential 10 ms }]
`;
const file = writeTempFile("shop.yaml", text);

const simulate = (...args: readonly string[]) => runFieldbook("simulate", ...args);

describe("fieldbook simulate", () => {
  it("deterministically reports request rates, errors, latency, and utilization", async () => {
    const singleRun = await simulate(file);
    expect(singleRun.code).toBe(0);
    for (const word of ["users", "shop", "success", "p99", "utilization", "timeout"])
      expect(singleRun.out).toContain(word);
    expect((await simulate(file)).out).toBe(singleRun.out);
    expect((await simulate(file, "--seed", "2")).out).not.toBe(singleRun.out);
  });

  it("leaves the time series out of the JSON with --no-series", async () => {
    const args = [writeTempFile("series.yaml", text.replaceAll("shop", "series")), "--runs", "1", "--json"];
    const short = JSON.parse((await simulate(...args, "--no-series")).out) as object;
    expect(JSON.parse((await simulate(...args)).out)).toMatchObject(short);
    expect(short).toHaveProperty("services.series.totals.requests");
    for (const path of ["services.series.series", "services.series.use", "sources.users.series"])
      expect(short).not.toHaveProperty(path);
    expect((await simulate(file, "--no-series")).err).toContain("needs --json");
  });

  it("reports what changed from the file after --set", async () => {
    const { out } = await simulate(file, "--set", "services.shop.concurrency=2");
    expect(out).toContain("Changes compared with the unchanged file");
    expect(out).toMatch(/source users, p99 .* ± .* −[\d.]+ ± [\d.]+ ms +better/);
    expect((await simulate(file, "--without", "sources.users.calls.timeout")).out).toMatch(/success .* better/);
    expect((await simulate(file, "--against", file)).out).toContain("No statistically significant change");
  });

  it("gives confidence intervals for several runs and says that a single run has none", async () => {
    const { out } = await simulate(file);
    expect(out).toContain("5 runs, seeds 1 to 5");
    expect(out).toMatch(/^users +[\d.]+ ± [\d.]+ .* [\d.]+ ± [\d.]+ ms/m);
    const singleRun = (await simulate(file, "--runs", "1")).out;
    expect(singleRun).toContain("One run, so no confidence intervals");
    expect(singleRun).not.toContain("±");
  });

  it("warns about overload in both the run and its control", async () => {
    const overload = ["--set", "sources.users.arrivals=poisson 200/s", "--without", "sources.users.calls.timeout"];
    const { out } = await simulate(file, ...overload);
    expect(out).toContain("! shop: its load is 200%");
    expect(out).toMatch(/still in progress at the end/);
    const overloaded = writeTempFile("over.yaml", text.replace(/poisson \d+\/s/, "poisson 200/s"));
    expect((await simulate(file, "--against", overloaded)).out).toContain("! Control: shop: its load is");
  });

  it("attributes an invalid --set value to the option", async () => {
    const { err } = await simulate(file, "--set", "services.shop.instances=-3");
    expect(err).toContain("In --set or --without: services.shop.instances: -3 is out of range");
  });

  it("rejects a file that isn't UTF-8", async () => {
    const latin = writeTempFile("latin.yaml", Buffer.from(text.replace("name: ", "name: Caf\u00e9 "), "latin1"));
    expect((await simulate(latin)).err).toContain("Save it as UTF-8");
  });

  it("prints everything as JSON", async () => {
    const { out } = await simulate(file, "--json");
    const run = JSON.parse(out) as { sources: { users: { series: { requests: number[] } } }; traceHash: string };
    expect(run.sources.users.series.requests.length).toBeGreaterThan(100);
    expect(run.traceHash).toMatch(/^[0-9a-f]{16}$/);
  });

  it.each(["openmetrics", "otlp", "otlp-metrics", "perfetto"])(
    "exports %s, without overwriting a file",
    async (format) => {
      const outputPath = join(dir, format);
      expect((await simulate(file, "--format", format, "--output", outputPath)).code).toBe(0);
      expect(readFileSync(outputPath, "utf8").length).toBeGreaterThan(1_000);
      const secondExport = await simulate(file, "--format", format, "--output", outputPath);
      expect([secondExport.code, secondExport.err]).toEqual([2, expect.stringContaining("already exists")]);
    },
  );

  it("exports request fields at a chosen time, with or without the answer", async () => {
    const graph = writeTempFile(
      "fields.yaml",
      `name: Fields
duration: 2 s
sources:
  users: { arrivals: constant 2/s, calls: shop, population: [{ clients: 1, fields: { app: '<b>"2"' } }] }
services:
  shop: { instances: 1, concurrency: 4, steps: [{ work: 900 ms }] }
incidents: [{ errors: shop, share: 50%, at: 1 s, for: 1 s, description: the answer }]
`,
    );
    const start = ["--start", "2027-01-04T10:00+01:00"];
    const { out } = await simulate(graph, "--format", "otlp", ...start);
    expect(out).toContain(JSON.stringify({ key: "app", value: { stringValue: '<b>"2"' } }));
    expect(out).toContain("the answer");
    expect((await simulate(graph, "--format", "otlp", "--hide-incidents")).out).not.toContain("the answer");
    for (const exported of [out, (await simulate(graph, "--format", "otlp-metrics", ...start)).out]) {
      const offsets = [...exported.matchAll(/UnixNano":"(\d+)\d{6}"/g)].map(
        ([, ms]) => Number(ms) - Date.UTC(2027, 0, 4, 9),
      );
      expect(offsets.length).toBeGreaterThan(3);
      expect(offsets.filter((offset) => offset < 0 || offset > 2_000)).toEqual([]);
    }
  });

  it("exports as documented in the manual", async () => {
    const manual = readFileSync(new URL("../../../docs/reference/service-graph.md", import.meta.url), "utf8");
    const options = /simulate shop\.yaml (--format [^#\n]+)/.exec(manual)?.[1]?.trim().split(" ") ?? [];
    const args = options.map((word) => (word === "shop.txt" ? join(dir, word) : word));
    expect((await simulate(file, ...args)).code).toBe(0);
    expect(readFileSync(join(dir, "shop.txt"), "utf8")).toMatch(/# EOF\n?$/);
  });

  it("rejects an invalid file with the line and a hint", async () => {
    const invalid = writeTempFile(
      "invalid.yaml",
      text.replace("calls: { to: shop,", "calls: { to: shpo,").replace("instances: 1", "instances: -1"),
    );
    const { code, err, out } = await simulate(invalid);
    expect(code).toBe(2);
    expect(out).toBe("");
    expect(err).toContain("invalid.yaml:4:");
    expect(err).toContain("Use shop.");
    expect(err).toContain("services.shop.instances");
  });

  it("rejects a call cycle and gives its line", async () => {
    const invalid = writeTempFile("cycle.yaml", text.replace("[{ work: exponential 10 ms }]", "[{ call: shop }]"));
    expect((await simulate(invalid)).err).toMatch(/cycle\.yaml:9:.*Calls form a cycle: shop → shop/);
  });

  it.each([
    [["--set", "nothing"], "--set takes path=value"],
    [["--runs", "0"], "--runs takes an integer from 1"],
    [["--format", "otlp", "--runs", "3"], "--format writes a single run"],
    [["--format", "perfetto", "--start", "recent"], "--start needs --format otlp"],
    [["--hide-incidents"], "--hide-incidents needs --format otlp"],
    [["--format", "otlp", "--start", "2027-01-04T09:00"], "with its time zone"],
    [["--format", "otlp", "--start", "2027-02-30T09:00Z"], "--start takes recent"],
    [["--format", "otlp", "--start", "2027-13-01T09:00Z"], "--start takes recent"],
    [["--format", "xml"], 'Unknown format "xml"'],
    [["--without", "services.shop.quue"], "quue"],
  ])("rejects %j and suggests a fix", async (args, message) => {
    const { code, err } = await simulate(file, ...args);
    expect(code).toBe(2);
    expect(err).toContain(message);
  });

  it("reports a missing file", async () => {
    expect((await simulate(join(dir, "none.yaml"))).err).toContain("no such file");
  });
});
