import { groupBy } from "@fieldbook/kernel";
import type { Operation, Value } from "../../history.ts";
import { countWhile } from "../../models/count-while.ts";
import { toRecordFields } from "../../read/record-fields.ts";
import { showValue } from "../../value.ts";
import { violated } from "../single-pass.ts";
import type { RecordsVerdict } from "../single-pass.ts";
import type { Entry, LogIndex, Partition } from "./log-index.ts";
import { normalizeKey } from "./log-steps.ts";

/** Finds a producer whose records are in the log in a different order than it sent them. */
export function findNonmonotonicSend(log: LogIndex): RecordsVerdict | undefined {
  for (const [process, sends] of groupBy(log.sends, ({ index }) => log.history[index]!.process)) {
    const acknowledged = new Map<Partition, Entry>();
    const latest = new Map<Partition, Entry>();
    for (const send of sends) {
      const { partition, index } = send;
      const offset = log.findOffset(send);
      if (offset === undefined || !log.isCommitted(index)) continue;
      const isInternal = latest.get(partition)?.index === index;
      const before = (isInternal ? latest : acknowledged).get(partition);
      latest.set(partition, send);
      // A send with an unknown outcome may still land after the producer's later sends.
      if (log.history[index]!.outcome === "ok") acknowledged.set(partition, send);
      if (before === undefined || log.findOffset(before)! < offset) continue;
      const message = `Process ${process} sent ${showValue(before.value)} and then ${showValue(send.value)} to ${partition.name}, but they're at offsets ${log.findOffset(before)} and ${offset}.`;
      return violated([before.index, index], message, `${isInternal ? "int-" : ""}nonmonotonic-send`);
    }
  }
  return undefined;
}

interface Consumer {
  /** The last record it consumed from each partition. */
  lastConsumed: Map<Partition, Entry>;
  /** The broker may move a subscribed consumer to another offset between any two operations. */
  isSubscribed: boolean;
}

/** Checks that each consumer polls every record in order, with no gaps or duplicates. */
export class PollOrder {
  /** The number of gaps and duplicates that a rebalance could explain. */
  rebalanceAnomalies = 0;
  readonly #log: LogIndex;
  readonly #offsets = new Map<Partition, readonly number[]>();

  constructor(log: LogIndex) {
    this.#log = log;
  }

  findAnomaly(): RecordsVerdict | undefined {
    const polls = groupBy(this.#log.polls, ({ index }) => index);
    const consumers = new Map<number, Consumer>();
    for (const [index, operation] of this.#log.history.entries()) {
      const consumer = consumers.get(operation.process) ?? { lastConsumed: new Map(), isSubscribed: false };
      consumers.set(operation.process, consumer);
      if (operation.outcome !== "fail") this.#reassign(consumer, operation);
      const anomaly = this.#poll(consumer, operation, polls.get(index) ?? []);
      if (anomaly !== undefined) return anomaly;
    }
    return undefined;
  }

  /** A consumer keeps its offset in each partition that's in both its old and its new assignment. */
  #reassign(consumer: Consumer, { f, input, extra }: Operation): void {
    if (f === "crash") consumer.lastConsumed.clear();
    if (f !== "assign" && f !== "subscribe") return;
    const isReset = consumer.isSubscribed || extra?.["seek-to-beginning?"] === true;
    const assigned = isReset ? new Set<Partition>() : this.#partitions(input);
    consumer.lastConsumed = new Map([...consumer.lastConsumed].filter(([partition]) => assigned.has(partition)));
    consumer.isSubscribed = f === "subscribe";
  }

  #poll(consumer: Consumer, { outcome, extra }: Operation, polls: readonly Entry[]): RecordsVerdict | undefined {
    if (polls.length === 0) return undefined;
    const rebalanced = this.#partitions(toList(extra?.["rebalance-log"]).flatMap(listRebalancedKeys));
    const latest = new Map<Partition, Entry>();
    for (const poll of polls) {
      const isInternal = latest.has(poll.partition);
      const previous = latest.get(poll.partition) ?? consumer.lastConsumed.get(poll.partition);
      latest.set(poll.partition, poll);
      const anomaly = previous && this.#compare(previous, poll, isInternal ? "int-" : "");
      if (anomaly === undefined) continue;
      if (!rebalanced.has(poll.partition) && (isInternal || !consumer.isSubscribed)) return anomaly;
      this.rebalanceAnomalies += 1;
    }
    // A transaction that doesn't commit rewinds the consumer.
    if (outcome === "ok") for (const [partition, poll] of latest) consumer.lastConsumed.set(partition, poll);
    return undefined;
  }

  #compare(before: Entry, poll: Entry, prefix: string): RecordsVerdict | undefined {
    const from = this.#log.findOffset(before);
    const to = this.#log.findOffset(poll);
    if (from === undefined || to === undefined) return undefined;
    const { partition, index } = poll;
    const next = this.#offsetAfter(partition, from);
    if (next === to) return undefined;
    const start = `Process ${this.#log.history[index]!.process} polled ${showValue(before.value)} and then ${showValue(poll.value)} from ${partition.name}`;
    if (to <= from) {
      const message = `${start}, going back from offset ${from} to offset ${to}.`;
      return violated([before.index, index], message, `${prefix}nonmonotonic-poll`);
    }
    const skipped = partition.byOffset.get(next!)!;
    const message = `${start}, skipping ${showValue(skipped.value)} at offset ${next}.`;
    return violated([before.index, skipped.index, index], message, `${prefix}poll-skip`);
  }

  /** Offsets may have gaps, because transaction markers take up offsets too. */
  #offsetAfter(partition: Partition, offset: number): number | undefined {
    const offsets = this.#offsets.get(partition) ?? [...partition.byOffset.keys()].sort((a, b) => a - b);
    this.#offsets.set(partition, offsets);
    return offsets[countWhile(offsets, (other) => other <= offset)];
  }

  #partitions(keys: Value): ReadonlySet<Partition> {
    return new Set(toList(keys).map((key) => this.#log.getPartition(normalizeKey(key))));
  }
}

function toList(value: Value | undefined): readonly Value[] {
  if (value === undefined || value === null) return [];
  if (typeof value !== "object") return [value];
  return value[0] === "#set" ? value.slice(1) : value;
}

function listRebalancedKeys(event: Value): readonly Value[] {
  const fields = toRecordFields(event);
  return toList(fields?.get(":keys") ?? fields?.get("keys"));
}
