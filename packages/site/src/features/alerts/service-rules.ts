import { counterObjective, ObjectiveError, objectiveRules, workbookAlerts } from "@fieldbook/slo";
import type { BudgetAlert } from "@fieldbook/slo";

/** The reader's description of a service. */
export interface ServiceInput {
  readonly name: string;
  /** The target success rate, as a percentage. */
  readonly promised: number;
  /** The Prometheus selector for the request counter. */
  readonly requests: string;
  /** Label matchers for failed requests. */
  readonly failed: string;
}

/** Returns the default selector, assuming that the Prometheus job is named after the service. */
export const formatDefaultCounter = (name: string): string => `http_requests_total{job=${JSON.stringify(name.trim())}}`;

export const exampleService: ServiceInput = {
  name: "shop",
  promised: 99.9,
  requests: formatDefaultCounter("shop"),
  failed: 'code=~"5.."',
};

/** Adds labels to a selector: x{a="b"} and c="d" give x{a="b",c="d"}. */
function withLabels(selector: string, labels: string): string {
  const [, metric = "", existing = ""] = /^\s*([^{\s]+)\s*(?:\{\s*(.*?)\s*,?\s*\})?\s*$/u.exec(selector) ?? [];
  if (!/^[a-zA-Z_:][\w:]*$/u.test(metric)) {
    throw new ObjectiveError(
      `"${selector}" isn't a Prometheus selector. Use a format like http_requests_total{job="shop"}.`,
    );
  }
  return `${metric}{${[existing, labels.trim()].filter((part) => part !== "").join(",")}}`;
}

/** Makes a separate alert of each condition, so that the name says how fast the budget is burning: `shop_PageQuick`. */
const splitByPace = (alert: BudgetAlert): readonly BudgetAlert[] =>
  alert.conditions.map((condition, index) => ({
    ...alert,
    name: `${alert.name}${index === 0 ? "Quick" : "Slow"}`,
    conditions: [condition],
  }));

/**
 * Generates a rules file with a service's error budget alerts.
 *
 * @throws ObjectiveError with a message meant for the reader
 */
export function buildServiceRules({ name, promised, requests, failed }: ServiceInput): string {
  // Round off the floating-point error from dividing by 100.
  const target = Number((promised / 100).toPrecision(12));
  if (!(promised > 0 && promised < 100)) {
    throw new ObjectiveError("Enter an SLO above 0% and below 100%, such as 99.9.");
  }
  const objective = { name: name.trim().replaceAll(/[^a-zA-Z0-9_]+/gu, "_"), target, days: 30 };
  if (!/^[a-zA-Z_]/u.test(objective.name)) throw new ObjectiveError("The service name must start with a letter.");
  if (failed.trim() === "") throw new ObjectiveError('Enter the labels of failed requests, such as code=~"5..".');
  const counters = { total: withLabels(requests, ""), bad: withLabels(requests, failed) };
  const alerts = workbookAlerts(objective.name, target, objective.days).flatMap(splitByPace);
  return objectiveRules([counterObjective(objective, counters, alerts)]);
}
