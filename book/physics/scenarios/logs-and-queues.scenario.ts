import { keyedRandom, naturalLogarithm } from "@fieldbook/kernel";
import type { KeyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { choice, flag, integer } from "@fieldbook/lab";
import { smallModel } from "../../modeling/small-model.ts";
import { createTopicRecorder } from "./poison-message-events.ts";

const exponential = (random: KeyedRandom, mean: number, stream: number, a: number, b = 0): number =>
  -naturalLogarithm(1 - random.unit(stream, a, b)) * mean;

const order = choice(
  "offset is committed",
  { first: "before the payments are made", last: "after the payments are made" },
  "last",
  "After a crash, the consumer resumes from the committed offset.",
);

/** A consumer that makes payments from a log and crashes once a day. */
export const offsetCommits: AnyExperiment = smallModel({
  id: "payments-from-a-log",
  title: "A consumer that crashes once a day",
  summary:
    "A consumer reads payments from a log in batches, makes them one by one, and commits its offset. Once a day " +
    "it crashes at a random time, and a new consumer resumes from the committed offset. The run covers one " +
    "year.",
  leavesOut: "A slow or unavailable bank.",
  parameters: {
    batch: integer("batch size", { min: 1, max: 500, default: 10 }, "The offset is committed once per batch."),
    order,
    key: flag("idempotency keys", false, "Each payment has a key, and the bank ignores keys it has already seen."),
  },
  metrics: {
    lost: { label: "payments never made", unit: "", digits: 0 },
    twice: { label: "payments made twice", unit: "", digits: 0 },
  },
  chart: { metric: "twice", parameter: "batch", at: [1, 10, 50, 100, 200, 500] },
  measure({ batch, order: commitOrder, key }, seed) {
    const random = keyedRandom(seed);
    let lost = 0;
    let duplicates = 0;
    for (let day = 0; day < 365; day += 1) {
      // A payment takes effect halfway through its processing time.
      const paid = Math.floor(random.unit(1, day) * batch + 0.5);
      if (commitOrder === "first") lost += batch - paid;
      else if (!key) duplicates += paid;
    }
    return { lost, twice: duplicates };
  },
});

/** Jobs that outlast the visibility timeout. */
export const visibilityTimeout: AnyExperiment = smallModel({
  id: "hidden-messages",
  title: "Visibility timeout",
  summary:
    "A queue delivers each message to a worker and hides it from the others for a while. If it hasn’t been " +
    "deleted by then, it’s redelivered to another worker. There are 1,000 messages with varying processing " +
    "times.",
  leavesOut: "Crashes, and periods when every worker is busy.",
  parameters: {
    hidden: integer(
      "visibility timeout",
      { unit: "s", min: 1, max: 600, default: 30 },
      "How long a message stays hidden from other workers.",
    ),
    work: integer(
      "mean processing time",
      { unit: "s", min: 1, max: 120, default: 20 },
      "Many messages take less time, and a few take much longer.",
    ),
    extends: flag("extend the timeout", false, "A worker that’s still busy extends its message’s timeout."),
  },
  metrics: { repeated: { label: "messages processed more than once", unit: "%", digits: 0 } },
  chart: { metric: "repeated", parameter: "hidden", at: [10, 20, 30, 60, 90, 120] },
  measure(values, seed) {
    const random = keyedRandom(seed);
    const messages = 1_000;
    let repeated = 0;
    for (let message = 0; message < messages; message += 1) {
      const work = exponential(random, values.work, 1, message);
      let visibleAt = values.hidden;
      // A worker extends the timeout halfway through, and each extension resets it in full.
      const pause = values.extends ? values.hidden / 2 : Infinity;
      for (let extendAt = pause; extendAt < work && extendAt < visibleAt; extendAt += pause)
        visibleAt = extendAt + values.hidden;
      if (work > visibleAt) repeated += 1;
    }
    return { repeated: (100 * repeated) / messages };
  },
});

/** One record that crashes every consumer that reads it. */
export const poisonMessage: AnyExperiment = smallModel({
  id: "one-bad-record",
  title: "A poison message",
  summary:
    "A topic has eight partitions, each receiving 10 records per second. After a minute, one record crashes its " +
    "consumer. When the group detects the crash, it reassigns the partitions. A crashed consumer restarts after " +
    "10 s, then 20 s, then 40 s, and so on up to a limit, as in Kubernetes. The run covers one hour.",
  leavesOut: "Engineers who step in within the hour.",
  parameters: {
    readers: integer(
      "consumers",
      { min: 1, max: 8, default: 4 },
      "The consumers divide the partitions among themselves.",
    ),
    tries: integer(
      "dead-letter queue after",
      { unit: "attempts", min: 0, max: 50, default: 0, zero: "never" },
      "0 means never.",
    ),
    noticed: integer(
      "crash detected after",
      { unit: "s", min: 1, max: 600, default: 10 },
      "This is session.timeout.ms in Kafka, 45 s by default.",
    ),
    pause: integer(
      "maximum restart delay",
      { unit: "s", min: 10, max: 600, default: 300 },
      "300 s by default in Kubernetes.",
    ),
  },
  metrics: { done: { label: "records processed within the hour", unit: "%", digits: 0 } },
  chart: { metric: "done", parameter: "readers", at: [1, 2, 3, 4, 6, 8] },
  measure(
    { readers: consumerCount, tries: maxAttempts, noticed: detectionSeconds, pause: maxRestartDelay },
    seed,
    record,
  ) {
    const random = keyedRandom(seed);
    const partitions = 8;
    const hour = 3_600;
    const rate = 10;
    const consumers = Array.from({ length: consumerCount }, () => ({ crashedAt: -Infinity, upAt: 0, crashes: 0 }));
    const backlog = Array.from({ length: partitions }, () => 0);
    let processed = 0;
    let attempts = 0;
    const recordSecond = record && createTopicRecorder(record, rate);
    for (let second = 0; second < hour; second += 1) {
      // The group keeps assigning partitions to a crashed consumer until it detects the crash.
      const group = consumers.filter(({ crashedAt, upAt }) => second >= upAt || second < crashedAt + detectionSeconds);
      // Records processed before the poison message still count.
      for (let partition = partitions - 1; partition >= 0; partition -= 1) {
        backlog[partition]! += rate;
        const consumer = group[partition % Math.max(1, group.length)];
        if (consumer === undefined || second < consumer.upAt) continue;
        if (partition === 0 && second >= 60 && (maxAttempts === 0 || attempts < maxAttempts)) {
          attempts += 1;
          if (second - consumer.upAt > 600) consumer.crashes = 0;
          const pause = Math.min(maxRestartDelay, 10 * 2 ** consumer.crashes) + random.below(3, 1, attempts);
          Object.assign(consumer, { crashedAt: second, upAt: second + pause, crashes: consumer.crashes + 1 });
          continue;
        }
        const batch = Math.min(backlog[partition]!, 2 * rate);
        backlog[partition]! -= batch;
        processed += batch;
      }
      recordSecond?.(second, { consumers, group, backlog });
    }
    return { done: (100 * processed) / (hour * rate * partitions) };
  },
});

/** An update and its correction, both in flight while partitions are added. */
export const morePartitions: AnyExperiment = smallModel({
  id: "more-partitions",
  title: "Adding partitions to a log",
  summary:
    "Every second, a site sets a new Wi-Fi password and then corrects it, 30 s later on average. Updates " +
    "go through a topic whose consumers are lagging. The topic grows from 8 partitions to 12, and a record’s " +
    "partition is its key modulo the partition count.",
  leavesOut: "Old partitions with different amounts of lag.",
  parameters: {
    behind: integer(
      "consumer lag",
      { unit: "s", min: 0, max: 600, default: 60 },
      "Applies to the eight old partitions.",
    ),
    revisions: flag("reject stale revisions", false, "Each update carries an increasing revision number."),
  },
  metrics: { wrong: { label: "sites with the wrong password", unit: "", digits: 0 } },
  chart: { metric: "wrong", parameter: "behind", at: [0, 10, 30, 60, 120, 300] },
  measure({ behind: lag, revisions }, seed) {
    const random = keyedRandom(seed);
    const span = 600;
    let reordered = 0;
    let at = 0;
    // Partitions are added at the end of the period, so only pairs of updates that straddle that time can be
    // reordered.
    for (let site = 0; ; site += 1) {
      at += exponential(random, 1, 1, site);
      if (at > span) return { wrong: reordered };
      const corrected = at + exponential(random, 30, 2, site);
      const key = random.u32(3, site);
      const applyTime = (time: number): number => {
        const partition = key % (time < span ? 8 : 12);
        return time + (partition < 8 ? lag : 0);
      };
      if (!revisions && applyTime(corrected) < applyTime(at)) reordered += 1;
    }
  },
});
