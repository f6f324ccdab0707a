import type { Account } from "@fieldbook/input";
import { UserError } from "@fieldbook/kernel";
import type { Call } from "@fieldbook/load";
import type { Scalar } from "yaml";
import { guess } from "../document/guesses.ts";
import { baseRate } from "../document/size-guesses.ts";

/** A file that can't be imported. The message says why, and what to do instead. */
export class ImportError extends UserError {
  override readonly name = "ImportError";
}

/** A source's mean latency in the traces and in the unloaded model. */
export interface SourceLatency {
  readonly source: string;
  /** The number of traced requests. */
  readonly requests: number;
  readonly tracesMs: number;
  /** NaN if no request succeeded. */
  readonly modelMs: number;
}

/** The measurements that a source's model has to reproduce. */
export interface TracedSource extends Omit<SourceLatency, "modelMs"> {
  readonly visitsPerRequest: number;
  /** Each request's latency in µs. */
  readonly durations: readonly number[];
  /** The call that starts its requests. */
  readonly entry: Pick<Call, "to" | "request">;
  /** The services that each request reaches. */
  readonly reached: readonly ReadonlySet<string>[];
}

/** A human-readable summary of an import. */
export interface ImportNotes {
  readonly summary: string;
  /** Numbers that the file doesn't contain. */
  readonly guessed: readonly string[];
  /** Parts of the file that the graph doesn't model. */
  readonly omitted: readonly string[];
  /** Calls that the file doesn't show, and times that the graph doesn't reproduce. The user has to resolve them. */
  readonly unknown?: readonly string[];
  /** How each span or container was handled. */
  readonly input?: readonly Account[];
  /** Only set for traces. */
  readonly latency?: readonly SourceLatency[];
}

export type Fields = Readonly<Record<string, unknown>>;

/** A graph's sources and services, as they're written in YAML. */
export interface Draft extends ImportNotes {
  readonly input: readonly Account[];
  readonly sources: Fields;
  readonly services: Fields;
  readonly traced?: readonly TracedSource[];
}

/** Guesses a source's part of the load, since no input format records it. */
export const guessArrivals = (fraction: number): Scalar =>
  guess(`poisson ${Math.max(0.01, Number((baseRate * fraction).toPrecision(2)))}/s`);

// Imported files are untyped and often incomplete, so these return an empty value for the wrong type.
export const asFields = (value: unknown): Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value) ? (value as Fields) : {};

export const asList = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

export const asText = (value: unknown): string =>
  typeof value === "string" || typeof value === "number" ? String(value) : "";

/** Returns a function that maps each label to a valid name, avoiding collisions. `key` tells equal labels apart. */
export function createNamer(): (label: string, key?: string) => string {
  const names = new Map<string, string>();
  const taken = new Set<string>();
  return (label, key = label) => {
    const existing = names.get(key);
    if (existing !== undefined) return existing;
    const cleaned = label.replaceAll(/[^\w-]+/g, "-").replaceAll(/^-|-$/g, "");
    const stem = (/^[a-z]/i.test(cleaned) ? cleaned : `service-${cleaned}`.replace(/-$/, "")).slice(0, 50);
    let name = stem;
    for (let number = 2; taken.has(name) || name in Object.prototype; number += 1) name = `${stem}-${number}`;
    names.set(key, name);
    taken.add(name);
    return name;
  };
}

/** Returns one note that lists some items, or no note if there aren't any. */
export function formatNote(intro: string, items: Iterable<string>): string[] {
  const unique = [...new Set(items)].toSorted();
  const more = unique.length > 20 ? `, and ${unique.length - 20} more` : "";
  return unique.length === 0 ? [] : [`${intro}: ${unique.slice(0, 20).join(", ")}${more}.`];
}

const maxServices = 200;

export function assertSize(services: number, hint: string): void {
  if (services > maxServices)
    throw new ImportError(`It has ${services} services; the limit is ${maxServices}. ${hint}`);
}

/** A call graph that rejects cycles, which a service graph can't have. */
export class AcyclicCalls {
  readonly #callees = new Map<string, Set<string>>();
  /** The rejected calls, such as "orders → gateway". */
  readonly rejected = new Set<string>();

  /** Adds a call unless it would create a cycle. Returns whether the call is in the graph. */
  add(from: string, to: string): boolean {
    const callees = this.#callees.get(from) ?? new Set();
    if (callees.has(to)) return true;
    const label = `${from} → ${to}`;
    if (this.rejected.has(label)) return false;
    const reached = new Set([to]);
    for (const name of reached) for (const next of this.#callees.get(name) ?? []) reached.add(next);
    if (reached.has(from)) this.rejected.add(label);
    else this.#callees.set(from, callees.add(to));
    return !reached.has(from);
  }
}
