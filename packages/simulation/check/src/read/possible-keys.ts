import { formatLocation } from "../history-error.ts";
import type { TextLocation } from "../history-error.ts";
import type { Value } from "../history.ts";
import { sameValue, valueKey } from "../value.ts";
import type { ValueKey } from "../value.ts";
import type { HistoryEvent } from "./event.ts";
import { isInvocation } from "./fields.ts";
import type { RecordedModel } from "./recorded-model.ts";

type KeyFields = Pick<HistoryEvent, "key" | "extra">;

/** The unrecognized fields that could be a history's key. */
export interface PossibleKeys {
  /** The first operation. */
  readonly location: TextLocation;
  readonly fields: readonly string[];
  /**
   * Those of `fields` that never repeat in a long history, such as request IDs and Jepsen's `:op-index`. As a key, such a
   * field would mean that the test never read anything it wrote, so it doesn't put a pass in doubt.
   */
  readonly ids: readonly string[];
}

/** In a shorter history, a key may well be used only once. */
const minOperationsForId = 100;

/** The values seen in a field that could still be the key. */
interface Candidate {
  readonly first: Value;
  varies: boolean;
  /** Undefined once a value repeats. */
  distinct: Set<ValueKey> | undefined;
}

/**
 * Finds the unrecognized fields that behave like a key. The model has to support keys, and no operation may have one.
 * The field has to be in every invocation, keep its value in the completion, and have several values.
 */
export class PossibleKeyFinder {
  readonly #model: RecordedModel;
  readonly #maxStoredValues: number;
  /** Undefined until the first operation. */
  #candidates: Map<string, Candidate> | undefined;
  #location: TextLocation | undefined;
  /** The fields of each process's open invocation. */
  readonly #invoked = new Map<number, KeyFields["extra"]>();
  #operations = 0;

  /** @param maxStoredValues Bounds memory. A field with more values than this is assumed to repeat. */
  constructor(model: RecordedModel, singleKey: boolean, maxStoredValues = Infinity) {
    this.#model = model;
    this.#maxStoredValues = maxStoredValues;
    if (singleKey || model.partition === undefined || model.keyed === true) this.#candidates = new Map();
  }

  /** Events must be added in chronological order. */
  addEvent(process: number, event: HistoryEvent, location: TextLocation): void {
    if (this.#candidates?.size === 0) return;
    if (isInvocation(event)) {
      this.addOperation(event, location);
      this.#invoked.set(process, event.extra);
      return;
    }
    for (const [name, value] of event.extra ?? []) {
      const invoked = this.#invoked.get(process)?.get(name) ?? null;
      if (value !== null && !sameValue(value, invoked)) this.#candidates?.delete(name);
    }
    this.#invoked.delete(process);
  }

  addOperation({ key, extra }: KeyFields, location: TextLocation): void {
    this.#location ??= location;
    this.#candidates ??= new Map(
      [...(extra ?? [])]
        .filter(([name]) => !this.#isRecognized(name))
        .map(([name, first]) => [name, { first, varies: false, distinct: new Set() }]),
    );
    this.#operations += 1;
    for (const [name, candidate] of this.#candidates) {
      const value = extra?.get(name) ?? null;
      if (value === null || key !== undefined) {
        this.#candidates.delete(name);
        continue;
      }
      candidate.varies ||= !sameValue(value, candidate.first);
      const count = candidate.distinct?.add(valueKey(value)).size ?? 0;
      if (count < this.#operations || count > this.#maxStoredValues) candidate.distinct = undefined;
    }
  }

  /** Whole operations don't use `index` and `time`, but the format has already given those a meaning. */
  #isRecognized(name: string): boolean {
    return name === "index" || name === "time" || this.#model.extraFields?.includes(name) === true;
  }

  /** Returns undefined if no field could be the key. */
  finish(): PossibleKeys | undefined {
    const varying = [...(this.#candidates ?? [])].filter(([, { varies }]) => varies);
    if (varying.length === 0) return undefined;
    const ids = varying.filter(([, { distinct }]) => (distinct?.size ?? 0) >= minOperationsForId);
    return { location: this.#location!, fields: varying.map(([name]) => name), ids: ids.map(([name]) => name) };
  }
}

/** Returns a record whose key consists of these fields' values. A completion that lacks one gets no key. */
export function withKeyFrom<Entry extends KeyFields>(record: Entry, fields: readonly string[]): Entry {
  const key = fields.map((name) => record.extra?.get(name) ?? null);
  return key.includes(null) ? record : { ...record, key };
}

/** Lists the fields that could be the key of a history that passes without one. */
export const withoutIds = ({ fields, ids }: PossibleKeys): readonly string[] =>
  fields.filter((name) => !ids.includes(name));

export const quoteFields = (fields: readonly string[], conjunction: "and" | "or"): string =>
  fields.map((name) => `"${name}"`).join(` ${conjunction} `);

/** Explains why a history that may have an unrecognized key has no verdict. */
export function describePossibleKeys({ fields, location }: PossibleKeys, consequence: string): string {
  const advice =
    fields.length === 1
      ? `If it's the key, rename it to "key". If it's only a label`
      : `If one of them is the key, rename it to "key". If several are, combine them into that field. If they're only labels`;
  return (
    `${formatLocation(location)}: ${quoteFields(fields, "or")} may be the key, and ${consequence}. ` +
    `${advice}, use --single-key (the singleKey option).`
  );
}
