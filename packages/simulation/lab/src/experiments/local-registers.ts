import { drawClocks } from "@fieldbook/engine";
import type { System } from "@fieldbook/engine";
import { keyedRandom, milliseconds } from "@fieldbook/kernel";
import { causalRegisterSystem, gossipRegisterSystem, orderedRegisterSystem } from "@fieldbook/systems";
import { flag } from "../parameters.ts";
import { withAnsweredMetric } from "./answered.ts";
import { defineSystemExperiment } from "../systems/define-system-experiment.ts";
import type { PreparedRun } from "../systems/define-system-experiment.ts";
import { knobs } from "./register-parameters.ts";
import { validateLatency, buildNetwork, prepareRegisterRun } from "./register-run.ts";
import type { RegisterRun, RegisterValues } from "./register-run.ts";

/** Registers that serve reads from a local replica. Each client always calls its own node. */

const shared = {
  nodes: knobs.nodes({ default: 3, min: 2 }),
  clients: knobs.clients({ default: 3 }),
  operations: knobs.operations({ default: 6 }),
  writes: knobs.writes({ default: 40 }),
  think: knobs.think({ default: 40 }),
  latencyMin: knobs.latencyMin({ default: 1 }),
  latencyMean: knobs.latencyMean({ default: 20 }),
  clientLatency: knobs.clientLatency({ default: 1 }),
  ordered: knobs.ordered,
  reordered: knobs.reordered({ default: 0 }),
  heldBack: knobs.heldBack({ default: 80 }),
};

const timeout = milliseconds(2_000);

/** Late enough for every write to have been issued and delivered. */
const settleTime = ({ operations, think, latencyMean, clientLatency, heldBack }: RegisterValues): number =>
  milliseconds(
    operations * (think + 2 * clientLatency + 4 * (latencyMean + heldBack)) + 40 * latencyMean + heldBack + 2_000,
  );

interface LocalRun extends Pick<RegisterRun, "config" | "network" | "clocks"> {
  readonly oneWriter?: boolean;
}

function prepareLocalRun(
  system: System,
  values: RegisterValues,
  { oneWriter = false, ...options }: LocalRun,
): PreparedRun {
  const finalReadAt = settleTime(values);
  // Allow time for every operation to time out, plus the final reads.
  const until = finalReadAt + (values.operations + 2) * (timeout + milliseconds(values.think));
  // One extra operation for each client's final read, where all replicas must agree.
  return prepareRegisterRun(
    system,
    { ...values, operations: values.operations + 1 },
    { ...options, clients: { timeout, home: true, oneWriter, finalReadAt }, until },
  );
}

const buildCommonFields = (system: System) => ({
  title: system.title,
  summary: system.description,
  leavesOut: system.leavesOut,
  system,
  drawsMessages: true,
  validate: validateLatency,
});

export const orderedRegisterExperiment = withAnsweredMetric(
  defineSystemExperiment({
    id: "ordered-register",
    ...buildCommonFields(orderedRegisterSystem),
    parameters: {
      applyInOrder: flag(
        "apply writes in order",
        true,
        "A replica buffers a write that arrives early until the writes before it have been applied.",
      ),
      readAtSequencer: flag("read from the sequencer", false, "The node that orders writes also serves reads."),
      ...shared,
    },
    prepare: ({ applyInOrder, readAtSequencer, ...values }) =>
      prepareLocalRun(orderedRegisterSystem, values, { config: { applyInOrder, readAtSequencer } }),
  }),
);

export const causalRegisterExperiment = withAnsweredMetric(
  defineSystemExperiment({
    id: "causal-register",
    ...buildCommonFields(causalRegisterSystem),
    parameters: {
      waitForCauses: flag(
        "wait for causal dependencies",
        true,
        "A replica buffers a write until it has every write that the writer had seen.",
      ),
      oneWriter: flag("one writer", false, "Only the first client writes; the others read."),
      ...shared,
    },
    prepare: ({ waitForCauses, oneWriter, ...values }) =>
      prepareLocalRun(causalRegisterSystem, values, { config: { waitForCauses }, oneWriter }),
  }),
);

export const gossipRegisterExperiment = withAnsweredMetric(
  defineSystemExperiment({
    id: "gossip-register",
    ...buildCommonFields(gossipRegisterSystem),
    parameters: {
      antiEntropy: flag("anti-entropy", true, "Each node periodically compares its data with a random peer's."),
      interval: {
        ...knobs.think({ default: 100, min: 10 }),
        label: "gossip interval",
        help: "Interval between anti-entropy rounds.",
      },
      clockOffset: knobs.clockOffset({ default: 0 }),
      loss: knobs.loss({ default: 20 }),
      ...shared,
    },
    prepare(values, seed) {
      const { nodes, antiEntropy, interval, clockOffset } = values;
      const network = buildNetwork(values);
      return prepareLocalRun(gossipRegisterSystem, values, {
        config: { antiEntropy, interval: milliseconds(interval) },
        // Only links between nodes lose messages, because each client is colocated with its node.
        network: { ...network, links: network.links!.map((link) => ({ ...link, loss: 0, reorder: 0 })) },
        clocks: drawClocks(keyedRandom(seed), nodes, {
          maxOffset: milliseconds(clockOffset),
          maxDrift: clockOffset === 0 ? 0 : 200,
        }),
      });
    },
  }),
);
