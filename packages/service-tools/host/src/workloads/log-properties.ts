import { showValue, valueKey } from "@fieldbook/check";
import type { Value, ValueKey } from "@fieldbook/check";
import type { PropertyResult, Property, TimedOperation } from "@fieldbook/engine";
import { isLastCall, nodeOf } from "../workload.ts";
import type { TestSettings } from "../workload.ts";
import { quoteValue } from "./responses.ts";
import { isEmpty, asPollResults } from "./poll-results.ts";

/** A message at an offset in a log. `at` is the index of the operation that observed it. */
export interface LogEntry {
  readonly log: string;
  readonly offset: number;
  readonly message: Value;
  readonly at: number;
}

type History = readonly TimedOperation[];

const succeeded = (f: string) => (operation: TimedOperation) => operation.f === f && operation.outcome === "ok";

/** Every entry that clients observed through sends and polls. */
export function* listEntries(history: History): Iterable<LogEntry> {
  for (const [index, operation] of history.entries()) {
    if (succeeded("send")(operation)) {
      const { key, input, output } = operation;
      yield { log: String(key), offset: Number(output), message: input, at: index };
    } else if (succeeded("poll")(operation)) {
      for (const [log, messages] of asPollResults(operation.output)) {
        for (const [offset, message] of messages) yield { log, offset, message, at: index };
      }
    }
  }
}

const createViolation = (message: string, ...operations: readonly number[]): PropertyResult => ({
  verdict: "violated",
  message,
  operations: [...new Set(operations)].toSorted((a, b) => a - b),
});

/** Finds the first entry that has the same key as an earlier one but differs from it. */
function findConflict(
  history: History,
  getKey: (entry: LogEntry) => ValueKey,
  differs: (a: LogEntry, b: LogEntry) => boolean,
): readonly [LogEntry, LogEntry] | undefined {
  const first = new Map<ValueKey, LogEntry>();
  for (const entry of listEntries(history)) {
    const key = getKey(entry);
    const earlier = first.get(key);
    if (earlier === undefined) first.set(key, entry);
    else if (differs(earlier, entry)) return [earlier, entry];
  }
  return undefined;
}

const oneMessagePerOffset: Property<unknown> = {
  id: "one-message-per-offset",
  description: "Every client sees the same message at a given offset.",
  judge({ history }) {
    const conflict = findConflict(
      history,
      ({ log, offset }) => valueKey([log, offset]),
      (a, b) => valueKey(a.message) !== valueKey(b.message),
    );
    if (conflict === undefined) return { verdict: "holds", message: "Each offset has one message." };
    const [first, second] = conflict;
    const messages = `${quoteValue(first.message)} and ${quoteValue(second.message)}`;
    return createViolation(
      `Offset ${first.offset} of log ${first.log} has two messages: ${messages}.`,
      first.at,
      second.at,
    );
  },
};

const oneOffsetPerMessage: Property<unknown> = {
  id: "one-offset-per-message",
  description: "A message that was sent once appears in its log once.",
  judge({ history }) {
    const conflict = findConflict(
      history,
      ({ log, message }) => valueKey([log, message]),
      (a, b) => a.offset !== b.offset,
    );
    if (conflict === undefined) return { verdict: "holds", message: "Each message has one offset." };
    const [first, second] = conflict;
    const offsets = `${first.offset} and ${second.offset}`;
    return createViolation(
      `Message ${quoteValue(first.message)} of log ${first.log} has two offsets: ${offsets}.`,
      first.at,
      second.at,
    );
  },
};

const noUnexpectedMessages: Property<unknown> = {
  id: "nothing-invented",
  description: "A log only contains messages that clients sent to it.",
  judge({ history }) {
    const sent = new Set(history.flatMap(({ f, key = null, input }) => (f === "send" ? [valueKey([key, input])] : [])));
    for (const { log, message, at } of listEntries(history)) {
      if (sent.has(valueKey([log, message]))) continue;
      return createViolation(`Log ${log} contains message ${quoteValue(message)}, which no client sent to it.`, at);
    }
    return { verdict: "holds", message: "Logs only contain messages that were sent." };
  },
};

