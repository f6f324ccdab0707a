import type { KeyedRandom, Microseconds } from "@fieldbook/kernel";
import { hashText } from "@fieldbook/kernel";
import type { FactorChange } from "../changes/factor-changes.ts";
import type { Cohort, FieldCondition, RequestFields } from "../request-fields.ts";
import { listValueShares, matchesCondition } from "../request-fields.ts";
import { graphStreams } from "../streams.ts";

/** A value that replaces the declared one for some clients. */
export interface FieldOverride {
  /** The incident's ID, which keys the choice of clients. */
  readonly id: number;
  readonly field: string;
  readonly value: string;
  readonly share: number;
  readonly when: FieldCondition | undefined;
}

/** A traffic change that only applies to some clients. */
export interface ConditionalTraffic extends FactorChange {
  readonly when: FieldCondition;
}

interface FieldTable {
  readonly name: string;
  /** Keys the draws by name, so that adding a field doesn't change the others. */
  readonly key: number;
  readonly shares: ReturnType<typeof listValueShares>;
}

/** A source's clients and their current fields. Only clients that have sent a request take memory. */
export class Population {
  readonly #random: KeyedRandom;
  readonly #source: number;
  /** The number of clients in each cohort and those before it. */
  readonly #ends: readonly number[];
  readonly #tables: readonly (readonly FieldTable[])[];
  readonly #traffic: readonly ConditionalTraffic[];
  readonly #current = new Map<number, RequestFields>();
  #overrides: readonly FieldOverride[] = [];
  #candidates = 0;

  constructor(cohorts: readonly Cohort[], traffic: readonly ConditionalTraffic[], random: KeyedRandom, source: number) {
    this.#random = random;
    this.#source = source;
    this.#traffic = traffic;
    let total = 0;
    this.#ends = cohorts.map(({ clients }) => (total += clients));
    this.#tables = cohorts.map(({ fields }) =>
      Object.entries(fields).map(([name, values]) => ({
        name,
        key: hashText(`${source} ${name}`) >>> 0,
        shares: listValueShares(values),
      })),
    );
  }

  /**
   * Picks the client for the next arrival, or returns −1 to skip it. During a traffic change for some clients, the whole
   * source runs at the higher rate, and the other clients' extra arrivals are skipped.
   */
  nextClient(now: Microseconds): number {
    const candidate = this.#candidates;
    this.#candidates += 1;
    const client = this.#random.below(this.#ends.at(-1)!, graphStreams.client, this.#source, candidate);
    let keepRate = 1;
    for (const { at, until, factor, when } of this.#traffic) {
      if (now < at || now >= until) continue;
      keepRate *= (matchesCondition(this.fieldsOf(client), when) ? factor : 1) / Math.max(1, factor);
    }
    if (keepRate === 1) return client;
    return this.#random.unit(graphStreams.clientThinning, this.#source, candidate) < keepRate ? client : -1;
  }

  /** Returns a client's fields. The object never changes, so a request in progress keeps the values it started with. */
  fieldsOf(client: number): RequestFields {
    const cached = this.#current.get(client);
    if (cached !== undefined) return cached;
    const tables = this.#tables[this.#ends.findIndex((end) => client < end)]!;
    const fields = Object.fromEntries(tables.map((table) => [table.name, this.#draw(table, client)]));
    for (const { id, field, value, share, when } of this.#overrides) {
      if (when !== undefined && !matchesCondition(fields, when)) continue;
      if (this.#random.unit(graphStreams.fieldOverride, id, client) < share) fields[field] = value;
    }
    this.#current.set(client, fields);
    return fields;
  }

  #draw({ key, shares }: FieldTable, client: number): string {
    let remaining = this.#random.unit(graphStreams.field, key, client);
    for (const [value, share] of shares) {
      if (remaining < share) return value;
      remaining -= share;
    }
    return shares.at(-1)![0];
  }

  /** Applies an override on top of the earlier ones. */
  addOverride(override: FieldOverride): void {
    this.#overrides = [...this.#overrides, override];
    this.#current.clear();
  }

  removeOverride(override: FieldOverride): void {
    this.#overrides = this.#overrides.filter((other) => other !== override);
    this.#current.clear();
  }
}
