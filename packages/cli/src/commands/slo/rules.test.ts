import { expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";

const { writeTempFile } = useTempDir();
const values = Array.from({ length: 30 }, (_, minute) => [1_796_083_200 + 60 * minute, minute < 20 ? "1" : "0"]);
const result = [{ metric: { __name__: "healthy", job: "shop" }, values }];
const writeHistory = (name: string, series: unknown) =>
  writeTempFile(name, JSON.stringify({ status: "success", data: { resultType: "matrix", result: series } }));
const history = writeHistory("up.json", result);
const backtest = (file: unknown, metrics = history, ...args: readonly string[]) =>
  runFieldbook("slo", "backtest", writeTempFile("rules.yaml", JSON.stringify(file)), "--history", metrics, ...args);

const rules = [{ alert: "Down", expr: "healthy == 0" }];
const groups = [{ name: "shop", rules }];

it.each(["count by (job) (healthy) == 0", 'healthy{job!~".*"} == 0'])(
  "reports that %s can never fire",
  async (expr) => {
    const { code, out } = await backtest({ groups: [{ rules: [...rules, { alert: "Gone", expr }] }] });
    expect([code, out.match(/\w+ can never fire/g)]).toEqual([1, ["Gone can never fire"]]);
    expect(out).not.toContain("Unknown");
  },
);

it.each([
  ["a list of rules", rules],
  ["a list of groups", groups],
  ["Helm values", { serverFiles: { "alerts.yml": { groups } } }],
  ["Helm values with no group", { monitoring: { extra: rules } }],
  ["a template", { kind: "Template", objects: [{ kind: "PrometheusRule", spec: { groups } }] }],
  [
    "a bundle with the rules' schema",
    { items: [{ kind: "CustomResourceDefinition", spec: { alert: {}, expr: {} } }, { groups }] },
  ],
  ["JSON in a ConfigMap", { kind: "ConfigMap", data: { a: JSON.stringify({ groups }), b: "not: [yaml" } }],
  [
    "an applied custom resource",
    { kind: "Rules", metadata: { annotations: { a: JSON.stringify(groups) } }, spec: { groups } },
  ],
])("finds the alert in %s", async (_, file) => {
  const { code, out } = await backtest(file);
  expect([code, out]).toEqual([0, expect.stringContaining("1 of 1 alert")]);
  expect(out).not.toContain("Warning");
});

it.each([
  ["no incidents", undefined],
  ["an incident while its condition holds", 10],
  ["an incident that it misses anyway", 50],
])("is unknown if a label prints a changing value, with %s", async (_, minute) => {
  const at = (index: number): number => 1_796_083_200 + 60 * index;
  const climbing = Array.from({ length: 90 }, (__, index) => [at(index), String(index < 20 ? 10 + index : 0)]);
  const metrics = writeHistory("heat.json", [{ metric: { __name__: "heat" }, values: climbing }]);
  const file = [{ alert: "Hot", expr: "heat > 5", for: "5m", labels: { value: "{{ $value }}" } }];
  const times = minute === undefined ? [] : [minute, minute + 5].map((index) => new Date(1_000 * at(index)).toJSON());
  const incidents = writeTempFile("incidents.csv", `title,started_at,resolved_at\nFire,${times.join()}\n`);
  const args = minute === undefined ? [] : ["--incidents", incidents];
  const { code, out } = await backtest(file, metrics, ...args);
  expect([code, out]).toEqual([2, expect.stringMatching(/\? Hot: .*"for" starts over/)]);
});

const logRule = { alert: "Panics", expr: 'sum(count_over_time({app="shop"} |= "panic" [5m])) > 0' };

it.each([
  ["LogQL", { kind: "AlertingRule", spec: { groups: [{ rules: [logRule] }] } }, "--skip Panics"],
  ["no query", [...rules, { alert: "Slow" }], 'expr" is missing'],
  ["invalid YAML", { values: "groups: [" }, "isn't valid YAML"],
])("has no verdict for a wrapped rule with %s", async (_, other, problem) => {
  const { code, out, err } = await backtest({ rules: groups, other });
  expect([code, out + err]).toEqual([2, expect.stringContaining(problem)]);
});

it.each([
  ["a rule file", { groups: [{ rules: [...rules, logRule] }] }],
  ["a ConfigMap", { kind: "ConfigMap", data: { a: `groups: ${JSON.stringify([{ rules: [...rules, logRule] }])}` } }],
])("has no verdict if a rule in %s doesn't parse", async (_, file) => {
  expect((await backtest(file)).code).toBe(2);
});

it.each([
  ["doesn't parse", logRule],
  ["has a misspelled metric", { alert: "Panics", expr: "helthy < 1" }],
  ["only seems dead", { alert: "Panics", expr: "rate(shop_errors_total[5m]) / rate(shop_requests_total[5m]) > 5" }],
])("has no verdict until an alert that %s is left out by name", async (_, other) => {
  const run = (...args: string[]) => backtest([...rules, other], history, ...args);
  expect(await run()).toMatchObject({
    code: 2,
    out: expect.stringMatching(/\nNo verdict.*: --skip Panics\n$/) as string,
  });
  expect(JSON.parse((await run("--json")).out)).toMatchObject({ verdict: "unknown" });
  expect(await run("--skip", "Panics")).toMatchObject({
    code: 0,
    out: expect.stringMatching(/\nPassed.* Skipped: Panics\.\n$/) as string,
  });
  expect(JSON.parse((await run("--slo", "Down", "--json")).out)).toMatchObject({ verdict: "passed" });
});

it.each(["--skip", "--slo"])("rejects a misspelled name in %s", async (flag) => {
  const { code, err } = await backtest(rules, history, flag, "Dwon");
  expect([code, err]).toEqual([2, expect.stringContaining('no SLO or alert "Dwon". Choose one of: Down.')]);
});

it("has no verdict if it ignores a key that could change when an alert fires", async () => {
  const misspelled = [{ ...rules[0], For: "1h" }];
  const message = expect.stringContaining('Ignored "For"') as string;
  expect(await backtest(misspelled)).toMatchObject({ code: 2, err: message });
  expect(await backtest(misspelled, history, "--skip-unread")).toMatchObject({ code: 0, out: message });
  expect(await backtest({ groups: [{ rules, concurrency: 2 }] })).toMatchObject({ code: 0 });
});

it("has no verdict on a partial response", async () => {
  const partial = writeTempFile("partial.json", JSON.stringify({ isPartial: true, data: { result } }));
  expect(await backtest(rules, partial)).toMatchObject({ code: 2, err: expect.stringContaining("partial") as string });
});

it.each([
  ["receive series from Addr: 10.0.0.7:10901: context deadline exceeded", 2],
  ["PromQL info: metric might not be a counter", 0],
])("a response with the warning %j exits %i", async (warning, code) => {
  const response = writeTempFile("warned.json", JSON.stringify({ warnings: [warning], data: { result } }));
  const { out, err, ...rest } = await backtest(rules, response);
  expect([rest.code, out + err]).toEqual([code, expect.stringContaining(warning)]);
});

it.each([
  { apiVersion: "pyrra.dev", kind: "ServiceLevelObjective" },
  { version: "prometheus/v2", service: "shop", slos: [] },
])("doesn't pass the rules next to an SLO that it can't read: %j", async (slo) => {
  const { code, err } = await backtest(rules, history, writeTempFile("slo.yaml", JSON.stringify(slo)));
  expect([code, err]).toEqual([2, expect.stringMatching(/Use (?:apiVersion|version): /)]);
});

it("names the kind of a file with other rules", async () => {
  expect((await backtest({ kind: "Role", rules: [{ verbs: ["get"] }] })).err).toContain("kind: Role");
});

it.each([
  ["healthy", 0],
  ["not_exported", 2],
])("only warns about the empty half of a pair of alerts on %s", async (metric, expected) => {
  const { code, out } = await backtest([
    { alert: "Main", expr: `${metric}{job=~".*"} == 0` },
    { alert: "Other", expr: `${metric}{job!~".*"} == 0` },
  ]);
  expect([code, out]).toEqual([expected, expect.stringContaining("Warning: Other: It can never fire")]);
});

it.each([
  ['healthy == 0 or other{job!~".*"} == 0', 0, /1 of 1 alert.*No series can match other/s],
  ['healthy == 0 unless healthy{zone="a",zone="b"}', 0, /1 of 1 alert.*No series can match healthy/s],
  ['(healthy{job!~".*"} or other) == 0', 2, /The query needs other;/],
])("needs no export for the impossible selector in %s", async (expr, expected, text) => {
  const { code, out } = await backtest([{ alert: "Down", expr }]);
  expect([code, out]).toEqual([expected, expect.stringMatching(text)]);
});

it.each([
  ["errors / requests > 2", 0, /1 of 1 alert/],
  ["errors / requests > 5", 2, /\? Errors may never fire.*500% bad events, assuming.*--skip Errors/s],
  ["job:errors:ratio > 5", 2, /may never fire/],
  ["errors / requests > 5 and count(errors) == 0", 1, /✕ Errors can never fire/],
  ['sum(requests{job="shop"}) / sum(requests) > 5', 1, /500% bad events\./],
])("doesn't take names as proof that %s can't fire", async (expr, expected, text) => {
  const series = Object.entries({ errors: "3", requests: "1" }).map(([name, value]) => ({
    metric: { __name__: name, job: "shop" },
    values: values.map(([time]) => [time, value]),
  }));
  const run = (...args: string[]) => backtest([{ alert: "Errors", expr }], writeHistory("ratio.json", series), ...args);
  const { code, out } = await run();
  expect(out).toMatch(text);
  expect(code).toBe(expected);
  expect((await run("--json")).out.includes('"neverFires"')).toBe(expected !== 0);
});

it("doesn't call an incident missed if an alert that only seems dead lacks its metrics", async () => {
  const incidents = writeTempFile(
    "incidents.csv",
    "title,started_at,resolved_at\nSlow,2026-12-01 00:05,2026-12-01 00:10\n",
  );
  const judge = async (expr: string) => {
    const { out } = await backtest([{ alert: "Errors", expr }], history, "--incidents", incidents, "--json");
    return (JSON.parse(out) as { incidents: unknown }).incidents;
  };
  expect(await judge("job:errors:ratio > 5")).toEqual(await judge("job:errors:ratio > 0.5"));
});

it("asks for less than three years of history", async () => {
  const yearly = [0, 1, 2, 3].map((year) => [1_600_000_000 + year * 365 * 86_400, "1"]);
  const { code, err } = await backtest(rules, writeHistory("long.json", [{ ...result[0], values: yearly }]));
  expect([code, err]).toEqual([2, expect.stringContaining("Export a shorter period")]);
});

it("doesn't pass an SLO whose error selector is impossible", async () => {
  const events = {
    error_query: 'sum(rate(healthy{job="shop",job="mail"}[{{.window}}]))',
    total_query: "sum(rate(healthy[{{.window}}]))",
  };
  const slos = [{ name: "up", objective: 99, sli: { events } }];
  const { code, out } = await backtest({ version: "prometheus/v1", service: "shop", slos });
  expect([code, out]).toEqual([2, expect.stringContaining("No series can match")]);
});
