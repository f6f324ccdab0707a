import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, violated } from "@fieldbook/lab";
import { alertRules, perCustomerErrors } from "../scenarios/error-budgets.scenario.ts";
import { alertQuality, budgetPolicy } from "../scenarios/alert-quality.scenario.ts";
import { alertDelayScene } from "../scenes/error-budgets.scene.ts";

const falsePagesAtLowTraffic = claim({
  id: "pages-for-nothing",
  description:
    "At 69 requests per hour, the standard alerts page fifteen times a month for a service that uses only half its error budget.",
  experiment: alertQuality,
  parameters: { perHour: 69, errorPercent: 50 },
  expect: agrees("pages", {
    value: 15.4,
    formula: "an independent simulation of the same alerts",
    within: 2,
    seeds: 60,
  }),
  inFigure: "69 per hour",
  label: "69 requests per hour",
  control: {
    inFigure: "300 per hour",
    label: "300 requests per hour",
    description: "At 300 requests per hour, one failure is no longer a large fraction, and the alerts stay quiet.",
    parameters: { perHour: 300, errorPercent: 50 },
    expect: differs("pages", { value: 15.4, formula: "at 69 per hour", by: 14, seeds: 60 }),
  },
  figure: { kind: "sweep", parameter: "perHour", values: [30, 69, 100, 150, 200, 300], metrics: ["pages"], runs: 60 },
  sources: ["sre-workbook-alerting"],
  breaksWhen:
    "There's enough traffic that a few failures per hour stay below the threshold. Here, that's 300 requests per hour.",
});

const freezeLimitsOverrun = claim({
  id: "a-freeze-bounds-the-overrun",
  description:
    "If deployments stop when the budget runs out, no month uses more than the budget plus the cost of one bad deployment.",
  experiment: budgetPolicy,
  parameters: { freeze: true },
  expect: holds("bounded", { seeds: 200 }),
  whatever: ["perDay", "failPercent"],
  inFigure: "with a freeze",
  label: "Freeze when it runs out",
  control: {
    inFigure: "without a policy",
    label: "Keep deploying",
    description: "Deployments continue, including the bad ones.",
    parameters: { freeze: false },
    expect: violated("bounded", { seeds: 200, atLeast: 100 }),
  },
  knobs: ["freeze", "perDay", "failPercent"],
  figure: { kind: "bars", metrics: ["used"], runs: 100 },
  sources: ["thurgood-2018-policy"],
  breaksWhen: "A single bad deployment costs more than the whole budget.",
});

const expectedPages = { value: 675.8, formula: "720 hours × P(more than 2 of 200 fail)", seeds: 60 } as const;

const thresholdAlertIsNoisy = claim({
  id: "one-percent-wakes-somebody-every-hour",
  description: "An alert on a 1% error rate pages almost 700 times in a month when the service met its SLO.",
  experiment: alertRules,
  parameters: { rule: "one-percent", hiccup: 3 },
  expect: agrees("pages", { ...expectedPages, within: 3 }),
  label: "Error rate above 1%",
  control: {
    label: "Burn rate alerts",
    description: "One bad minute per hour burns the budget slowly, and the alert stays quiet.",
    parameters: { rule: "burn-rates", hiccup: 3 },
    expect: differs("pages", { ...expectedPages, by: 600 }),
  },
  figure: { kind: "sweep", parameter: "hiccup", values: [0, 1, 2, 3, 4, 5], metrics: ["pages"], runs: 8 },
  knobs: ["rule", "hiccup", "wait"],
  sources: ["sre-workbook-alerting"],
  leavesOut: "The service is small, with 200 requests per minute.",
  breaksWhen: "Errors are spread evenly. Then a 1% error rate means the budget is burning ten times too fast.",
});

const fullOutage = { value: 55, formula: "the whole outage", seeds: 30 } as const;

const delayedAlertMissesOutage = claim({
  id: "waiting-an-hour-wakes-nobody",
  scene: alertDelayScene,
  description:
    "An alert with a one-hour delay stays quiet through a 55-minute outage, which costs more than the monthly budget.",
  experiment: alertRules,
  parameters: { rule: "one-percent", wait: 60, hiccup: 0, outage: 55 },
  expect: agrees("unnoticed", { ...fullOutage, within: 1 }),
  label: "Above 1% for an hour",
  control: {
    label: "Burn rate alerts",
    description: "The worse the outage, the sooner the on-call engineer is paged.",
    parameters: { rule: "burn-rates", hiccup: 0, outage: 55 },
    expect: differs("unnoticed", { ...fullOutage, by: 50 }),
  },
  figure: { kind: "sweep", parameter: "wait", values: [0, 5, 15, 30, 45, 60], metrics: ["unnoticed"] },
  knobs: ["rule", "wait", "outage"],
  sources: ["sre-workbook-alerting"],
  leavesOut: "Customers who call. They're often the first alert.",
  breaksWhen: "The outage lasts longer than the alert's delay.",
});

const noSuccesses = { value: 0, formula: "none of this customer’s requests succeed", seeds: 30 } as const;

const averageHidesCustomer = claim({
  id: "one-customer-has-nothing",
  description:
    "A service that reports a 99.93% success rate across 2,000 customers may not have served one of them at all.",
  experiment: perCustomerErrors,
  parameters: { together: true },
  expect: agrees("worst", { ...noSuccesses, within: 0.1 }),
  label: "All failures hit one customer",
  control: {
    label: "Failures are spread out",
    description: "The same number of requests failed, but no customer had more than a few failures.",
    parameters: { together: false },
    expect: differs("worst", { ...noSuccesses, by: 90 }),
  },
  figure: { kind: "bars", metrics: ["all", "worst"] },
  sources: ["sre-book-slo"],
  breaksWhen: "You track each customer separately, or you only have a few.",
});

export const claims: readonly Claim[] = [
  thresholdAlertIsNoisy,
  delayedAlertMissesOutage,
  falsePagesAtLowTraffic,
  averageHidesCustomer,
  freezeLimitsOverrun,
];
