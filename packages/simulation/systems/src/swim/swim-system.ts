/** SWIM's properties, which hold no matter what the network does. */
import { asTheProtocolSays, createViolation } from "@fieldbook/engine";
import type { Body, Observed, Property, Workload, WorkloadSize } from "@fieldbook/engine";
import {
  crashDetectionWording,
  probeCoverageWording,
  reportedMembersWording,
  suspicionTimeoutWording,
  suspicionsEndWording,
} from "@fieldbook/engine/former-wordings";
import { exponential, inMs, milliseconds, seconds } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import { createDetectorMetrics } from "../shared/metrics.ts";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLoss } from "../shared/tolerated-faults.ts";
import type { Belief, Update } from "./membership.ts";
import { swim } from "./swim.ts";
import type { Replies, Requests, SwimConfig, SwimReply, SwimRequest, SwimState } from "./swim.ts";

const defaultConfig: SwimConfig = {
  period: milliseconds(80),
  silence: milliseconds(25),
  helpers: 2,
  suspicion: 3,
  piggyback: 1,
  retell: 6,
};

/** Tracks a value per member and resets it when the member restarts. */
function cachePerIncarnation<Value>(create: () => Value): (node: Observed<SwimState>) => Value {
  const incarnations = new WeakMap<Readonly<SwimState>, Value>();
  return ({ state }) => {
    const value = incarnations.get(state) ?? create();
    incarnations.set(state, value);
    return value;
  };
}

const formatUpdate = ({ member, incarnation, status }: Update): string =>
  `${member} ${status} in incarnation ${incarnation}`;

/** Section 4.2: a suspect gets time to refute before anyone declares it faulty. Clocks may drift by 10%. */
const faultyAfterSuspicion: Property<SwimState> = {
  id: "faulty-after-suspicion",
  description:
    "A member is declared faulty only after it has been suspected for the suspicion timeout, in the same incarnation.",
  formerWording: suspicionTimeoutWording,
  watch() {
    const suspected = new Map<string, Microseconds>();
    return ({ name, state }, _nodes, time) => {
      for (const { member, incarnation, status } of state.beliefs.values()) {
        if (status === "alive") continue;
        const key = `${member} ${incarnation}`;
        const since = suspected.get(key) ?? time;
        suspected.set(key, since);
        if (status === "suspect" || time - since >= defaultConfig.suspicion * defaultConfig.period * 0.9) continue;
        return createViolation(
          "removed-too-early",
          "{node} declared {member} faulty only {delay} after it was first suspected.",
          { node: name, member, delay: inMs(time - since), isImmediate: time === since },
        );
      }
      return undefined;
    };
  },
};

/** Section 4.2: every suspicion is eventually refuted or confirmed. */
export const suspicionsEnd: Property<SwimState> = {
  id: "suspicions-end",
  description: "A suspect that doesn't refute the suspicion is declared faulty when the suspicion timeout expires.",
  formerWording: suspicionsEndWording,
  watch() {
    const getState = cachePerIncarnation<Map<string, Belief>>(() => new Map());
    return (node) => {
      const suspects = getState(node);
      for (const [member, belief] of node.state.beliefs) {
        const previous = suspects.get(member);
        if (belief.status !== "suspect") suspects.delete(member);
        else if (previous?.incarnation !== belief.incarnation) suspects.set(member, belief);
        else if (node.state.period > previous.since + defaultConfig.suspicion) {
          return createViolation("endless-suspicion", "{node} has suspected {member} for {periods} periods.", {
            node: node.name,
            member,
            periods: node.state.period - previous.since,
          });
        }
      }
      return undefined;
    };
  },
};

/** Completeness (section 3.1), per period: a member that doesn't respond isn't considered alive. */
const crashedAreSuspected: Property<SwimState> = {
  id: "crashed-are-suspected",
  description:
    "A member that's down for the whole period in which it's probed is no longer considered alive in that incarnation.",
  formerWording: crashDetectionWording,
  watch() {
    const probes = new Map<
      string,
      {
        readonly state: Readonly<SwimState>;
        readonly period: number;
        readonly target: string;
        readonly incarnation: number;
        down: boolean;
      }
    >();
    return ({ name, state }, nodes) => {
      const up = new Set(nodes.filter((node) => node.up).map((node) => node.name));
      for (const [prober, probe] of probes) probe.down &&= up.has(prober) && !up.has(probe.target);
      const last = probes.get(name);
      if (last?.state === state && last.period === state.period) return undefined;
      const { period, target } = state;
      const incarnation = state.beliefs.get(target)?.incarnation ?? 0;
      probes.set(name, { state, period, target, incarnation, down: target !== "" && !up.has(target) });
      const belief = last?.down === true && last.state === state ? state.beliefs.get(last.target) : undefined;
      if (belief?.status !== "alive" || belief.incarnation !== last?.incarnation) return undefined;
      return createViolation(
        "crash-missed",
        "{node} considers {member} alive, although it was down during the probe.",
        { node: name, member: last.target },
      );
    };
  },
};

