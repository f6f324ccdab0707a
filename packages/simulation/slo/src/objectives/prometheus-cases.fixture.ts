import { keyedRandom } from "@fieldbook/kernel";
import { counterObjective } from "./counter-objective.ts";
import { createCounters } from "./counters.fixture.ts";
import type { PrometheusRelease } from "./increase.ts";
import { measure } from "./measure.ts";
import { computeFiring } from "./pages.ts";
import { counterSeries, toTimeSeries } from "./records.ts";
import type { CounterSamples } from "./records.ts";
import type { BudgetAlert, ServiceObjective } from "./service-objective.ts";
import { workbookAlerts } from "./service-objective.ts";
import simulatedRun from "./testdata/simulated-run.json" with { type: "json" };

/**
 * Compares the backtest with Prometheus. `testdata/alerts-*.txt` lists when each alert fires. promtool 2.42.0 confirmed
 * the 2.0 file, 2.55.1 the 2.51 file, and 3.16.0 the 3.0 file. Any installed promtool checks them again. If these files
 * change, rerun the test once per version, with that promtool first in PATH.
 */

export const counterNames = { total: "requests_total", bad: "failures_total" };
// Each condition gets a separate alert, so that one can't hide another's mistake.
const alerts = workbookAlerts("shop", 0.999, 30).flatMap((alert) =>
  alert.conditions.map((condition, index) => ({
    ...alert,
    name: `${alert.name}${index === 0 ? "Quick" : "Slow"}`,
    conditions: [condition],
  })),
);
const pages = alerts.slice(0, 2);
const withForDuration = alerts.map((alert) => ({ ...alert, forMinutes: 3 }));

const random = keyedRandom(5);
const getNoisyErrorRate = (minute: number): number => (random.unit(1, minute) < 0.05 ? 0.3 : 0);
const mapSamples = (
  { total, bad }: CounterSamples,
  change: (value: number, minute: number, values: readonly number[]) => number,
): CounterSamples => ({ total: total.map(change), bad: bad.map(change) });

/** Counters from a two-hour simulation in which 20% of requests fail between minutes 20 and 40. */
const simulated: CounterSamples = simulatedRun;

export interface Case {
  readonly name: string;
  readonly samples: CounterSamples;
  /** Default: the two paging alerts, which can fire within a day of samples. */
  readonly policy?: readonly BudgetAlert[];
}

export const toObjective = ({ policy = pages }: Case): ServiceObjective =>
  counterObjective({ name: "shop", target: 0.999, days: 30 }, counterNames, policy);

/** Returns whether each of a case's alerts is firing in each minute. */
export function evaluateCase(
  testCase: Case,
  release: PrometheusRelease,
): readonly { readonly name: string; readonly firing: readonly boolean[] }[] {
  const { samples } = testCase;
  const objective = toObjective(testCase);
  // This series makes `measure` evaluate every minute, even before a counter's first sample and after its last.
  const minutes = toTimeSeries("minutes", [...samples.total.keys()]);
  const [measured] = measure(objective, [...counterSeries(samples, counterNames), minutes], release);
  return objective.alerts.map((alert) => ({ name: alert.name, firing: computeFiring(measured!, alert) }));
}

const late = createCounters(300, 100, (minute) => (minute <= 100 ? 0 : minute < 130 ? 0.029 : 0.003));

export const cases: readonly Case[] = [
  { name: "a steady burn", samples: createCounters(400, 1_000, () => 0.02) },
  { name: "a short spike", samples: createCounters(400, 1_000, (minute) => (minute > 100 && minute < 110 ? 1 : 0)) },
  { name: "a slow burn", samples: createCounters(500, 1_000, () => 0.007) },
  { name: "low traffic", samples: createCounters(400, 1, (minute) => (minute === 90 ? 1 : 0)) },
  { name: "a healthy service", samples: createCounters(400, 100, () => 0.0001) },
  { name: "noise", samples: createCounters(400, 30, getNoisyErrorRate) },
  {
    name: "a counter reset",
    samples: mapSamples(
      createCounters(400, 1_000, (minute) => (minute > 120 ? 0.05 : 0)),
      (value, minute, values) => (minute > 150 ? value - values[150]! : value),
    ),
  },
  {
    name: "a gap in the records",
    samples: mapSamples(
      createCounters(400, 1_000, (minute) => (minute > 90 ? 0.05 : 0)),
      (value, minute) => (minute > 100 && minute < 130 ? NaN : value),
    ),
  },
  { name: "recovery", samples: createCounters(500, 1_000, (minute) => (minute > 60 && minute < 200 ? 0.03 : 0)) },
  {
    name: "an error counter that appears with the first error",
    samples: {
      total: late.total,
      bad: late.bad.map((value) => (value === 0 ? NaN : value)),
    },
  },
  {
    name: "all four alerts, after three minutes",
    samples: createCounters(1_000, 1_000, (minute) => (minute > 30 ? 0.012 : 0)),
    policy: withForDuration,
  },
  { name: "a simulated run", samples: simulated },
];
