import { sameValue } from "@fieldbook/check";
import { recoveryProperty, StandstillError } from "@fieldbook/engine";
import type { Plan, System, SystemRun, SystemRunOptions } from "@fieldbook/engine";
import { constant, exponential, milliseconds, uniform } from "@fieldbook/kernel";
import type { Distribution, Microseconds } from "@fieldbook/kernel";
import { Cluster } from "../process/cluster.ts";
import type { NodeLog, Observations } from "../process/cluster.ts";
import type { Problem } from "../process/problem.ts";
import type { WorkDir } from "../process/work-dir.ts";
import { services } from "../services/services.ts";
import { getClientTimeout, testSystem } from "../test-system.ts";
import type { TestSettings, Workload } from "../workload.ts";
import type { Clock, TestConfig } from "./config.ts";
import { generateFaults } from "./nemesis.ts";
import { buildTopology } from "./topology.ts";

/** The outcome of running the programs once. */
export interface RunResult extends Observations {
  readonly config: TestConfig;
  readonly clock: Clock;
  /** The engine's description of the test. It can't be run again; use the harness for that. */
  readonly system: System;
  /** The recorded run, or `undefined` if the programs couldn't be tested. */
  readonly result: SystemRun | undefined;
  /** Empty unless `keepLogs` is set. */
  readonly logs: readonly NodeLog[];
}

/** A run that the engine recorded to the end. */
export type Recording = RunResult & { readonly result: SystemRun };

export interface HarnessOptions {
  readonly dir: WorkDir;
  /** How much wall-clock time a run in virtual time may take. Default: no limit. */
  readonly timeout?: Microseconds | undefined;
  readonly keepLogs?: boolean | undefined;
}

/**
 * Every run is recorded, because a nondeterministic program may never fail the same way again. There's no limit on
 * events, since time and output are already limited. `markStateChanges` replaces the engine's slow state comparison.
 */
const runOptions = { record: true, causes: true, deliverySchedule: true, changesUntil: -1, maxEvents: 1e9 } as const;

/** Even with zero latency, messages take about as long as on a LAN, so that requests overlap. */
const lanLatency = { min: 100, max: 1_000 } as const;

/** Runs programs under a workload, with one configuration and one clock. */
export class Harness {
  readonly config: TestConfig;
  readonly clock: Clock;
  readonly settings: TestSettings;
  readonly clientsStart: Microseconds;
  readonly #workload: Workload;
  readonly #options: HarnessOptions;
  readonly #cluster: Cluster;
  readonly system: System;

