import type { Value } from "@fieldbook/check";
import type { Property, TimedOperation } from "@fieldbook/engine";
import { nodeOf } from "../workload.ts";
import type { TestSettings } from "../workload.ts";
import { listEntries } from "./log-properties.ts";
import type { LogEntry } from "./log-properties.ts";
import { toValue } from "./responses.ts";
import type { FieldSchema } from "./responses.ts";

export const offsetsByKey: FieldSchema = {
  description: "an object with an integer offset for each key",
  read(field) {
    if (field === null || typeof field !== "object" || Array.isArray(field)) return undefined;
    return Object.values(field).every(Number.isInteger) ? toValue(field) : undefined;
  },
};

/** Reads the input of a commit, or the output of a list, which starts with the "#map" tag. */
const parseOffsetPairs = (value: Value | undefined): readonly (readonly [key: string, offset: number])[] =>
  ((value ?? []) as readonly unknown[]).filter((item): item is [string, number] => Array.isArray(item));

/**
 * A consumer resumes from the listed offset, so that offset must not be past a message that no client has committed.
 * An older offset is allowed, since it only causes redelivery. So is the offset right after the committed one.
 */
export const committedOffsetsSkipNothing = (settings: TestSettings): Property<unknown> => ({
  id: "committed-offsets-skip-nothing",
  description: "A consumer that resumes from a listed offset doesn't skip any uncommitted message.",
  judge({ history }) {
    const logs = Map.groupBy(listEntries(history), ({ log }) => log);
    for (const entries of logs.values()) entries.sort((a, b) => a.offset - b.offset);
    const commits = history.filter(({ f, outcome }) => f === "commit_offsets" && outcome !== "fail");
    const committed = new Map<string, number>();
    let applied = 0;
    for (const [index, list] of sortOffsetListings(history)) {
      // A commit may take effect as soon as it's sent, even if it's never acknowledged.
      for (; applied < commits.length && commits[applied]!.called < list.returned; applied += 1) {
        for (const [key, offset] of parseOffsetPairs(commits[applied]!.input)) {
          committed.set(key, Math.max(offset, committed.get(key) ?? offset));
        }
      }
      for (const [key, offset] of parseOffsetPairs(list.output)) {
        const highest = committed.get(key);
        const skipped = findSkipped(logs.get(key) ?? [], highest ?? -Infinity, offset);
        if (skipped === undefined) continue;
        const actual = highest === undefined ? "no client had committed one" : `the highest commit was ${highest}`;
        const message = `${nodeOf(settings, list.client)} listed committed offset ${offset} for log ${key}, but ${actual}. A consumer resuming there would skip offset ${skipped.offset}.`;
        return { verdict: "violated", message, operations: [skipped.at, index].toSorted((a, b) => a - b) };
      }
    }
    return { verdict: "holds", message: "No listed offset was ahead of the commits." };
  },
});

const sortOffsetListings = (history: readonly TimedOperation[]): readonly (readonly [number, TimedOperation])[] =>
  [...history.entries()]
    .filter(([, { f, outcome }]) => f === "list_committed_offsets" && outcome === "ok")
    .toSorted(([, a], [, b]) => a.returned - b.returned);

const findSkipped = (entries: readonly LogEntry[], committed: number, listed: number): LogEntry | undefined =>
  listed <= committed + 1 ? undefined : entries.find(({ offset }) => offset > committed && offset < listed);
