import type { Observer, Run, System } from "@fieldbook/engine";
import { hashPlain } from "@fieldbook/kernel";
import type { MetricSpec } from "../experiment.ts";
import { ExperimentError } from "../experiment.ts";
import { countRegisterAnomalies } from "./measure-registers.ts";
import { Meters, toMetricSpec } from "./meters.ts";
import { findSilences } from "./silences.ts";

const baseMetrics = {
  unanswered: { label: "unanswered operations", unit: "%", digits: 1 },
  silence: { label: "full seconds without a response", unit: "s", digits: 0 },
  longestSilence: { label: "longest time without a response", unit: "s", digits: 1 },
  latency: { label: "response latency", unit: "ms", digits: 1 },
  messages: { label: "messages between nodes per operation", unit: "", digits: 1 },
} as const satisfies Record<string, MetricSpec>;

const registerMetrics = {
  readLatency: { label: "read latency", unit: "ms", digits: 1 },
  writeLatency: { label: "write latency", unit: "ms", digits: 1 },
  lostWrites: { label: "lost acknowledged writes", unit: "", digits: 2 },
  staleReads: { label: "stale reads", unit: "%", digits: 1 },
} as const satisfies Record<string, MetricSpec>;

const leaderMetrics = {
  leaderless: { label: "time without a leader", unit: "s", digits: 1 },
  longestLeaderless: { label: "longest time without a leader", unit: "s", digits: 1 },
  leaders: { label: "leaders elected", unit: "", digits: 1 },
} as const satisfies Record<string, MetricSpec>;

const replicaMetrics = {
  disagreeing: { label: "replicas that disagree at the end", unit: "", digits: 1 },
} as const satisfies Record<string, MetricSpec>;

const common: Readonly<Record<string, MetricSpec>> = {
  ...baseMetrics,
  ...registerMetrics,
  ...leaderMetrics,
  ...replicaMetrics,
};

/**
 * Returns a system's client-side and node metrics.
 *
 * @throws ExperimentError if a custom metric has the same name as a built-in one.
 */
export function buildMetricSpecs({ id, measures }: System): Readonly<Record<string, MetricSpec>> {
  const custom = Object.entries(measures.metrics ?? {});
  const duplicate = custom.find(([name]) => name in common)?.[0];
  if (duplicate !== undefined) {
    throw new ExperimentError(`System "${id}" already has a metric "${duplicate}". Choose a different name.`);
  }
  return {
    ...baseMetrics,
    ...(measures.registers === undefined ? {} : registerMetrics),
    ...(measures.leads === undefined ? {} : leaderMetrics),
    ...(measures.copy === undefined ? {} : replicaMetrics),
    ...Object.fromEntries(custom.map(([name, metric]) => [name, toMetricSpec(metric)])),
  };
}

/** A change of leader, including to no leader. */
export interface Leadership {
  readonly at: number;
  /** The leader's index, or −1. */
  readonly node: number;
}

/** Collects metrics during one run. */
export class Measurement {
  readonly #system: System;
  readonly leaderships: Leadership[] = [{ at: 0, node: -1 }];
  #sent = 0;
  #elected = 0;
  #term = 0;

  readonly #meters: Meters;

  constructor(system: System) {
    this.#system = system;
    this.#meters = new Meters(system.measures.metrics);
  }

  /** The index of the most recent leader, or 0 before the first election. */
  get leader(): number {
    return this.leaderships.findLast(({ node }) => node >= 0)?.node ?? 0;
  }

