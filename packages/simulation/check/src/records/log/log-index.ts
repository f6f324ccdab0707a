import type { History, Value } from "../../history.ts";
import { showValue, valueKey } from "../../value.ts";
import type { ValueKey } from "../../value.ts";
import type { LogRecord, LogStep } from "./log-steps.ts";

/** A record, with the operation that sent or polled it. */
export interface Entry extends LogRecord {
  /** The operation's index in the history. */
  readonly index: number;
  readonly partition: Partition;
}

/** Everything the history shows about one key. All maps but `byOffset` are keyed by value. */
export interface Partition {
  /** "key 1" */
  readonly name: string;
  readonly sends: Map<ValueKey, Entry>;
  /** The first successful poll of each value. */
  readonly polled: Map<ValueKey, Entry>;
  /** The first entry that gives each value's offset. */
  readonly byValue: Map<ValueKey, Entry>;
  readonly byOffset: Map<number, Entry>;
}

/** A history's sends and polls, indexed by key, value, and offset. */
export class LogIndex {
  readonly history: History;
  readonly sends: Entry[] = [];
  /** Includes polls in aborted transactions, because a consumer must never be given bad data. */
  readonly polls: Entry[] = [];
  /** The polls, and the sends that committed. An aborted send may have had its offset reused. */
  readonly inLog: readonly Entry[];
  /** Two sends of the same value to one key, if there are any. They make polls ambiguous. */
  duplicateSend: readonly [Entry, Entry] | undefined;
  readonly #partitions = new Map<ValueKey, Partition>();
  readonly #observed = new Set<number>();

  /** @param steps Each operation's steps. */
  constructor(history: History, steps: readonly (readonly LogStep[])[]) {
    this.history = history;
    for (const [index, operationSteps] of steps.entries()) {
      for (const { kind, records } of operationSteps) {
        const entries = kind === "send" ? this.sends : this.polls;
        for (const record of records) entries.push({ ...record, index, partition: this.getPartition(record.key) });
      }
    }
    for (const send of this.sends) this.#addSend(send);
    for (const poll of this.polls) {
      if (history[poll.index]!.outcome !== "ok") continue;
      setIfAbsent(poll.partition.polled, valueKey(poll.value), poll);
      const send = this.findSend(poll);
      if (send !== undefined) this.#observed.add(send.index);
    }
    const committed = this.sends.filter(({ index }) => this.isCommitted(index));
    this.inLog = [...committed, ...this.polls].sort((a, b) => a.index - b.index);
    for (const entry of this.inLog) {
      if (entry.offset === undefined) continue;
      setIfAbsent(entry.partition.byValue, valueKey(entry.value), entry);
      setIfAbsent(entry.partition.byOffset, entry.offset, entry);
    }
  }

  /** An operation with an unknown outcome committed if any record it sent was polled. */
  isCommitted(index: number): boolean {
    const { outcome } = this.history[index]!;
    return outcome === "ok" || (outcome === "open" && this.#observed.has(index));
  }

  findSend({ partition, value }: Entry): Entry | undefined {
    return partition.sends.get(valueKey(value));
  }

  /** Returns the record's offset, even if only another operation reported it. */
  findOffset({ partition, value }: Entry): number | undefined {
    return partition.byValue.get(valueKey(value))?.offset;
  }

  getPartition(key: Value): Partition {
    let partition = this.#partitions.get(valueKey(key));
    if (partition === undefined) {
      const name = `key ${showValue(key)}`;
      partition = { name, sends: new Map(), polled: new Map(), byValue: new Map(), byOffset: new Map() };
      this.#partitions.set(valueKey(key), partition);
    }
    return partition;
  }

  #addSend(send: Entry): void {
    const hasFailed = ({ index }: Entry): boolean => this.history[index]!.outcome === "fail";
    const earlier = this.findSend(send);
    if (earlier === undefined || hasFailed(earlier)) send.partition.sends.set(valueKey(send.value), send);
    else if (!hasFailed(send)) this.duplicateSend ??= [earlier, send];
  }
}

function setIfAbsent<Key>(map: Map<Key, Entry>, key: Key, entry: Entry): void {
  if (!map.has(key)) map.set(key, entry);
}
