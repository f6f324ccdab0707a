import { drawSample } from "@fieldbook/kernel";
import type { Distribution, DrawSeries, KeyedRandom, Microseconds } from "@fieldbook/kernel";
import { streams } from "../determinism/random-streams.ts";

/** A link's latency and reliability. Probabilities are integers, in parts per million. */
export interface LinkModel {
  readonly latency: Distribution;
  readonly loss: number;
  /** The probability of a duplicate, which follows the original after a separate latency. */
  readonly duplicate: number;
  /** Whether delivery is FIFO, as on a single connection. Otherwise, latencies are independent. */
  readonly ordered: boolean;
  /** The probability that a message is delayed by `reorderDelay` and can be overtaken, even on an ordered link. */
  readonly reorder: number;
  readonly reorderDelay: Distribution;
}

export interface NetworkModel extends LinkModel {
  /** Latency between clients and nodes. Default: `latency`. */
  readonly clients?: Distribution;
  /** Per-link overrides, by sender and receiver. Later entries take precedence. */
  readonly links?: readonly ({ readonly from: string; readonly to: string } & Partial<LinkModel>)[];
}

/** A fault-free FIFO network with fixed latency. */
export const calmNetwork = (latency: Microseconds): NetworkModel => ({
  latency: { kind: "constant", value: latency },
  loss: 0,
  duplicate: 0,
  ordered: true,
  reorder: 0,
  reorderDelay: { kind: "constant", value: 0 },
});

/** A message's arrival times: none if it's lost, and two if it's duplicated. */
export type Deliveries = readonly Microseconds[];

/** A directed link between two endpoints. */
export class Link {
  readonly #model: LinkModel;
  readonly #loss: DrawSeries;
  readonly #latency: DrawSeries;
  readonly #duplicate: DrawSeries;
  readonly #random: KeyedRandom;
  readonly #linkId: number;
  #sent = 0;
  #lastArrival: Microseconds = 0;

  constructor(model: LinkModel, random: KeyedRandom, number: number) {
    this.#model = model;
    this.#loss = random.series(streams.loss, number);
    this.#latency = random.series(streams.latency, number);
    this.#duplicate = random.series(streams.duplicate, number);
    this.#random = random;
    this.#linkId = number;
  }

  /** Returns the next sequence number and increments it. */
  count(): number {
    this.#sent += 1;
    return this.#sent - 1;
  }

  /** Returns the arrival times of the k-th message, sent at `time`. */
  decide(k: number, time: Microseconds): Deliveries {
    const first = this.first(k, time);
    if (first < 0) return [];
    const second = this.second(k, first);
    return second < 0 ? [first] : [first, second];
  }

  /** Returns the arrival time of the k-th message, sent at `time`, or −1 if it's lost. */
  first(k: number, time: Microseconds): Microseconds {
    const model = this.#model;
    if (this.#loss.chance(model.loss, k)) return -1;
    const arrival = time + drawSample(model.latency, this.#latency, k);
    if (model.reorder > 0 && this.#random.chance(model.reorder, streams.reorder, this.#linkId, k)) {
      return arrival + drawSample(model.reorderDelay, this.#random.series(streams.reorderDelay, this.#linkId), k);
    }
    return model.ordered ? this.#enforceOrder(arrival) : arrival;
  }

  /** Returns the arrival time of its duplicate, or −1 if there is none. The original arrives at `first`. */
  second(k: number, first: Microseconds): Microseconds {
    const model = this.#model;
    if (!this.#duplicate.chance(model.duplicate, k)) return -1;
    const arrival = first + drawSample(model.latency, this.#random.series(streams.duplicateLatency, this.#linkId), k);
    return model.ordered ? this.#enforceOrder(arrival) : arrival;
  }

  #enforceOrder(arrival: Microseconds): Microseconds {
    this.#lastArrival = Math.max(arrival, this.#lastArrival);
    return this.#lastArrival;
  }
}

/**
 * Decides each message's latency, loss, and duplication. A decision depends only on the seed, the link, and the
 * message's sequence number, so traffic on other links can't change it.
 */
export class Network {
  readonly #random: KeyedRandom;
  readonly #endpoints: number;
  readonly #model: LinkModel;
  /** The model for links to or from a client. */
  readonly #clients: LinkModel;
  readonly #firstClient: number;
  readonly #overrides = new Map<number, LinkModel>();
  /** Created on first use. */
  readonly #links: (Link | undefined)[];

  constructor(random: KeyedRandom, model: NetworkModel, endpoints: readonly string[]) {
    this.#random = random;
    this.#endpoints = endpoints.length;
    this.#model = model;
    this.#clients = model.clients === undefined ? model : { ...model, latency: model.clients };
    this.#firstClient = endpoints.filter((name) => name.startsWith("n")).length;
    this.#links = Array.from({ length: endpoints.length * endpoints.length }, () => undefined);
    for (const override of model.links ?? []) {
      const from = endpoints.indexOf(override.from);
      const to = endpoints.indexOf(override.to);
      if (from < 0 || to < 0) throw new RangeError(`Unknown link from ${override.from} to ${override.to}.`);
      this.#overrides.set(from * this.#endpoints + to, { ...model, ...override });
    }
  }

  link(from: number, to: number): Link {
    const number = from * this.#endpoints + to;
    return this.#links[number] ?? this.#open(number);
  }

  #open(number: number): Link {
    const last = Math.max(Math.floor(number / this.#endpoints), number % this.#endpoints);
    const defaultModel = last < this.#firstClient ? this.#model : this.#clients;
    const link = new Link(this.#overrides.get(number) ?? defaultModel, this.#random, number);
    this.#links[number] = link;
    return link;
  }
}
