import { formatPercent } from "@fieldbook/kernel/internal";
import type { Microseconds } from "@fieldbook/kernel";
import type { GraphRun } from "@fieldbook/load";
import { minute } from "./clock.ts";
import type { Drill } from "./drill.ts";
import { MetricReader } from "./telemetry/metrics.ts";
import { getCustomerTraffic, computeSuccessRate } from "./traffic.ts";

/** Matches a service's metric in text, such as `{busy database}`. */
export const placeholder = /\{(busy|errors|rate) ([\w-]+)\}/g;

/** Replaces `{served}` and each service placeholder with its value over the last minute. */
export const interpolateMetrics = (text: string, drill: Drill, run: GraphRun, now: Microseconds): string =>
  text
    .replaceAll("{served}", () =>
      formatPercent(computeSuccessRate(getCustomerTraffic(drill, run, now), now - minute, now)),
    )
    .replaceAll(placeholder, (_, metric: string, name: string) => {
      const { rate, errorRate, utilization } = new MetricReader(run, now, drill.graph.duration).service(
        name,
        drill.graph,
      );
      if (metric === "rate") return rate.current.toFixed(rate.current < 10 ? 1 : 0);
      return formatPercent((metric === "busy" ? utilization : errorRate).current || 0);
    });