/** Offsets may be sparse, but a consumer continues after the last message it received, so it misses a skipped one. */
const nothingSkipped: Property<unknown> = {
  id: "nothing-skipped",
  description: "A poll returns messages in order, starting at the requested offset, without skipping any.",
  judge({ history }) {
    const logs = new Map<string, Map<number, LogEntry>>();
    for (const entry of listEntries(history)) {
      const log = logs.get(entry.log) ?? new Map<number, LogEntry>();
      logs.set(entry.log, log.set(entry.offset, log.get(entry.offset) ?? entry));
    }
    const ordered = new Map([...logs].map(([log, entries]) => [log, [...entries.keys()].toSorted((a, b) => a - b)]));
    for (const [index, operation] of history.entries()) {
      if (!succeeded("poll")(operation)) continue;
      const requested = new Map(operation.input as unknown as readonly (readonly [string, number])[]);
      for (const [log, messages] of asPollResults(operation.output)) {
        const from = requested.get(log) ?? 0;
        const mismatch = findFirstOutOfOrder(
          ordered.get(log) ?? [],
          from,
          messages.map(([offset]) => offset),
        );
        if (mismatch === undefined) continue;
        const { offset, expected } = mismatch;
        const skipped = offset > expected ? logs.get(log)!.get(expected) : undefined;
        const prefix = `A poll of log ${log} from offset ${from} returned offset ${offset}`;
        if (skipped === undefined) return createViolation(`${prefix} again.`, index);
        return createViolation(
          `${prefix} but skipped offset ${expected}, which holds message ${showValue(skipped.message)}.`,
          skipped.at,
          index,
        );
      }
    }
    return { verdict: "holds", message: "No poll skipped a message." };
  },
};

/**
 * @param offsets All of the log's offsets, in ascending order.
 * @returns The first unexpected offset, and the offset that should have been there.
 */
function findFirstOutOfOrder(
  offsets: readonly number[],
  from: number,
  returned: readonly number[],
): { readonly offset: number; readonly expected: number } | undefined {
  const start = lowerBound(offsets, from);
  const position = returned.findIndex((offset, index) => offset !== offsets[start + index]);
  return position === -1 ? undefined : { offset: returned[position]!, expected: offsets[start + position] ?? Infinity };
}

/** Binary search for the index of the first number that's at least `from`. */
function lowerBound(numbers: readonly number[], from: number): number {
  let low = 0;
  let high = numbers.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (numbers[middle]! < from) low = middle + 1;
    else high = middle;
  }
  return low;
}

const sentInOrder: Property<unknown> = {
  id: "sent-in-order",
  description: "A producer's messages to a log get increasing offsets.",
  judge({ history }) {
    const last = new Map<string, number>();
    for (const [index, operation] of history.entries()) {
      if (!succeeded("send")(operation)) continue;
      const { process, key, input, output } = operation;
      const producer = `${process} ${String(key)}`;
      const previous = last.get(producer);
      last.set(producer, index);
      if (previous === undefined || Number(output) > Number(history[previous]!.output)) continue;
      const { input: first, output: offset } = history[previous]!;
      const message = `A client sent ${showValue(first)} and then ${showValue(input)} to log ${String(key)}, but their offsets are ${String(offset)} and ${String(output)}.`;
      return createViolation(message, previous, index);
    }
    return { verdict: "holds", message: "Later messages got higher offsets." };
  },
};

/** The messages that polls returned, with their logs. */
const collectMessages = (polls: History): ReadonlySet<ValueKey> =>
  new Set(
    polls
      .flatMap(({ output }) => asPollResults(output))
      .flatMap(([log, messages]) => messages.map(([, message]) => valueKey([log, message]))),
  );

/** At the end, clients poll every log from the beginning until nothing new comes back. */
const nothingLost = (settings: TestSettings): Property<unknown> => ({
  id: "nothing-lost",
  description: "The final polls return every acknowledged message.",
  judge({ history }) {
    const polls = history.filter(succeeded("poll"));
    const finalPolls = polls.filter((operation) => isLastCall(settings, operation));
    if (finalPolls.every(({ output }) => !isEmpty(asPollResults(output)))) {
      return { verdict: "unknown", message: "No client finished its final polls." };
    }
    const polled = collectMessages(finalPolls);
    const lost = history.flatMap((operation, index) => {
      const { key = null, input } = operation;
      return succeeded("send")(operation) && !polled.has(valueKey([key, input])) ? [index] : [];
    });
    const first = lost[0];
    if (first === undefined) return { verdict: "holds", message: "Every acknowledged message was read." };
    const { key = null, input, output, client } = history[first]!;
    const others = lost.length === 1 ? "" : ` ${lost.length} messages were lost in total.`;
    const qualifier = collectMessages(polls).has(valueKey([key, input])) ? "final " : "";
    const message = `${nodeOf(settings, client)} acknowledged message ${showValue(input)} at offset ${String(output)} of log ${String(key)}, but no ${qualifier}poll returned it.${others}`;
    return createViolation(message, first);
  },
});

/**
 * The Kafka workload's log properties. These are stricter than the `log` model in @fieldbook/check, which can't know
 * where a poll started or whether clients read everything at the end. Here both are known, so an acknowledged message
 * that no poll returns counts as lost.
 */
export const buildLogProperties = (settings: TestSettings): readonly Property<unknown>[] => [
  oneMessagePerOffset,
  oneOffsetPerMessage,
  noUnexpectedMessages,
  nothingSkipped,
  sentInOrder,
  nothingLost(settings),
];
