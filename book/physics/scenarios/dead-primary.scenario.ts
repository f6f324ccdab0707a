import { seconds } from "@fieldbook/kernel";
import type { AnyExperiment, Fault } from "@fieldbook/lab";
import { choice, defineExperiment, integer } from "@fieldbook/lab";
import { simulateFailover } from "./log-shipping-run.ts";

const parameters = {
  stops: choice(
    "the standby has stopped",
    { receiving: "receiving the log", applying: "applying the log" },
    "receiving",
    "From then on, it serves the same data to readers.",
  ),
  before: integer("stopped for", { unit: "s", default: 10, min: 0, max: 60 }, "The time until the primary dies."),
} as const;

/** Promotes a standby as PostgreSQL does: it first applies everything it has received. */
export const deadPrimary: AnyExperiment = defineExperiment({
  id: "dead-primary",
  title: "What a failover loses",
  summary:
    "Users write 100 times per second, and writes don’t wait for the standby. The standby stops receiving or " +
    "applying the log. Then the primary dies, and the standby is promoted.",
  leavesOut: "Nothing is recovered from the dead disk. Every write takes the same amount of work.",
  parameters,
  metrics: {
    lost: { label: "lost acknowledged writes", unit: "", digits: 0 },
    lag: { label: "lag reported by the standby", unit: "s", digits: 0 },
  },
  run({ stops, before: stoppedSeconds }, seed) {
    const stopsAt = 5;
    const crashAt = 5 + stoppedSeconds;
    const span = { at: seconds(stopsAt), until: seconds(crashAt + 10) };
    const fault: Fault =
      stops === "receiving"
        ? { kind: "partition", sides: [["n1"], ["n2"]], ...span }
        : { kind: "operator", command: "pause", nodes: ["n2"], data: null, at: span.at, until: span.at };
    const faults: Fault[] = [
      fault,
      { kind: "crash", node: "n1", at: seconds(crashAt), until: span.until },
      {
        kind: "operator",
        command: "promote",
        nodes: ["n2"],
        data: null,
        at: seconds(crashAt + 3),
        until: seconds(crashAt + 3),
      },
    ];
    let lag = 0;
    // Measured as postgres_exporter does: 0 once the standby has applied everything it has received.
    const inspection = {
      at: crashAt,
      inspect: (servers: readonly { log: readonly number[]; applied: number; appliedAt: number }[]) => {
        const { log, applied, appliedAt } = servers[1]!;
        lag = log.length === applied ? 0 : crashAt - appliedAt / seconds(1);
      },
    };
    const users = { from: 0, until: crashAt, perSecond: 100, sides: 1 };
    const config = { standbys: 1, copies: 0, votes: 1 };
    const failover = simulateFailover({ nodes: 2, config, faults, ...users, endsAt: crashAt + 6, inspection }, seed);
    const { writes, traceHash, events } = failover;
    return {
      verdicts: {},
      metrics: { lost: writes.filter(({ isAcknowledged, survives }) => isAcknowledged && !survives).length, lag },
      traceHash,
      events,
    };
  },
  picture({ stops, before: stoppedSeconds }) {
    const x = Array.from({ length: stoppedSeconds + 6 }, (_, second) => second);
    const buildStalenessSeries = (isGrowing: boolean): number[] =>
      x.map((second) => (isGrowing ? Math.max(0, second - 5) : 0));
    return {
      kind: "time-series",
      x,
      panels: [
        {
          title: "Age of the standby’s data",
          unit: "s",
          series: [
            { label: "actual", role: "reference", values: buildStalenessSeries(true) },
            { label: "reported", role: "run", values: buildStalenessSeries(stops === "applying") },
          ],
        },
      ],
      spans: [{ from: 5, to: 5 + stoppedSeconds, label: "the standby has stopped" }],
      description: `The standby stops ${stops} the log ${stoppedSeconds} s before the primary dies.`,
    };
  },
});
