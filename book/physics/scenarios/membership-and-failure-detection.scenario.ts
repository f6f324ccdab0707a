import { keyedRandom, milliseconds, seconds } from "@fieldbook/kernel";
import type { AnyExperiment, Fault } from "@fieldbook/lab";
import { choice, flag, integer, phiAccrualSystem, scenario, swimSystem } from "@fieldbook/lab";
import { smallModel } from "../../modeling/small-model.ts";
import { simulateFailover } from "./log-shipping-run.ts";
import { recordFailover } from "./record-failover.ts";

/** Healthy devices occasionally lose heartbeats, and an alert fires after several in a row. */
export const missedHeartbeats: AnyExperiment = smallModel({
  id: "missed-heartbeats",
  title: "False alarms for healthy devices",
  summary:
    "10,000 healthy access points each send a heartbeat every 30 s for a day. One heartbeat in a hundred is " +
    "lost. Several consecutive losses trigger an alert.",
  leavesOut: "No device actually fails. Losses are independent across devices.",
  parameters: {
    burst: integer("mean loss burst length", { min: 1, max: 20, default: 4 }, "1 means that losses are independent."),
    missed: integer("missed heartbeats before an alert", { min: 1, max: 40, default: 3 }, "The alert threshold."),
  },
  metrics: { alarms: { label: "false alarms per day", unit: "", digits: 0 } },
  chart: { metric: "alarms", parameter: "burst", at: [1, 2, 3, 4, 6, 8, 12, 20] },
  measure({ burst, missed }, seed) {
    const random = keyedRandom(seed);
    const lost = 10_000 * 2_880 * 0.01;
    const continueProbability = Math.max(0.01, 1 - 1 / burst);
    let alarms = 0;
    for (let remaining = lost, run = 0; remaining > 0; run += 1) {
      let length = 1;
      while (random.unit(1, run, length) < continueProbability) length += 1;
      if (length >= missed) alarms += 1;
      remaining -= length;
    }
    return { alarms };
  },
});

const names = Array.from({ length: 8 }, (_, node) => `n${node + 1}`);
const duration = seconds(20);
const memberFaults = {
  no: [],
  deaf: [{ kind: "loss", to: ["n1"], rate: 900_000, at: 0, until: duration }],
  down: [{ kind: "crash", node: "n1", at: 0, until: duration }],
} as const satisfies Record<string, readonly Fault[]>;

/** Eight members monitor each other with SWIM. Measures how often healthy members are missing from their lists. */
export const memberList: AnyExperiment = smallModel({
  id: "member-list",
  title: "Membership lists",
  summary:
    "Eight members monitor each other with SWIM for 20 s. A client queries each member in turn for its list of " +
    "live members.",
  leavesOut: "No one joins or leaves. In larger groups, updates spread more slowly.",
  system: swimSystem.id,
  parameters: {
    loss: integer("message loss", { unit: "%", min: 0, max: 50, default: 0 }, "Between any two members."),
    helpers: integer(
      "indirect probes",
      { min: 0, max: 6, default: 2 },
      "The number of members asked to probe a silent member before it’s suspected.",
    ),
    first: choice(
      "state of the first member",
      { no: "healthy", deaf: "dropping 90% of incoming messages", down: "down" },
      "no",
      "The condition of one of the eight members.",
    ),
  },
  metrics: {
    missing: { label: "lists missing a healthy member", unit: "%", digits: 1 },
    removed: { label: "healthy members removed from a list", unit: "", digits: 1 },
  },
  chart: { metric: "missing", parameter: "loss", at: [0, 5, 10, 15, 20] },
  measure({ loss, helpers, first: firstMember }, seed) {
    const faults: Fault[] = [...memberFaults[firstMember]];
    if (loss > 0) faults.push({ kind: "loss", rate: loss * 10_000, at: 0, until: duration });
    const plan = {
      nodes: names.length,
      clients: 1,
      operations: 1_000,
      config: { helpers },
      faults,
      clocks: [],
      calm: false,
      healedAt: duration,
      recovers: false,
      core: [],
      until: duration,
    };
    const { run } = swimSystem.run(plan, seed, { judge: [], maxEvents: 1_000_000 });
    const healthy = firstMember === "no" ? names : names.slice(1);
    const lists = run.history.flatMap(({ outcome, output, key }) =>
      outcome === "ok" && Array.isArray(output) && healthy.includes(names[Number(key)]!) ? [output] : [],
    );
    const incomplete = lists.filter((list) => healthy.some((name) => !list.includes(name)));
    const removed = healthy.filter((name) => lists.some((list) => !list.includes(name)));
    return { missing: (100 * incomplete.length) / Math.max(1, lists.length), removed: removed.length };
  },
});

