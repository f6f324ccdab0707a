import type { Fault } from "@fieldbook/engine";
import { drawFaults } from "@fieldbook/engine";
import { keyedRandom, milliseconds, uniform } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import { quorumRegisterSystem } from "@fieldbook/systems";
import type { AnyExperiment } from "../experiment.ts";
import { flag } from "../parameters.ts";
import { withAnsweredMetric } from "./answered.ts";
import { createMutantParameter, parseMutant } from "../systems/mutant-parameter.ts";
import { defineSystemExperiment } from "../systems/define-system-experiment.ts";
import { createFaultsParameter, buildPlan, strengthParameter } from "../systems/system-experiment.ts";
import { recordQuorums } from "./record-quorums.ts";
import { knobs } from "./register-parameters.ts";
import { validateLatency, prepareRegisterRun } from "./register-run.ts";

const system = quorumRegisterSystem;

/** The `quorum-register` system, with parameters for its quorums, clients, and network. */
export const quorumRegisterExperiment: AnyExperiment = withAnsweredMetric(
  defineSystemExperiment({
    id: "quorum-register",
    title: system.title,
    summary: system.description,
    leavesOut: system.leavesOut,
    system,
    drawsMessages: true,
    parameters: {
      nodes: knobs.nodes({ default: 3 }),
      read: { ...knobs.nodes({ default: 2 }), label: "read quorum", help: "Number of nodes that a read waits for." },
      write: { ...knobs.nodes({ default: 2 }), label: "write quorum", help: "Number of nodes that a write waits for." },
      readRepair: flag(
        "read repair",
        true,
        "A read writes the value it found back to a write quorum before it returns.",
      ),
      clients: knobs.clients({ default: 3 }),
      operations: knobs.operations({ default: 10 }),
      writes: knobs.writes({ default: 20 }),
      think: knobs.think({ default: 0 }),
      latencyMin: knobs.latencyMin({ default: 1 }),
      latencyMean: knobs.latencyMean({ default: 20 }),
      ordered: knobs.ordered,
      clientLatency: knobs.clientLatency({ default: 1 }),
      timeout: knobs.timeout({ default: 400 }),
      loss: knobs.loss({ default: 0 }),
      duplicates: knobs.duplicates({ default: 0 }),
      reordered: knobs.reordered({ default: 0 }),
      heldBack: knobs.heldBack({ default: 50 }),
      partitions: knobs.partitions({ default: 0 }),
      crashes: knobs.crashes({ default: 0 }),
      faults: { ...createFaultsParameter(system), default: "none" },
      strength: strengthParameter,
      mistake: createMutantParameter(system.mutants),
    },
    narrate: recordQuorums,
    validate(values) {
      if (values.read > values.nodes)
        return `A read quorum of ${values.read} needs at least that many nodes; got ${values.nodes}.`;
      if (values.write > values.nodes)
        return `A write quorum of ${values.write} needs at least that many nodes; got ${values.nodes}.`;
      if (values.faults !== "none" && values.nodes !== system.nodes.default)
        return `Random faults (faults) require ${system.nodes.default} nodes; got ${values.nodes}.`;
      return validateLatency(values);
    },
    prepare(values, seed) {
      const { read, write, readRepair, timeout, operations, think, mistake } = values;
      const faults = generateFaults(values, seed, milliseconds(600));
      const prepared = prepareRegisterRun(system, values, {
        config: { read, write, readRepair },
        clients: { timeout: milliseconds(timeout) },
        faults,
        mutant: parseMutant(mistake),
        until: milliseconds(operations * (timeout + think) + 1_000),
      });
      if (values.faults === "none") return prepared;
      // The system's latency bound assumes a faster network.
      const { undisturbed: _, ...plan } = buildPlan(system, values, seed);
      return { ...prepared, plan: { ...plan, faults: [...plan.faults, ...faults] } };
    },
  }),
);

/** Partitions of 20 to 300 ms (30% one-way) and crashes of 10 to 200 ms, at random times within the first `span`. */
function generateFaults(
  values: { readonly nodes: number; readonly partitions: number; readonly crashes: number },
  seed: number,
  span: Microseconds,
): Fault[] {
  const episodes = {
    window: { from: 0, until: span },
    partitions: { count: values.partitions, duration: uniform(20_000, 300_000), oneWay: 300_000 },
    crashes: { count: values.crashes, downtime: uniform(10_000, 200_000) },
  };
  const names = Array.from({ length: values.nodes }, (_, index) => `n${index + 1}`);
  return drawFaults(keyedRandom(seed), episodes, names);
}
