import { capitalize } from "@fieldbook/kernel/internal";
import { defineExperiment } from "@fieldbook/lab";
import type { AnyExperiment, TimeSeriesChart } from "@fieldbook/lab";
import type { GraphRun } from "@fieldbook/load";
import { generateScenario } from "./judge-policy.ts";
import { runShop, incidentStart } from "./shop.ts";
import type { Scenario, RetryPolicy } from "./shop.ts";
import { summarizeRun, describeIncident } from "./explain-run.ts";

const toSentence = (text: string): string => `${capitalize(text)}.`;

function buildChart(scenario: Scenario, run: GraphRun): TimeSeriesChart {
  const customers = run.sources["customers"]!.series;
  const buildPanel = (title: string, values: ArrayLike<number>): TimeSeriesChart["panels"][number] => ({
    title,
    unit: "per second",
    series: [{ label: title.toLowerCase(), role: "run", values: Array.from(values) }],
  });
  const { incident } = scenario;
  return {
    kind: "time-series",
    x: Array.from(customers.requests, (_, second) => second),
    panels: [
      buildPanel("New requests", customers.requests),
      buildPanel("Successful responses", customers.successes),
      buildPanel("Requests to the shop, including retries", run.services["shop"]!.series.requests),
    ],
    spans:
      incident === undefined
        ? []
        : [{ from: incidentStart, to: incidentStart + incident.seconds, label: describeIncident(incident) }],
    description: toSentence(summarizeRun(scenario, run).message),
  };
}

/** Runs the policy on a random scenario per seed, with or without an incident. */
export const createPolicyExperiment = (policy: RetryPolicy): AnyExperiment =>
  defineExperiment({
    id: "retry-policy",
    title: "Your retry policy",
    summary: "A shop that can serve 100 requests per second, with or without an incident.",
    leavesOut:
      "There's one shop and one request type. All requests go through one client, which shares its retry state.",
    parameters: {},
    properties: {
      served: {
        description:
          "At least 99.5% of requests succeed in normal operation, and 90% succeed 30 seconds after an incident.",
      },
    },
    metrics: { answered: { label: "success rate", unit: "%", digits: 1 } },
    run(_, seed) {
      const scenario = generateScenario(seed);
      const run = runShop(scenario, seed, policy);
      const { successRate, passed, message } = summarizeRun(scenario, run);
      return {
        verdicts: { served: { verdict: passed ? "holds" : "violated", message: toSentence(message) } },
        metrics: { answered: successRate },
        traceHash: run.traceHash,
        events: run.handledEvents,
      };
    },
    picture: (_, seed) => buildChart(generateScenario(seed), runShop(generateScenario(seed), seed, policy)),
  });
