import { expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";

const { writeTempFile } = useTempDir();
const values = Array.from({ length: 30 }, (_, minute) => [1_796_083_200 + 60 * minute, minute < 20 ? "1" : "0"]);
const result = [{ metric: { __name__: "healthy", job: "shop" }, values }];
const history = writeTempFile("up.json", JSON.stringify({ status: "success", data: { resultType: "matrix", result } }));
const backtest = (file: unknown) =>
  runFieldbook("slo", "backtest", writeTempFile("rules.yaml", JSON.stringify(file)), "--history", history);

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

it("rejects a broken rule next to a wrapped one", async () => {
  expect((await backtest({ extra: [...rules, { alert: "Slow" }] })).err).toContain('expr" is missing');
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
