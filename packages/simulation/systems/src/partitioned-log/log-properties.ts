/** The log's guarantees to producers and consumers. */
import { createViolation } from "@fieldbook/engine";
import type { Property, Violation } from "@fieldbook/engine";
import { committedRecordsWording, offsetCommitsWording } from "@fieldbook/engine/former-wordings";
import type { ApplicationState } from "./application.ts";
import type { ControllerState } from "./controller.ts";
import { getController, findReplica } from "./log-state.ts";
import type { LogState } from "./log-state.ts";
import type { Entry } from "./log-types.ts";

const describe = ({ value, producer, producerEpoch, sequence }: Entry): string =>
  `${value} (number ${sequence} of ${producer} in epoch ${producerEpoch})`;

/** Checks that an entry can follow the committed ones. */
function findOrderViolation(
  committed: readonly Entry[],
  entry: Entry,
  node: string,
  partition: number,
): Violation | undefined {
  const offset = committed.length;
  const last = committed.findLast(({ producer }) => producer === entry.producer);
  if (committed.some(({ value }) => value === entry.value)) {
    return createViolation(
      "duplicate-record",
      "{node} committed {record} at offset {offset} of partition {partition}, which is a duplicate.",
      { node, record: describe(entry), offset, partition },
    );
  }
  if (last === undefined) return undefined;
  const follows =
    entry.producerEpoch > last.producerEpoch ||
    (entry.producerEpoch === last.producerEpoch && entry.sequence === last.sequence + 1);
  if (follows) return undefined;
  return createViolation(
    "record-out-of-order",
    "{node} committed {record} at offset {offset} of partition {partition}, which comes after {previous}.",
    { node, record: describe(entry), offset, partition, previous: describe(last) },
  );
}

export const committedIsStable: Property<LogState> = {
  id: "committed-stays",
  description:
    "Records below the high watermark are the same on every replica and never change; each appears once, and each producer's records are in order. The high watermark never decreases.",
  formerWording: committedRecordsWording,
  watch() {
    const committed = new Map<number, Entry[]>();
    const checked = new Map<string, string>();
    const watermarks = new Map<string, number>();
    return ({ name, state }) => {
      if (state.role !== "broker") return undefined;
      for (const [partition, { log, highWatermark }] of state.replicas) {
        const location = `${name} ${partition}`;
        const previous = watermarks.get(location) ?? 0;
        if (highWatermark < previous) {
          return createViolation(
            "watermark-fell",
            "{node}'s high watermark fell from {previous} to {watermark} on partition {partition}.",
            { node: name, previous, watermark: highWatermark, partition },
          );
        }
        watermarks.set(location, highWatermark);
        const fingerprint = `${log.length} ${highWatermark} ${state.boots} ${state.known.get(partition)?.epoch}`;
        if (checked.get(location) === fingerprint) continue;
        checked.set(location, fingerprint);
        const agreed = committed.get(partition) ?? [];
        committed.set(partition, agreed);
        for (const [offset, entry] of log.slice(0, highWatermark).entries()) {
          const agreedEntry = agreed[offset];
          if (agreedEntry !== undefined && agreedEntry.value !== entry.value) {
            return createViolation(
              "committed-record-changed",
              "{node} has {record} at offset {offset} of partition {partition}, where {committed} was committed.",
              { node: name, record: describe(entry), offset, partition, committed: describe(agreedEntry) },
            );
          }
          if (agreedEntry !== undefined) continue;
          const violation = findOrderViolation(agreed, entry, name, partition);
          if (violation !== undefined) return violation;
          agreed.push(entry);
        }
      }
      return undefined;
    };
  },
};

export const acknowledgedSurvives: Property<LogState> = {
  id: "acknowledged-stays",
  description: "An acknowledged record is in the leader's log, at the acknowledged offset.",
  judge({ history, nodes }) {
    const { partitions } = getController(nodes).cluster;
    for (const [index, { outcome, key, input, output }] of history.entries()) {
      if (outcome !== "ok") continue;
      const { leader } = partitions.get(Number(key))!;
      const entry = findReplica(nodes, leader, Number(key))?.log[Number(output)];
      if (entry?.value === input) continue;
      const violation = createViolation(
        "acknowledged-record-lost",
        "{record} was acknowledged at offset {offset} of partition {partition}; {leader}, the leader, has {found} there.",
        {
          record: String(input),
          offset: String(output),
          partition: String(key),
          leader,
          found: entry === undefined ? "nothing" : describe(entry),
          isMissing: entry === undefined,
        },
      );
      return { verdict: "violated", ...violation, operations: [index] };
    }
    return { verdict: "holds", message: "All acknowledged records are present." };
  },
};

