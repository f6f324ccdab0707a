import { expect, it } from "vitest";
import { readAlertRules } from "./read-alert-rules.ts";
import { readObjectives } from "./read-objectives.ts";

const read = (query: string) =>
  readAlertRules([{ path: "rules.yaml", text: `groups:\n- name: a\n  rules:\n  - alert: A\n    expr: ${query}\n` }]);

const chain = (length: number): string => Array.from({ length }, () => "up").join(" or ");

it.each([
  ["parentheses", `${"(".repeat(20_000)}up${")".repeat(20_000)}`],
  ["a chain of operators", chain(501)],
  ["calls", `${"abs(".repeat(500)}up${")".repeat(500)}`],
])("names the line of a query with too many levels: %s", (_, query) => {
  expect(() => read(query)).toThrow("rules.yaml:5: The query is nested too deeply: the limit is 500 levels");
});

it("reads a query at the limit, and leaves a syntax error to the backtest", () => {
  for (const query of [chain(500), "up +"]) expect(read(query)[0]!.rules[0]!.query).toBe(query);
});

it("limits an objective's query too, despite its placeholder", () => {
  const events = `error_query: rate(errors[{{ .window }}]) or ${chain(500)}\n      total_query: rate(hits[{{ .window }}])`;
  const text = `version: prometheus/v1\nservice: a\nslos:\n- name: b\n  objective: 99\n  sli:\n    events:\n      ${events}\n`;
  expect(() => readObjectives([{ path: "slo.yaml", text }])).toThrow("slo.yaml:8: The query is nested too deeply");
});
