import type { AnyExperiment, ValuesOf } from "@fieldbook/lab";
import { choice, defineExperiment, integer } from "@fieldbook/lab";
import { keyedRandom, RunningHash } from "@fieldbook/kernel";
import type { DrawSeries } from "@fieldbook/kernel";

const ppmPerPercent = 10_000;
const orders = 2_000;

const orderParameters = {
  cause: choice(
    "fault",
    { loss: "messages are lost", crash: "the server crashes", slow: "the server pauses" },
    "loss",
    "All three look the same to the shop: no response in time.",
  ),
  lost: integer(
    "message loss",
    { unit: "%", default: 1, min: 1, max: 50 },
    "Applies in each direction, and only when the fault is message loss.",
  ),
} as const;
type OrderValues = ValuesOf<typeof orderParameters>;

/** The server is unavailable for a fifth of each second. An order takes 1 ms to process. */
const downFraction = 0.2;
const processingSeconds = 0.001;

/** Returns whether a timed-out order was executed, or undefined if the shop got a response. */
function wasExecuted({ cause, lost: lossPercent }: OrderValues, draws: DrawSeries, order: number): boolean | undefined {
  if (cause === "loss") {
    if (draws.chance(lossPercent * ppmPerPercent, 2 * order)) return false;
    return draws.chance(lossPercent * ppmPerPercent, 2 * order + 1) ? true : undefined;
  }
  const time = draws.unit(2 * order);
  if (cause === "slow") return time < downFraction / 2 ? true : undefined;
  // The server crashes at time 0. An order that arrived just before was executed but never acknowledged.
  if (time > 1 - processingSeconds) return true;
  return time < downFraction ? false : undefined;
}

/** Measures how many timed-out orders were executed. */
export const timedOutOrders: AnyExperiment = defineExperiment({
  id: "unanswered-orders",
  title: "Orders that time out",
  summary:
    "A shop sends orders to a server and gives up after 100 ms. Either messages are lost, or the server crashes " +
    "or pauses for 200 ms of every second.",
  leavesOut: "Orders don’t queue behind each other. Work that’s interrupted by a crash isn’t resumed.",
  parameters: orderParameters,
  metrics: {
    done: { label: "timed-out orders that were executed", unit: "%", digits: 0 },
    unanswered: { label: "timed-out orders", unit: "%", digits: 1 },
  },
  run(values, seed) {
    const draws = keyedRandom(seed).series(1, 0);
    const hash = new RunningHash();
    let timedOut = 0;
    let executedCount = 0;
    let order = 0;
    // Keep going until there are enough timeouts to estimate a percentage, however rare they are.
    for (; timedOut < orders; order += 1) {
      const executed = wasExecuted(values, draws, order);
      if (executed === undefined) continue;
      timedOut += 1;
      if (executed) executedCount += 1;
      hash.add(executedCount);
    }
    return {
      verdicts: {},
      metrics: { done: (100 * executedCount) / timedOut, unanswered: (100 * timedOut) / order },
      traceHash: hash.digest(),
      events: order,
    };
  },
  picture(values) {
    const points = Array.from({ length: 50 }, (_, index) => {
      const loss = (index + 1) / 100;
      return { x: index + 1, y: (100 * (1 - loss)) / (2 - loss) };
    });
    return {
      kind: "curve",
      title: "Timed-out orders that were executed, by message loss",
      x: { label: "message loss", unit: "%" },
      y: { label: "executed", unit: "%", scale: "linear" },
      series: [{ label: "(1 − p) / (2 − p)", role: "reference", points }],
      here: values.lost,
      description: "A timed-out order was executed if only its response was lost.",
    };
  },
});

const servers = 5;
const timeLimitMs = 60_000;

const electionParameters = {
  patience: integer(
    "minimum election timeout",
    { unit: "ms", default: 150, min: 50, max: 1_000 },
    "A server starts an election after this long without a leader.",
  ),
  spread: integer(
    "timeout jitter",
    { unit: "ms", default: 0, min: 0, max: 300 },
    "Each server adds a random delay of up to this much, chosen again for every election.",
  ),
} as const;
type ElectionValues = ValuesOf<typeof electionParameters>;

/**
 * Returns the time until a leader is elected, in ms. All servers get the old leader's last heartbeat at about the
 * same time.
 */
function simulateElection(
  { patience: minTimeout, spread: jitter }: ElectionValues,
  seed: number,
): { readonly time: number; readonly rounds: number } {
  const random = keyedRandom(seed);
  const sampleLatency = (round: number, from: number, to: number): number => 4 + 2 * random.unit(1, round, from, to);
  // The old leader is gone, but a majority is still counted out of the full cluster.
  let timerStarts = Array.from({ length: servers - 1 }, (_, server) => sampleLatency(0, servers, server));
  for (let round = 1; ; round += 1) {
    const candidacyTimes = timerStarts.map(
      (from, server) => from + minTimeout + jitter * random.unit(2, round, server),
    );
    /** A server that gets a vote request before becoming a candidate itself votes for the first one to ask. */
    const votes = candidacyTimes.map((localTime, server) => {
      const requestTimes = candidacyTimes.map((at, candidate) =>
        candidate === server ? localTime : at + sampleLatency(round, candidate, server),
      );
      return requestTimes.indexOf(Math.min(...requestTimes));
    });
    const winner = votes.find((candidate) => 2 * votes.filter((vote) => vote === candidate).length > servers);
    const time = Math.max(...candidacyTimes) + 12;
    if (winner !== undefined) return { time: candidacyTimes[winner]! + 12, rounds: round };
    if (time > timeLimitMs) return { time: timeLimitMs, rounds: round };
    timerStarts = candidacyTimes;
  }
}

/** Healthy servers that have lost their leader, with varying amounts of election timeout jitter. */
export const identicalTimeouts: AnyExperiment = defineExperiment({
  id: "equal-patience",
  title: "Identical election timeouts",
  summary:
    "The leader of a five-server cluster is gone. Each of the others waits for its timeout and then requests " +
    "votes. Messages take 4 to 6 ms.",
  leavesOut: "A server that has voted waits just as long as a candidate does. Nothing fails during the election.",
  parameters: electionParameters,
  properties: { decides: { description: "A new leader is elected within a minute." } },
  metrics: {
    leaderless: { label: "time without a leader", unit: "s", digits: 1 },
    rounds: { label: "elections", unit: "", digits: 0 },
  },
  run(values, seed) {
    const { time, rounds } = simulateElection(values, seed);
    const hash = new RunningHash();
    hash.add(rounds);
    hash.add(Math.round(time * 1_000));
    const message = `After ${(time / 1_000).toFixed(1)} s and ${rounds} elections, there is ${time < timeLimitMs ? "a" : "no"} new leader.`;
    return {
      verdicts: { decides: { verdict: time < timeLimitMs ? "holds" : "violated", message } },
      metrics: { leaderless: time / 1_000, rounds },
      traceHash: hash.digest(),
      events: rounds * servers,
    };
  },
  picture(values, seed) {
    const spreads = Array.from({ length: 31 }, (_, index) => index * 10);
    const points = spreads.map((jitter) => ({
      x: jitter,
      y: simulateElection({ ...values, spread: jitter }, seed).time / 1_000,
    }));
    return {
      kind: "curve",
      title: "Time without a leader",
      x: { label: "timeout jitter", unit: "ms" },
      y: { label: "without a leader", unit: "s", scale: "logarithmic" },
      series: [{ label: "this run", role: "run", points }],
      here: values.spread,
      description: "A little jitter in each server’s timeout determines whether they can agree on a leader.",
    };
  },
});
