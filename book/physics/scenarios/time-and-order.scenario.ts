import { keyedRandom, naturalLogarithm } from "@fieldbook/kernel";
import type { KeyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { choice, flag, integer } from "@fieldbook/lab";
import { smallModel } from "../../modeling/small-model.ts";
import { recordTimestamps } from "./record-timestamps.ts";
import type { StampedWrite } from "./record-timestamps.ts";

const clock = choice(
  "timestamp source",
  { wall: "wall clock", hybrid: "hybrid logical clock" },
  "wall",
  "A hybrid clock never falls behind a timestamp its server has seen.",
);

const exponential = (random: KeyedRandom, mean: number, stream: number, a: number, b = 0): number =>
  -naturalLogarithm(1 - random.unit(stream, a, b)) * mean;

/** One write with a future timestamp, followed by twelve writes on servers with accurate clocks. */
export const fastClock: AnyExperiment = smallModel({
  id: "fast-clock",
  title: "One clock is fast",
  summary:
    "A server with a fast clock writes a setting once. Twelve writes then reach other servers, over a minute " +
    "by default. The latest timestamp wins.",
  leavesOut: "Replication is instant, and the clock stays wrong for the whole run.",
  parameters: {
    ahead: integer(
      "clock ahead by",
      { unit: "s", min: 0, max: 120, step: 5, default: 60 },
      "The error in one server’s clock.",
    ),
    clock,
    every: integer(
      "time between writes",
      { unit: "s", min: 1, max: 60, default: 5 },
      "The average for the twelve later writes.",
    ),
  },
  metrics: { lost: { label: "acknowledged writes lost", unit: "%", digits: 0 } },
  chart: { metric: "lost", parameter: "ahead", at: [0, 15, 30, 45, 60, 75] },
  measure(values, seed, record) {
    const random = keyedRandom(seed);
    const stamped: StampedWrite[] = [];
    const writes = 12;
    let newest = values.ahead * 1_000;
    let lost = 0;
    for (let write = 0; write < writes; write += 1) {
      const now = (write + random.unit(1, write)) * (values.every * 1_000);
      const timestamp = values.clock === "hybrid" ? Math.max(now, newest + 1) : now;
      if (record) stamped.push({ now, timestamp, isKept: timestamp > newest });
      if (timestamp > newest) newest = timestamp;
      else lost += 1;
    }
    if (record) recordTimestamps(record, values.ahead * 1_000, stamped);
    return { lost: (100 * lost) / writes };
  },
});

/** Twenty servers exchange messages, and their logs are merged by timestamp. */
export const sortedLog: AnyExperiment = smallModel({
  id: "sorted-log",
  title: "A log sorted by time",
  summary: "Twenty servers exchange 1,000 messages with a mean latency of 2 ms and log every send and receive.",
  leavesOut: "Clock errors are uniformly distributed and constant during the run.",
  parameters: {
    error: integer(
      "maximum clock error",
      { unit: "ms", min: 0, max: 100, default: 5 },
      "How far ahead or behind a clock can be.",
    ),
    clock,
  },
  metrics: { backwards: { label: "messages logged as received before sent", unit: "%", digits: 0 } },
  chart: { metric: "backwards", parameter: "error", at: [0, 1, 2, 5, 10, 20, 50] },
  measure(values, seed) {
    const random = keyedRandom(seed);
    const servers = 20;
    const messages = 1_000;
    const errors = Array.from({ length: servers }, (_, server) => (2 * random.unit(1, server) - 1) * values.error);
    const lastTimestamps = errors.map(() => -Infinity);
    const sent: number[] = [];
    const events = Array.from({ length: messages }, (_, message) => {
      const from = random.below(servers, 2, message);
      const to = (from + 1 + random.below(servers - 1, 3, message)) % servers;
      const at = random.unit(4, message) * 5_000;
      const arrivesAt = at + 0.5 + exponential(random, 1.5, 5, message);
      return [
        { message, at, server: from, isReceive: false },
        { message, at: arrivesAt, server: to, isReceive: true },
      ];
    }).flat();
    let inverted = 0;
    for (const { message, at, server, isReceive } of events.toSorted((a, b) => a.at - b.at)) {
      let timestamp = at + errors[server]!;
      if (values.clock === "hybrid") {
        timestamp = Math.max(
          timestamp,
          lastTimestamps[server]! + 0.001,
          isReceive ? sent[message]! + 0.001 : -Infinity,
        );
        lastTimestamps[server] = timestamp;
      }
      if (!isReceive) sent[message] = timestamp;
      else if (timestamp < sent[message]!) inverted += 1;
    }
    return { backwards: (100 * inverted) / messages };
  },
});

/** Administrators open one settings page, change a field, and save the whole page. Every clock is perfect. */
export const settingsPage: AnyExperiment = smallModel({
  id: "settings-page",
  title: "Concurrent edits to one page",
  summary:
    "For thirty business days, each administrator opens the settings every half hour, changes one field, and " +
    "saves the whole page two minutes later on average.",
  leavesOut: "The administrators don’t coordinate, and each changes a different field.",
  parameters: {
    people: integer("administrators", { min: 1, max: 20, default: 5 }, "The number of people editing the same page."),
    versions: flag("optimistic locking", false, "A save based on an older version is rejected."),
  },
  metrics: {
    overwritten: { label: "saves that overwrite someone else's change", unit: "%", digits: 0 },
    refused: { label: "rejected saves", unit: "%", digits: 0 },
  },
  chart: { metric: "overwritten", parameter: "people", at: [1, 2, 3, 5, 8, 12, 20] },
  measure({ people, versions: checksVersion }, seed) {
    const random = keyedRandom(seed);
    const minutes = 30 * 480;
    const visit = (person: number, visits: number, after: number, meanGap: number) => {
      const openedAt = after + exponential(random, meanGap, 1, person, visits);
      return { person, visits, openedAt, savedAt: openedAt + exponential(random, 2, 2, person, visits) };
    };
    const open = Array.from({ length: people }, (_, person) => visit(person, 0, 0, 30));
    const count = { saved: 0, overwritten: 0, rejected: 0 };
    let lastSave = -1;
    for (;;) {
      const next = open.reduce((first, candidate) => (candidate.savedAt < first.savedAt ? candidate : first));
      if (next.savedAt > minutes) break;
      const isStale = lastSave > next.openedAt;
      const isRejected = isStale && checksVersion;
      if (isRejected) count.rejected += 1;
      else {
        count.saved += 1;
        if (isStale) count.overwritten += 1;
        lastSave = next.savedAt;
      }
      // A rejected writer immediately rereads the new version.
      open[next.person] = visit(next.person, next.visits + 1, next.savedAt, isRejected ? 0 : 30);
    }
    const toPercent = (amount: number): number => (100 * amount) / Math.max(1, count.saved + count.rejected);
    return { overwritten: toPercent(count.overwritten), refused: toPercent(count.rejected) };
  },
});

/** One service writes, then calls another, which writes to a different server. */
export const externalCausality: AnyExperiment = smallModel({
  id: "hidden-message",
  title: "A call that the database never sees",
  summary:
    "A service writes, waits for the response, and calls another service, which writes to a different server 1 " +
    "ms later. There are 1,000 pairs of writes.",
  leavesOut: "Clock errors are uniformly distributed. Apart from the commit wait, responses take no time.",
  parameters: {
    error: integer(
      "maximum clock error",
      { unit: "ms", min: 0, max: 20, default: 4 },
      "How far ahead or behind a clock can be.",
    ),
    waits: flag("commit wait", false, "A write is only acknowledged once its timestamp is in the past on every clock."),
  },
  metrics: { reversed: { label: "later writes with the earlier timestamp", unit: "%", digits: 0 } },
  chart: { metric: "reversed", parameter: "error", at: [0, 1, 2, 4, 7, 12, 20] },
  measure({ error, waits: commitWait }, seed) {
    const random = keyedRandom(seed);
    const pairs = 1_000;
    let reversed = 0;
    for (let pair = 0; pair < pairs; pair += 1) {
      const first = (2 * random.unit(1, pair) - 1) * error;
      const second = 1 + (commitWait ? 2 * error : 0) + (2 * random.unit(2, pair) - 1) * error;
      if (second < first) reversed += 1;
    }
    return { reversed: (100 * reversed) / pairs };
  },
});