/** Three sites. The primary's site is partitioned, and the other two agree to replace it. */
export const prematureFailover: AnyExperiment = smallModel({
  id: "hasty-failover",
  title: "Failover during a short partition",
  summary:
    "A primary in the east ships its log to two other sites. The east is partitioned, and users in the east and " +
    "west each write ten times per second. After the west has heard nothing for a while, the third site agrees " +
    "to promote it.",
  leavesOut: "When the partition heals, the west’s data wins.",
  parameters: {
    cut: integer(
      "partition duration",
      { unit: "s", min: 0, max: 300, default: 43 },
      "How long the east can’t reach the other sites.",
    ),
    patience: integer(
      "failover timeout",
      { unit: "s", min: 1, max: 300, default: 10 },
      "How long the west waits before taking over.",
    ),
    binds: flag(
      "a write needs two sites",
      false,
      "The primary only acknowledges a write once another site has it. Otherwise it acknowledges immediately " +
        "and replicates later.",
    ),
  },
  metrics: {
    lost: { label: "lost acknowledged writes", unit: "", digits: 0 },
    refused: { label: "failed writes", unit: "", digits: 0 },
  },
  chart: { metric: "lost", parameter: "patience", at: [5, 10, 20, 30, 40, 45, 60] },
  measure({ cut: partitionSeconds, patience: timeoutSeconds, binds: needsReplica }, seed, record) {
    const partitionStart = 1;
    const span = { at: seconds(partitionStart), until: seconds(partitionStart + partitionSeconds) };
    const { writes } = simulateFailover(
      {
        nodes: 3,
        config: { standbys: 2, copies: needsReplica ? 1 : 0, takeover: seconds(timeoutSeconds), votes: 2 },
        faults: partitionSeconds === 0 ? [] : [{ kind: "partition", sides: [["n1"], ["n2", "n3"]], ...span }],
        from: partitionStart,
        until: partitionStart + partitionSeconds,
        perSecond: 10,
        sides: 2,
        endsAt: partitionStart + partitionSeconds + 3,
      },
      seed,
    );
    if (record) recordFailover(record, writes, partitionStart, partitionStart + partitionSeconds);
    const lost = writes.filter(({ isAcknowledged, survives }) => isAcknowledged && !survives).length;
    return { lost, refused: writes.filter(({ isAcknowledged }) => !isAcknowledged).length };
  },
});

const partitionAt = seconds(60);

/** A partitioned server reconnects and then really crashes. */
export const crashAfterOutage: AnyExperiment = scenario({
  id: "crash-after-outage",
  title: "A crash after an outage",
  summary:
    "Two servers send each other a heartbeat every second and compare each silence with the last 60 intervals. " +
    "The link between them goes down for a while, and 10 s after it recovers, one of them crashes.",
  system: phiAccrualSystem,
  parameters: {
    outage: integer(
      "outage",
      { unit: "s", min: 0, max: 300, default: 60 },
      "How long the link between the servers is down.",
    ),
  },
  setup({ outage }) {
    const crashedAt = partitionAt + seconds(outage + 10);
    const end = crashedAt + seconds(300);
    return {
      nodes: 2,
      clients: 1,
      calls: { pause: seconds(10), timeout: seconds(1), asks: ["n2"] },
      duration: end,
      measuredFrom: crashedAt,
      config: {
        interval: seconds(1),
        window: 60,
        minDeviation: milliseconds(500),
        maxGap: seconds(5),
      },
      faults: [
        { kind: "partition", sides: [["n1"], ["n2"]], at: partitionAt, until: partitionAt + seconds(outage) },
        { kind: "crash", node: "n1", at: crashedAt, until: end },
      ],
    };
  },
});