  constructor(workload: Workload, config: TestConfig, clock: Clock, options: HarnessOptions) {
    const { names, clients, rate, duration, latency } = config;
    const settings = toTestSettings(config);
    const start = milliseconds(1_000) + 20 * latency;
    this.config = config;
    this.clock = clock;
    this.settings = settings;
    this.clientsStart = start;
    this.#workload = workload;
    this.#options = options;
    this.#cluster = new Cluster({
      command: { file: config.bin, args: config.args, env: buildEnvironment(clock) },
      names,
      clients,
      rate,
      clock,
      timeout: options.timeout ?? Infinity,
      setup: workload.setup?.(settings),
      completeSetup: workload.completeSetup?.bind(workload),
      batched: config.batched === true,
      clientWindow: { start, end: start + duration },
      dir: options.dir,
    });
    this.system = testSystem(workload, this.#cluster.node, {
      settings,
      clientsStart: start,
      duration,
      latency: buildLatencies(config, clock),
      scripted: config.planned !== undefined,
      ordered: config.latencyKind === "constant",
      services: services.length,
      outside: this.#cluster,
    });
  }

  /** Returns a harness for the same workload with another configuration or clock. */
  withConfig(config: TestConfig, clock: Clock = this.clock): Harness {
    return new Harness(this.#workload, config, clock, this.#options);
  }

  /** Runs the test case that a seed generates. */
  run(seed: number, options?: SystemRunOptions): RunResult {
    const { faults, names, duration, faultInterval } = this.config;
    const nodes = names.map((_, index) => `n${index + 1}`);
    const window = { from: this.clientsStart, until: this.clientsStart + duration, interval: faultInterval, nodes };
    const scheduled = "given" in faults ? faults.given : generateFaults(faults, seed, window);
    const plan = this.system.plan({ faults: scheduled, schedule: "latencies" }, seed);
    // Services shouldn't be listed among the nodes that failed to respond.
    return this.runPlan({ ...plan, core: plan.core.slice(0, names.length) }, seed, options);
  }

  runPlan(plan: Plan, seed: number, options?: SystemRunOptions): RunResult {
    let result: SystemRun | undefined;
    let thrown: { readonly error: unknown } | undefined;
    try {
      this.#cluster.start(plan.faults);
      result = this.system.run(plan, seed, { ...runOptions, ...options });
    } catch (error) {
      if (error instanceof StandstillError) this.#cluster.recordLivelock();
      thrown = { error };
    }
    const observed = this.#cluster.stop();
    if (thrown !== undefined && observed.problem === undefined) throw thrown.error;
    // A problem that isn't the program's fault aborts the run too, and must not look like a violation.
    const isTested = observed.problem === undefined || observed.problem.kind === "failed";
    return {
      ...observed,
      config: this.config,
      clock: this.clock,
      system: this.system,
      result: isTested && result !== undefined ? markStateChanges(this.#excuseUnfinishedReads(result)) : undefined,
      logs: this.#options.keepLogs === true ? this.#cluster.logs : [],
    };
  }

  /** Returns the result of a run that can't be started. */
  skip(problem: Problem): RunResult {
    const { config, clock } = this;
    return { ...this.#cluster.stop(), problem, config, clock, system: this.system, result: undefined, logs: [] };
  }

  /** A client that was still paging through results when time ran out hasn't been ignored, so the verdict is unknown. */
  #excuseUnfinishedReads(result: SystemRun): SystemRun {
    if (result.property !== recoveryProperty) return result;
    const { history, endedAt } = result.run;
    const since = endedAt - getClientTimeout(this.#workload, this.settings);
    const finalCalls = history.filter(({ k }) => k >= this.settings.operations);
    const states = [...Map.groupBy(finalCalls, ({ client }) => client).values()].map((calls) => {
      const previous = calls.at(-2);
      const last = calls.at(-1)!;
      if (last.calledAt < since) return last.outcome === "ok" ? "finished" : "stuck";
      const isPaging = previous?.outcome === "ok" && last.outcome !== "fail" && !sameValue(previous.input, last.input);
      return isPaging ? "paging" : "stuck";
    });
    if (!states.includes("paging") || states.includes("stuck")) return result;
    const message =
      "The final reads were still making progress when time ran out. Return more per response, or use a lower --rate or --time-limit.";
    return { ...result, verdict: "unknown", property: "", message };
  }
}

/** Marks every event at a node as changing its state, since we can't see inside a program. */
function markStateChanges(result: SystemRun): SystemRun {
  const { handled, nodes } = result.run;
  for (const event of handled) {
    if (event.endpoint < nodes.length && event.kind !== "start") Object.assign(event, { changed: true });
  }
  return result;
}

function toTestSettings(config: TestConfig): TestSettings {
  const { names, clients, rate, duration, latency, keyCount, maxTxnLength, maxWritesPerKey, consistency } = config;
  return {
    nodes: names.length,
    clients,
    operations: config.planned ?? Math.ceil((rate * duration) / 1_000_000 / clients),
    latency,
    topology: buildTopology(config.topology, names),
    keyCount,
    maxTxnLength,
    maxWritesPerKey,
    consistency,
  };
}

/** Defaults that make more runs reproducible. The user's environment overrides them. */
function buildEnvironment(clock: Clock): Readonly<Record<string, string | undefined>> {
  // With more than one thread, Go's scheduler would spin on a clock that isn't moving.
  return clock === "real" ? process.env : { PYTHONHASHSEED: "0", GOMAXPROCS: "1", ...process.env };
}

/** In real time, messages already take some time, so no LAN latency is added. */
function buildLatencies({ latency, latencyKind }: TestConfig, clock: Clock): Record<"nodes" | "clients", Distribution> {
  const { min, max } = clock === "real" ? { min: 0, max: 0 } : lanLatency;
  const clients = uniform(min, max);
  if (latencyKind === "exponential") return { nodes: exponential(latency + Math.floor((min + max) / 2), min), clients };
  if (latencyKind === "uniform") return { nodes: uniform(min, 2 * latency + max), clients };
  return { nodes: clock === "real" ? constant(latency) : uniform(latency + min, latency + max), clients };
}
