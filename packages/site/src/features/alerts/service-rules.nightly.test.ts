import { describeMissingTool, runTrial, tryAlerts } from "@fieldbook/test-servers";
import { describe, expect, it } from "vitest";
import { exampleService, buildServiceRules, formatDefaultCounter } from "./service-rules.ts";

const formatTestCase = (name: string, failing: string, alerts: string): string => `  - name: ${name}
    interval: 1m
    input_series:
      - { series: 'http_requests_total{job="shop",code="200"}', values: 0+6000x720 }
      - { series: 'http_requests_total{job="shop",code="500"}', values: "${failing}" }
      - { series: 'http_requests_total{job="other",code="500"}', values: 0+6000x720 }
    alert_rule_test:
${["PageQuick", "PageSlow", "TicketQuick", "TicketSlow"]
  .map(
    (alert) =>
      `      - { eval_time: 700m, alertname: shop_${alert}, exp_alerts: ${alerts.replaceAll("ALERT", alert)} }`,
  )
  .join("\n")}
`;

describe("alerts for the reader's service", () => {
  const missing = describeMissingTool(["promtool"]);
  it.skipIf(missing !== undefined)(`fire only for this service ${missing ?? ""}`.trim(), async () => {
    const text = buildServiceRules(exampleService);
    const burnRates = {
      PageQuick: "14.4 times too fast",
      PageSlow: "6 times too fast",
      TicketQuick: "3 times too fast",
      TicketSlow: "too fast",
    };
    const formatFiringAlert = (alert: string, burnRate: string): string =>
      `[{ exp_labels: { severity: ${alert.startsWith("Page") ? "page" : "ticket"}, slo: shop }, exp_annotations: { summary: "shop is burning its error budget ${burnRate}." } }]`;
    const outage = Object.entries(burnRates).reduce(
      (test, [alert, burnRate]) =>
        test.replace(
          `shop_${alert}, exp_alerts: [] }`,
          `shop_${alert}, exp_alerts: ${formatFiringAlert(alert, burnRate)} }`,
        ),
      formatTestCase("an outage", "0+120x720", "[]"),
    );
    const test = `rule_files: [shop.yaml]\nevaluation_interval: 1m\ntests:\n${formatTestCase("normal operation", "0+3x720", "[]")}${outage}`;
    await expect(runTrial(tryAlerts("test.yaml", test), { "shop.yaml": text })).resolves.toHaveLength(2);
  });

  it("accept names and selectors in common formats", () => {
    const rules = buildServiceRules({
      ...exampleService,
      name: "web-shop ",
      requests: "requests_total",
      promised: 99.95,
    });
    expect(rules).toContain("alert: web_shop_PageQuick");
    expect(rules).toContain('increase(requests_total{code=~"5.."}[5m])');
    expect(buildServiceRules({ ...exampleService, requests: 'r{ a="b", }' })).toContain('r{a="b",code=~"5.."}');
  });

  it("count only that service's requests, even with special characters in its name", () => {
    const buildRules = (name: string): string =>
      buildServiceRules({ ...exampleService, name, requests: formatDefaultCounter(name) });
    expect(buildRules(" checkout")).toContain('http_requests_total{job="checkout",');
    expect(buildRules('the "new" shop')).toContain(String.raw`{job="the \"new\" shop",`);
  });

  it.each([
    [{ promised: 100 }, "below 100%"],
    [{ promised: NaN }, "such as 99.9"],
    [{ name: "" }, "with a letter"],
    [{ requests: "sum(x)" }, "isn't a Prometheus selector"],
    [{ failed: " " }, "labels of failed requests"],
  ])("explain what's wrong with %o", (overrides, message) => {
    expect(() => buildServiceRules({ ...exampleService, ...overrides })).toThrow(message);
  });
});
