import type { AnyExperiment, Fault, RunResult, ValuesOf } from "@fieldbook/lab";
import { chainReplicationSystem, choice, defineExperiment, flag, integer, scenario } from "@fieldbook/lab";
import { exponential, milliseconds, seconds } from "@fieldbook/kernel";
import type { FailoverRun, Write } from "./log-shipping-run.ts";
import { clientTimeout, simulateFailover } from "./log-shipping-run.ts";
import type { Recorder } from "@fieldbook/lab/internal";
import { recordLastMinute } from "./replication-events.ts";

const minute = 60;

const waitParameters = {
  waits: choice(
    "a write waits for",
    {
      nobody: "no one (asynchronous)",
      "a-while": "the standby, with a timeout (semi-synchronous)",
      standby: "the standby, without a timeout",
      either: "either of two standbys",
    },
    "a-while",
    "Determines when a write is acknowledged to the user.",
  ),
  patience: integer(
    "standby timeout",
    { unit: "s", default: 10, min: 1, max: 60 },
    "After this, the primary continues without the standby.",
  ),
  away: integer(
    "standby unreachable for",
    { unit: "s", default: 60, min: 0, max: 60 },
    "The time from the link failure to the primary’s crash.",
  ),
  shared: flag(
    "one switch for both standbys",
    false,
    "If there’s a second standby, it becomes unreachable too. Otherwise it has its own link.",
  ),
} as const;
type WaitValues = ValuesOf<typeof waitParameters>;

const count = (writes: readonly Write[], matches: (write: Write) => boolean): number => writes.filter(matches).length;

const isLost = ({ isAcknowledged, survives }: Write): boolean => isAcknowledged && !survives;

/** The link fails, the primary dies, and an operator promotes the standby that's furthest ahead. */
function simulateLastMinute(
  { waits: waitsFor, patience: timeoutSeconds, away: unreachableSeconds, shared }: WaitValues,
  seed: number,
): FailoverRun {
  const standbys = waitsFor === "either" ? 2 : 1;
  const unreachable = shared && standbys === 2 ? ["n2", "n3"] : ["n2"];
  const downtime = { at: seconds(minute), until: seconds(minute + 10) };
  const faults: Fault[] = [
    {
      kind: "partition",
      at: seconds(minute - unreachableSeconds),
      until: downtime.until,
      sides: [["n1"], unreachable],
    },
    { kind: "crash", node: "n1", ...downtime },
    { kind: "operator", command: "promote", nodes: ["n2"], data: null, at: seconds(63), until: seconds(63) },
  ];
  if (standbys === 2) {
    faults.push({
      kind: "operator",
      command: "promote",
      nodes: ["n3"],
      data: null,
      at: seconds(64),
      until: seconds(64),
    });
  }
  const config = {
    standbys,
    copies: waitsFor === "nobody" ? 0 : 1,
    patience: waitsFor === "a-while" ? seconds(timeoutSeconds) : 0,
    votes: standbys,
  };
  const users = { from: 0, until: minute, perSecond: 100, sides: 1 };
  return simulateFailover({ nodes: 1 + standbys, config, faults, ...users, endsAt: minute + 6 }, seed);
}

function runLastMinute(values: WaitValues, seed: number, record?: Recorder): RunResult {
  const { writes, traceHash, events } = simulateLastMinute(values, seed);
  if (record) recordLastMinute(record, writes, minute - values.away, minute);
  const acknowledged = count(writes, ({ isAcknowledged }) => isAcknowledged);
  const lost = count(writes, isLost);
  const message = `${lost} of ${acknowledged} acknowledged writes are lost.`;
  return {
    verdicts: { kept: { verdict: lost === 0 ? "holds" : "violated", message } },
    metrics: { confirmed: acknowledged, lost, refused: writes.length - acknowledged },
    traceHash,
    events,
  };
}

/** A primary's last minute. Anything the promoted standby doesn't have is lost. */
export const lastMinute: AnyExperiment = defineExperiment({
  id: "last-minute",
  title: "An unreachable standby, then a dead primary",
  summary:
    "Users write 100 times per second. The link to the standby fails, and later the primary dies. The standby " +
    "that’s furthest ahead is promoted.",
  leavesOut: "The standby doesn’t come back before the primary dies. Nothing is recovered from the dead disk.",
  parameters: waitParameters,
  properties: { kept: { description: "Every acknowledged write survives the failover." } },
  metrics: {
    confirmed: { label: "acknowledged writes", unit: "", digits: 0 },
    lost: { label: "lost acknowledged writes", unit: "", digits: 0 },
    refused: { label: "writes that timed out", unit: "", digits: 0 },
  },
  run: (values, seed) => runLastMinute(values, seed),
  record: runLastMinute,
  picture(values, seed) {
    const { writes } = simulateLastMinute(values, seed);
    const latencies = Array.from({ length: minute }, () => 0);
    for (const { at, latency } of writes) {
      const second = Math.min(minute - 1, Math.floor(at));
      latencies[second] = Math.max(latencies[second]!, Math.min(latency, clientTimeout));
    }
    return {
      kind: "time-series",
      x: latencies.map((_, second) => second),
      panels: [
        { title: "Maximum write latency", unit: "s", series: [{ label: "latency", role: "run", values: latencies }] },
      ],
      spans: [{ from: minute - values.away, to: minute, label: "the standby is unreachable" }],
      description: `The link fails ${values.away} s before the primary dies.`,
    };
  },
});