/** Section 4.3: round-robin probing bounds the time between probes of the same member. */
const everyMemberIsProbed: Property<SwimState> = {
  id: "every-member-is-probed",
  kind: "step",
  description: "There are at most 2(n − 1) − 1 periods between two probes of the same member.",
  formerWording: probeCoverageWording,
  watch() {
    const getState = cachePerIncarnation<Map<string, number>>(() => new Map());
    return (node) => {
      const { name, state } = node;
      const probed = getState(node);
      probed.set(state.target, state.period);
      const maxPeriods = 2 * state.beliefs.size - 1;
      for (const member of state.beliefs.keys()) {
        const periods = state.period - (probed.get(member) ?? 0);
        if (periods > maxPeriods) return `${name} hasn't probed ${member} for ${periods} periods.`;
      }
      return undefined;
    };
  },
};

/** Section 4.2: a suspect is a member until it is declared faulty. */
const membersAreReported: Property<SwimState> = {
  id: "members-are-named",
  description: "A membership query returns exactly the members not considered faulty, including suspects.",
  formerWording: reportedMembersWording,
  watch:
    () =>
    ({ name, state: { beliefs } }, _nodes, _time, _message, event) => {
      const response = event?.sent.find(({ body }) => body.type === "members_ok");
      if (response === undefined) return undefined;
      const { members } = response.body as Body & { readonly members: readonly string[] };
      const mismatch = [...beliefs.values()].find(
        ({ member, status }) => members.includes(member) !== (status !== "faulty"),
      );
      if (mismatch === undefined) return undefined;
      return `${name} considers ${formatUpdate(mismatch)} but ${members.includes(mismatch.member) ? "listed it" : "didn't list it"}.`;
    },
};

/** Whether a member's view of another is accurate. Members outside the core are down. */
function isAccurate({ member, status, incarnation }: Belief, core: readonly Observed<SwimState>[]): boolean {
  const node = core.find(({ name }) => name === member);
  if (node === undefined) return status === "faulty";
  return status === "alive" && incarnation === node.state.incarnation;
}

function createWorkload(size: WorkloadSize): Workload<SwimRequest, SwimReply> {
  return {
    clients: size.clients,
    timeout: milliseconds(300),
    next: (client, k, draws) =>
      k >= size.operations
        ? undefined
        : {
            f: "members",
            key: (client + k) % size.nodes,
            input: null,
            body: { type: "members" },
            // Use round robin, so a permanently failed member isn't queried twice.
            node: (client + k) % size.nodes,
            think: draws.below(milliseconds(300), 0),
          },
    complete: (_invocation, reply) => ({ outcome: "ok", output: reply.members }),
  };
}

export const correctSystem: CorrectSystem<SwimState, Requests, Replies, SwimConfig> = {
  id: "swim",
  title: "SWIM membership",
  description:
    "Each member probes one peer at a time, tries indirect probes before suspecting it, and gives a suspect time to refute before declaring it faulty. Membership updates piggyback on these messages.",
  leavesOut:
    "Joining and leaving (the group is fixed), and choosing random recipients in large groups. A faulty member can come back.",
  source:
    "Das, Gupta, Motivala, SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol, DSN 2002",
  node: swim,
  config: defaultConfig,
  nodes: { default: 4, min: 2, max: 8 },
  clients: 1,
  operations: 4,
  workload: createWorkload,
  latency: { calm: milliseconds(5), drawn: exponential(milliseconds(5), milliseconds(1)) },
  survives: allExceptDiskLoss,
  limits: { down: 8 },
  properties: [
    asTheProtocolSays(
      "incarnations-are-ones-own",
      "beliefs-move-forward",
      "doubts-are-refuted",
      "others-are-asked-first",
      "rounds-are-shuffled",
      "periods-keep-time",
      "nobody-is-left-out",
      "answers-clear-doubts",
      "answers-are-passed-on",
      "news-is-short",
      "told-is-believed",
    ),
    suspicionsEnd,
    faultyAfterSuspicion,
    crashedAreSuspected,
    everyMemberIsProbed,
    membersAreReported,
  ],
  recovers: {
    within: seconds(3),
    // One member may stay down. All the others eventually detect it, and have probed each other since they started.
    core: (nodes) => nodes - 1,
    settled: (core) =>
      core.every(
        ({ state: { period, beliefs } }) =>
          period > beliefs.size && [...beliefs.values()].every((belief) => isAccurate(belief, core)),
      ),
  },
  prompt: { answers: milliseconds(10), settles: milliseconds(5) },
  settings: {
    period: {
      label: "protocol period",
      unit: "ms",
      min: 5,
      max: 10000,
      help: "Each node pings one peer per period.",
    },
    helpers: { label: "helpers", unit: "", min: 0, max: 7, help: "Number of members asked to ping a silent target." },
    suspicion: {
      label: "suspicion timeout",
      unit: "",
      min: 1,
      max: 50,
      help: "Number of periods after which a suspect is declared faulty.",
    },
  },
  measures: {
    metrics: createDetectorMetrics(({ beliefs }: Readonly<SwimState>, name) => beliefs.get(name)?.status === "faulty"),
  },
  sometimes: [
    "a suspicion was refuted",
    "a suspect was declared faulty",
    "a faulty member came back",
    "others reached whom the prober could not",
    "an acknowledgement came too late",
  ],
};
