import { hashPlain, sample } from "@fieldbook/kernel";
import type { KeyedRandom, Microseconds } from "@fieldbook/kernel";
import type { LinkFault } from "../faults/fault.ts";
import { streams } from "../determinism/random-streams.ts";

interface ActiveFault {
  readonly index: number;
  /** The fault's random key, which stays the same when other faults are removed. */
  readonly id: number;
  readonly fault: LinkFault;
  readonly from: ReadonlySet<number> | undefined;
  readonly to: ReadonlySet<number> | undefined;
  /** For a bandwidth fault, the time at which each link's queue drains. */
  readonly busy: Map<number, Microseconds>;
}

/**
 * Applies the active link faults to messages. Each decision depends only on the seed, the fault, the link, and the
 * message's sequence number on that link.
 */
export class NetworkConditions {
  readonly #random: KeyedRandom;
  readonly #endpoints: readonly string[];
  #active: readonly ActiveFault[] = [];

  constructor(random: KeyedRandom, endpoints: readonly string[]) {
    this.#random = random;
    this.#endpoints = endpoints;
  }

  get isFaultFree(): boolean {
    return this.#active.length === 0;
  }

  /** Whether messages may overtake each other even on ordered links. */
  get reorders(): boolean {
    return this.#active.some(({ fault }) => fault.kind === "reordering");
  }

  begin(index: number, fault: LinkFault): void {
    const toEndpointSet = (names: readonly string[] | undefined): ReadonlySet<number> | undefined =>
      names === undefined ? undefined : new Set(names.map((name) => this.#endpoints.indexOf(name)));
    const id = hashPlain(fault);
    const active = {
      index,
      id,
      fault,
      from: toEndpointSet(fault.from),
      to: toEndpointSet(fault.to),
      busy: new Map<number, number>(),
    };
    this.#active = [...this.#active, active];
  }

  end(index: number): void {
    this.#active = this.#active.filter((active) => active.index !== index);
  }

  /**
   * Returns the arrival times of a link's k-th message after applying all active faults.
   *
   * @param arrivals The arrival times without faults.
   * @param size Returns the size in bytes. Only called if bandwidth is limited.
   */
  apply(
    from: number,
    to: number,
    k: number,
    time: Microseconds,
    arrivals: readonly Microseconds[],
    size: () => number,
  ): readonly Microseconds[] {
    let result = arrivals;
    const link = from * this.#endpoints.length + to;
    for (const active of this.#active) {
      if (!(active.from?.has(from) ?? true) || !(active.to?.has(to) ?? true)) continue;
      result = this.#applyFault(active, link, k, time, result, size);
    }
    return result;
  }

  #applyFault(
    { fault, id, busy }: ActiveFault,
    link: number,
    k: number,
    time: Microseconds,
    arrivals: readonly Microseconds[],
    size: () => number,
  ): readonly Microseconds[] {
    const random = this.#random;
    switch (fault.kind) {
      case "loss":
        return random.chance(fault.rate, streams.linkFault, id, link, k) ? [] : arrivals;
      case "duplication": {
        const [first] = arrivals;
        if (first === undefined || !random.chance(fault.rate, streams.linkFault, id, link, k)) return arrivals;
        const delay =
          fault.by === undefined
            ? 1 + random.below(2 * Math.max(0, first - time) + 1, streams.linkFaultTime, id, link, k)
            : sample(fault.by, random.unit(streams.linkFaultTime, id, link, k));
        return [...arrivals, first + delay];
      }
      case "delay":
        return arrivals.map((at) => at + sample(fault.by, random.unit(streams.linkFault, id, link, k)));
      case "reordering":
        if (!random.chance(fault.rate, streams.linkFault, id, link, k)) return arrivals;
        return arrivals.map((at) => at + sample(fault.by, random.unit(streams.linkFaultTime, id, link, k)));
      case "clogging":
        // A message that a slow disk delays past the end of the fault isn't held.
        return arrivals.map((at) => Math.max(fault.until, time) + (at - time));
      case "bandwidth": {
        const freeAt = Math.max(time, busy.get(link) ?? 0);
        const sentAt = freeAt + Math.ceil((size() * 1_000_000) / fault.bytesPerSecond);
        busy.set(link, sentAt);
        return arrivals.map((at) => at + sentAt - time);
      }
    }
  }
}