const partitionParameters = {
  cut: integer(
    "partition duration",
    { unit: "s", default: 43, min: 0, max: 120 },
    "How long the two sides can’t reach each other.",
  ),
  votes: flag(
    "a third server votes",
    false,
    "It’s on the standby’s side. A primary that doesn’t hear from any other server for 2 s stops accepting writes.",
  ),
} as const;
type PartitionValues = ValuesOf<typeof partitionParameters>;

const partitionStart = 1;

/** A standby takes over after 3 s of silence. */
const simulatePartition = ({ cut: partitionSeconds, votes }: PartitionValues, seed: number): FailoverRun =>
  simulateFailover(
    {
      nodes: votes ? 3 : 2,
      config: {
        standbys: 1,
        copies: 0,
        takeover: seconds(3),
        votes: votes ? 2 : 1,
        stops: votes ? seconds(2) : 0,
      },
      faults:
        partitionSeconds === 0
          ? []
          : [
              {
                kind: "partition",
                at: seconds(partitionStart),
                until: seconds(partitionStart + partitionSeconds),
                sides: [["n1"], votes ? ["n2", "n3"] : ["n2"]],
              },
            ],
      from: partitionStart,
      until: partitionStart + partitionSeconds,
      perSecond: 10,
      sides: 2,
      endsAt: partitionStart + partitionSeconds + 3,
    },
    seed,
  );

/** Two partitioned servers, with users on both sides. */
export const partitionedPair: AnyExperiment = defineExperiment({
  id: "cut-apart",
  title: "A partition between primary and standby",
  summary:
    "Users on each side write ten times per second. A standby that hears nothing for 3 s takes over, and its " +
    "data wins when the partition heals.",
  leavesOut:
    "Users can only reach the server on their own side. The primary acknowledges a write before the standby has " +
    "it.",
  parameters: partitionParameters,
  metrics: {
    gone: { label: "lost acknowledged writes", unit: "", digits: 0 },
    refused: { label: "rejected writes", unit: "", digits: 0 },
    kept: { label: "surviving acknowledged writes", unit: "", digits: 0 },
  },
  run(values, seed) {
    const { writes, traceHash, events } = simulatePartition(values, seed);
    const rejected = count(writes, ({ isAcknowledged }) => !isAcknowledged);
    const lost = count(writes, isLost);
    return {
      verdicts: {},
      metrics: { gone: lost, refused: rejected, kept: writes.length - rejected - lost },
      traceHash,
      events,
    };
  },
  picture(values, seed) {
    const { writes } = simulatePartition(values, seed);
    const acceptedSecondsBySide = [0, 1].map(
      (side) =>
        new Set(
          writes
            .filter((write) => write.side === side && write.isAcknowledged)
            .map(({ at }) => Math.floor(at - partitionStart)),
        ),
    );
    const x = Array.from({ length: values.cut }, (_, second) => second);
    const leaders = x.map(
      (second) => acceptedSecondsBySide.filter((acceptedSeconds) => acceptedSeconds.has(second)).length,
    );
    return {
      kind: "time-series",
      x,
      panels: [
        {
          title: "Servers accepting writes",
          unit: "",
          series: [
            { label: "one", role: "reference", values: x.map(() => 1) },
            { label: "accepting writes", role: "run", values: leaders },
          ],
        },
      ],
      spans: [{ from: 0, to: values.cut, label: "partitioned" }],
      description: `At most ${Math.max(0, ...leaders)} servers accept writes at once.`,
    };
  },
});

/** Chain replication with servers 20 ms apart. A write is acknowledged once all three have it. */
export const readAnyReplica: AnyExperiment = scenario({
  id: "any-copy",
  title: "Reads from any replica",
  summary:
    "Five clients read and write one value for five seconds. A write passes through three servers and is " +
    "acknowledged by the last. Nothing fails.",
  system: chainReplicationSystem,
  properties: ["linearizable"],
  parameters: {
    distance: integer(
      "latency between servers",
      { unit: "ms", default: 20, min: 2, max: 60 },
      "The mean message latency.",
    ),
  },
  setup: ({ distance: latencyMs }) => ({
    nodes: 4,
    clients: 5,
    calls: { pause: milliseconds(200), timeout: seconds(1), writes: 20, asks: ["n2", "n3", "n4"] },
    duration: seconds(5),
    latency: exponential(milliseconds(latencyMs), milliseconds(1)),
    // Timeouts are long enough that no server is declared dead.
    config: { ping: milliseconds(200), deadAfter: seconds(2), lease: seconds(1) },
  }),
});