/** Records the value that applications processed at each offset of each partition. */
function recordProcessed(
  processed: Map<string, number>,
  checkedCounts: Map<string, number>,
  name: string,
  state: Readonly<ApplicationState>,
): Violation | undefined {
  const from = checkedCounts.get(name) ?? 0;
  checkedCounts.set(name, state.processed.length);
  if (state.processed.length < from)
    return createViolation("progress-lost", "{node} has forgotten what it processed.", { node: name });
  for (const [partition, offset, value] of state.processed.slice(from)) {
    const location = `offset ${offset} of partition ${partition}`;
    const earlier = processed.get(location) ?? value;
    processed.set(location, earlier);
    if (earlier !== value)
      return createViolation(
        "processed-record-changed",
        "{node} processed {value} at offset {offset} of partition {partition}, where {earlier} was processed before.",
        { node: name, value, offset, partition, earlier },
      );
  }
  return undefined;
}

export const offsetsFollowProcessing: Property<LogState> = {
  id: "offsets-follow-processing",
  description:
    "A committed offset never decreases and never passes a record that no consumer has processed; only the current generation commits.",
  formerWording: offsetCommitsWording,
  watch() {
    const processed = new Map<string, number>();
    const checkedCounts = new Map<string, number>();
    const committed = new Map<number, number>();
    return ({ name, state }) => {
      if (state.role === "application") return recordProcessed(processed, checkedCounts, name, state);
      if (state.role === "broker") return undefined;
      for (const [partition, previous] of committed) {
        const offset = state.offsets.get(partition)?.offset ?? 0;
        if (offset < previous)
          return createViolation(
            "offset-fell",
            "The offset of partition {partition} went back from {previous} to {offset}.",
            { partition, previous, offset },
          );
      }
      for (const [partition, { offset, generation, member }] of state.offsets) {
        const previous = committed.get(partition) ?? 0;
        committed.set(partition, offset);
        if (offset === previous) continue;
        if (generation !== state.group.generation) {
          return createViolation(
            "stale-generation",
            "{member} committed offset {offset} of partition {partition} for generation {generation}, but the current generation is {current}.",
            { member, offset, partition, generation, current: state.group.generation },
          );
        }
        for (let skippedOffset = previous; skippedOffset < offset; skippedOffset += 1) {
          const location = `offset ${skippedOffset} of partition ${partition}`;
          if (!processed.has(location))
            return createViolation(
              "record-skipped",
              "{member} committed past {location}, which nobody has processed.",
              { member, location },
            );
        }
      }
      return undefined;
    };
  },
};

/** Kreps et al., section 3.3: messages are only redelivered after a consumer crashes. */
export const processedOnce: Property<LogState> = {
  id: "processed-once",
  description: "In one generation, a member processes each record once, however often it fetches it.",
  watch() {
    const checkedCounts = new Map<string, number>();
    const processedKeys = new Set<string>();
    return ({ name, state }) => {
      if (state.role !== "application") return undefined;
      const { boots, generation, processed } = state;
      const from = checkedCounts.get(name) ?? 0;
      if (processed.length === from) return undefined;
      checkedCounts.set(name, processed.length);
      for (const [partition, offset, value] of processed.slice(from)) {
        const location = `${name} ${boots} ${generation} ${partition} ${offset}`;
        if (processedKeys.has(location)) {
          return `${name} processed ${value}, offset ${offset} of partition ${partition}, twice in generation ${generation}.`;
        }
        processedKeys.add(location);
      }
      return undefined;
    };
  },
};

/** Section 3.1: a consumer that acknowledges an offset has received all messages before it. */
export const committedIsNotRedelivered: Property<LogState> = {
  id: "committed-is-not-repeated",
  description: "A later generation never reprocesses records below the group's committed offset.",
  watch() {
    /** The group's committed offsets at the start of each generation. */
    const startOffsets = new Map<number, ControllerState["offsets"]>();
    const checkedCounts = new Map<string, number>();
    return ({ name, state }) => {
      if (state.role === "controller" && !startOffsets.has(state.group.generation)) {
        startOffsets.set(state.group.generation, new Map(state.offsets));
      }
      if (state.role !== "application") return undefined;
      const { generation, processed } = state;
      const from = checkedCounts.get(name) ?? 0;
      if (processed.length === from) return undefined;
      checkedCounts.set(name, processed.length);
      const committed = startOffsets.get(generation);
      const reprocessed = processed
        .slice(from)
        .find(([partition, offset]) => offset < (committed?.get(partition)?.offset ?? 0));
      if (reprocessed === undefined) return undefined;
      const [partition, offset, value] = reprocessed;
      return `${name} processed ${value}, offset ${offset} of partition ${partition}, again in generation ${generation}; ${committed!.get(partition)!.member} had committed it.`;
    };
  },
};