  readonly observe: Observer = (node, nodes, time, { sent }) => {
    for (const { dest } of sent) if (dest.startsWith("n") && dest !== node.name) this.#sent += 1;
    if (this.#meters.active) this.#meters.read(node, nodes, time);
    const { leads } = this.#system.measures;
    if (leads === undefined) return;
    const { at: _, node: currentLeader } = this.leaderships.at(-1)!;
    let best = -1;
    let term = 0;
    for (const [index, { name, up, state }] of nodes.entries()) {
      const leaderTerm = up ? leads(state, name) : 0;
      if (leaderTerm > term) [best, term] = [index, leaderTerm];
    }
    if (best !== currentLeader) this.leaderships.push({ at: time, node: best });
    if (term > this.#term) {
      this.#elected += 1;
      this.#term = term;
    }
  };

  /**
   * @param from Ignores anything before this time, in µs.
   */
  metrics(run: Run, from = 0): Record<string, number> {
    const { measures } = this.#system;
    const { endedAt } = run;
    const history = run.history.filter(({ calledAt }) => calledAt >= from);
    const completed = history.filter(({ outcome }) => outcome !== "open");
    // Stop at the last call or response, because no client waits after it.
    const lastActivity = history.reduce(
      (last, { calledAt, returnedAt }) => Math.max(last, returnedAt === Infinity ? calledAt : returnedAt),
      0,
    );
    const silent = countResponsesBySlot(run, second, lastActivity)
      .slice(Math.ceil(from / second))
      .filter((responses) => responses === 0);
    const metrics: Record<string, number> = {
      unanswered: toPercent(history.length - completed.length, history.length),
      silence: silent.length,
      longestSilence: findSilences(run, from).reduce((max, silence) => Math.max(max, silence), 0) / second,
      messages: this.#sent / Math.max(1, run.history.length),
      ...measureMeanLatency("latency", completed),
    };
    if (measures.registers !== undefined) {
      const registerHistory = typeof measures.registers === "function" ? measures.registers(run.history) : run.history;
      const { lostWrites, staleReads, reads } = countRegisterAnomalies(registerHistory, from);
      const withName = (name: string) => completed.filter(({ f }) => f === name);
      Object.assign(
        metrics,
        measureMeanLatency("readLatency", withName("read")),
        measureMeanLatency("writeLatency", withName("write")),
      );
      Object.assign(metrics, { lostWrites, staleReads: toPercent(staleReads, reads) });
    }
    if (measures.leads !== undefined) {
      const gaps = this.leaderships.map(({ at, node }, index) =>
        node < 0 ? Math.max(0, (this.leaderships[index + 1]?.at ?? endedAt) - Math.max(at, from)) : 0,
      );
      const leaderless = gaps.reduce((sum, gap) => sum + gap, 0) / second;
      Object.assign(metrics, { leaderless, longestLeaderless: Math.max(...gaps) / second, leaders: this.#elected });
    }
    if (measures.copy !== undefined) metrics["disagreeing"] = countDivergentReplicas(run, measures.copy);
    return Object.assign(metrics, this.#meters.metrics(run, from));
  }
}

const second = 1_000_000;

const toPercent = (part: number, total: number): number => (100 * part) / Math.max(1, total);

const measureMeanLatency = (name: string, completed: Run["history"]): Record<string, number> =>
  completed.length === 0
    ? {}
    : {
        [name]:
          completed.reduce((sum, { calledAt, returnedAt }) => sum + returnedAt - calledAt, 0) /
          completed.length /
          1_000,
      };

/** Counts replies in each complete time bucket before `until`. */
export function countResponsesBySlot({ history, endedAt }: Run, slot: number, until = endedAt): number[] {
  const responses = Array.from({ length: Math.floor(until / slot) }, () => 0);
  for (const { outcome, returnedAt } of history) {
    const at = Math.floor(returnedAt / slot);
    if (outcome === "ok" && at < responses.length) responses[at]! += 1;
  }
  return responses;
}

/** Counts live nodes whose data differs from the most common value. */
function countDivergentReplicas({ nodes }: Run, replicaState: NonNullable<System["measures"]["copy"]>): number {
  const counts = new Map<number, number>();
  for (const { up, state } of nodes) {
    const data = up ? replicaState(state) : undefined;
    if (data === undefined) continue;
    const hash = hashPlain(data);
    counts.set(hash, (counts.get(hash) ?? 0) + 1);
  }
  const all = [...counts.values()];
  return all.reduce((sum, count) => sum + count, 0) - Math.max(0, ...all);
}
