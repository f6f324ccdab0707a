import { describe, expect, it } from "vitest";
import { readObjectives } from "./read-objectives.ts";

const read = (text: string) => readObjectives([{ path: "slo.yaml", text }]);

const buildSloth = (slo: string): string =>
  `version: prometheus/v1\nservice: shop\nslos:\n  - name: availability\n    objective: 99.9\n${slo}`;
const events = `    sli:
      events:
        error_query: sum(rate(hits{code="500"}[{{ .window }}]))
        total_query: sum(rate(hits[{{ .window }}]))
`;

const buildOpenSlo = (ratio: string, extra = ""): string => `apiVersion: openslo/v1
kind: SLO
metadata: { name: availability }
spec:
  service: shop
  budgetingMethod: Occurrences
  timeWindow: [{ duration: 4w, isRolling: true }]
  objectives: [{ targetPercent: 99.5 }]
${extra}  indicator:
    spec:
      ratioMetric:
        counter: true
        ${ratio}
`;
const metric = (query: string, type = "Prometheus"): string =>
  `{ metricSource: { type: ${type}, spec: { query: '${query}' } } }`;

describe("SLOs", () => {
  it("from Sloth use its 30-day factors or custom alert windows", () => {
    const [objective] = read(buildSloth(events));
    expect(objective).toMatchObject({ name: "availability", service: "shop", target: 0.999, days: 30 });
    expect(objective!.alerts[0]!.conditions.map(({ factor }) => factor)).toEqual([14.4, 6]);
    const window = (percent: number, long: string): string =>
      `{ errorBudgetPercent: ${percent}, shortWindow: 5m, longWindow: ${long} }`;
    const speeds = `{ quick: ${window(8, "1h")}, slow: ${window(12.5, "6h")} }`;
    const week = `---\nkind: AlertWindows\napiVersion: sloth.slok.dev/v1\nspec: { sloPeriod: 7d, page: ${speeds}, ticket: ${speeds} }\n`;
    const [weekly] = read(buildSloth(events) + week);
    expect(weekly!.days).toBe(7);
    expect(weekly!.alerts[0]!.conditions.map(({ factor }) => factor)).toEqual([13.44, 3.5]);
  });

  it("from OpenSLO can query a plain counter, a fixed window, or a window placeholder", () => {
    const [plain] = read(
      buildOpenSlo(`bad: ${metric("sum(errors_total)")}\n        total: ${metric("sum(hits_total)")}`),
    );
    expect(plain!.indicator).toMatchObject({
      badShare: "(sum(increase(errors_total[{{.window}}]))) / (sum(increase(hits_total[{{.window}}])))",
      events: "sum(increase(hits_total[{{.window}}]))",
    });
    expect(plain).toMatchObject({ target: 0.995, days: 28 });
    const [fixed] = read(
      buildOpenSlo(`good: ${metric("sum(rate(ok[5m]))")}\n        total: ${metric("sum(rate(hits[5m]))")}`),
    );
    expect(fixed!.indicator.badShare).toBe("1 - (sum(rate(ok[{{.window}}]))) / (sum(rate(hits[{{.window}}])))");
  });

  it("from OpenSLO resolve references and use their alert policies", () => {
    const policies = `  alertPolicies: [{ alertPolicyRef: pages }]\n`;
    const policy = `---
apiVersion: openslo/v1
kind: AlertPolicy
metadata: { name: pages }
spec:
  conditions:
    - kind: AlertCondition
      metadata: { name: fast-burn }
      spec: { severity: page, condition: { kind: burnrate, op: gte, threshold: 10, lookbackWindow: 1h, alertAfter: 5m } }
`;
    const ratio = `bad: ${metric("errors_total")}\n        total: ${metric("hits_total")}`;
    const [objective] = read(buildOpenSlo(ratio, policies) + policy);
    expect(objective!.alerts).toMatchObject([
      {
        name: "fast_burn",
        severity: "page",
        forMinutes: 5,
        conditions: [{ long: 60, short: 60, factor: 10, above: 0.05 }],
      },
    ]);
    expect(() => read(buildOpenSlo(ratio, policies))).toThrow(/slo\.yaml:9: There's no AlertPolicy "pages"/);
  });

  it("from Pyrra scale their windows but not their factors", () => {
    const [objective] = read(`apiVersion: pyrra.dev/v1alpha1
kind: ServiceLevelObjective
metadata: { name: availability, labels: { pyrra.dev/team: web } }
spec:
  target: "99"
  window: 2w
  indicator: { ratio: { errors: { metric: 'hits{code="500"}' }, total: { metric: hits } } }
`);
    const [fast] = objective!.alerts;
    expect(fast).toMatchObject({ forMinutes: 1, conditions: [{ long: 30, short: 3, factor: 14 }] });
    expect(fast!.labels).toMatchObject({ team: "web", severity: "critical", long: "30m" });
  });

  it.each([
    ["title: none\n", /slo\.yaml:1: No SLO was found\. Use an OpenSLO SLO/],
    [buildSloth("    sli: { plugin: { id: some } }\n"), /:6: SLI plugins aren't supported/],
    [buildSloth(events.replace("[{{ .window }}]))", "[{{ .window }}])")), /:8: Expected "\)"/],
    [buildSloth(events).replace("99.9", "0"), /:5: The target must be above 0 and below 100/],
    [buildSloth(events).replace("99.9", "high"), /:5: "high" isn't a number/],
    [buildOpenSlo(`bad: ${metric("errors_total")}`), /:12: A ratio needs good: or bad:, and total:/],
  ])("report the line if they're invalid: %s", (text, message) => {
    expect(() => read(text)).toThrow(message);
  });
});

describe("an OpenSLO window", () => {
  function readWindow(inSpec: string, inObjective = "") {
    const text = buildOpenSlo(`bad: ${metric("errors_total")}\n        total: ${metric("hits_total")}`)
      .replace(/timeWindow:.*/, inSpec)
      .replace("99.5", `99.5, ${inObjective}`);
    const warnings: string[] = [];
    const [objective] = readObjectives([{ path: "slo.yaml", text }], false, (warning) => warnings.push(warning));
    return { days: objective!.days, warnings: warnings.join("\n") };
  }

  it.each([
    ["", "timeWindow: [{ duration: 7d }]", 7],
    ["timeWindows: [{ unit: Hour, count: 12 }]", "", 0.5],
    ["timeWindows: [{ unit: Days, count: 7 }]", "", 7],
  ])("is read from %s%s", (inSpec, inObjective, days) => {
    expect(readWindow(inSpec, inObjective)).toEqual({ days, warnings: "" });
  });

  it("is never assumed silently", () => {
    expect(readWindow("").warnings).toContain("30 days is assumed");
    expect(readWindow("", "timeWindow: 7d").warnings).toContain("30 days is assumed");
    expect(() => readWindow("timeWindows: [{ unit: Sprint, count: 1 }]")).toThrow('"Sprint" isn\'t a unit of time');
  });
});
