import type { KeyedRandom, Microseconds } from "@fieldbook/kernel";
import type { ZoneLink } from "../declaration.ts";
import type { DurationSampler } from "../durations/duration-sampler.ts";
import { createDurationSampler } from "../durations/duration-sampler.ts";
import type { Attempt } from "../records.ts";
import type { Instance, Service } from "../services/service.ts";
import { graphStreams } from "../streams.ts";
import type { CallSite } from "./call-site.ts";

export interface LinkLatencies {
  readonly out: DurationSampler;
  readonly back: DurationSampler;
}

/** Network effects on a message: the call's own latency, links between zones, and incidents. */
export class Network {
  /** Keyed by `from * zones.length + to`, using zone indexes. */
  readonly #links = new Map<number, LinkLatencies>();
  readonly #zones: readonly string[];
  readonly #partitions = new Set<readonly [string, string]>();
  readonly #addedLatencies = new Map<Service, LinkLatencies[]>();

  constructor(zones: readonly string[], links: readonly ZoneLink[], random: KeyedRandom) {
    this.#zones = zones;
    links.forEach(({ from, to, latency }, index) => {
      const latencies = {
        out: createDurationSampler(latency, random, graphStreams.linkOut, index),
        back: createDurationSampler(latency, random, graphStreams.linkBack, index),
      };
      const a = zones.indexOf(from);
      const b = zones.indexOf(to);
      this.#links.set(a * zones.length + b, latencies);
      // A link applies in both directions unless the reverse is declared separately.
      const reverse = b * zones.length + a;
      if (!links.some((link) => link.from === to && link.to === from)) this.#links.set(reverse, latencies);
    });
  }

  /** Partitions two services, sources, or zones. */
  partition(between: readonly [string, string]): void {
    this.#partitions.add(between);
  }

  heal(between: readonly [string, string]): void {
    this.#partitions.delete(between);
  }

  /** Adds latency to messages to and from a service. */
  addDelay(service: Service, added: LinkLatencies): void {
    this.#addedLatencies.set(service, [...(this.#addedLatencies.get(service) ?? []), added]);
  }

  removeDelay(service: Service, added: LinkLatencies): void {
    const remaining = (this.#addedLatencies.get(service) ?? []).filter((other) => other !== added);
    if (remaining.length > 0) this.#addedLatencies.set(service, remaining);
    else this.#addedLatencies.delete(service);
  }

  /** Returns an attempt's travel time to its instance, or −1 if it's lost. */
  requestDelay(attempt: Readonly<Attempt>, site: CallSite, instance: Instance): Microseconds {
    if (this.#partitions.size > 0 && this.#isPartitioned(attempt, site, instance)) return -1;
    let delay = 0;
    const link = this.#links.size > 0 ? this.#linkTo(attempt, instance) : undefined;
    if (link !== undefined) delay = link.out.draw(attempt.key);
    else if (site.networkOut !== undefined) delay = site.networkOut.draw(attempt.key);
    if (this.#addedLatencies.size > 0) {
      for (const added of this.#addedLatencies.get(site.to) ?? []) delay += added.out.draw(attempt.key);
    }
    return delay;
  }

  /** Returns the response's travel time, or −1 if it's lost. */
  responseDelay(attempt: Readonly<Attempt>, site: CallSite, instance: Instance): Microseconds {
    if (this.#partitions.size > 0 && this.#isPartitioned(attempt, site, instance)) return -1;
    let delay = 0;
    const link = this.#links.size > 0 ? this.#linkTo(attempt, instance) : undefined;
    if (link !== undefined) delay = link.back.draw(attempt.key);
    else if (site.networkBack !== undefined) delay = site.networkBack.draw(attempt.key);
    if (this.#addedLatencies.size > 0) {
      for (const added of this.#addedLatencies.get(site.to) ?? []) delay += added.back.draw(attempt.key);
    }
    return delay;
  }

  #linkTo(attempt: Readonly<Attempt>, instance: Instance): LinkLatencies | undefined {
    const from = attempt.fromZone;
    if (from < 0 || instance.zone < 0 || from === instance.zone) return undefined;
    return this.#links.get(from * this.#zones.length + instance.zone);
  }

  #isPartitioned(attempt: Readonly<Attempt>, site: CallSite, instance: Instance): boolean {
    const callerSide = [site.from.name, this.#zones[attempt.fromZone]];
    const calleeSide = [site.to.name, this.#zones[instance.zone]];
    for (const [a, b] of this.#partitions) {
      if ((callerSide.includes(a) && calleeSide.includes(b)) || (callerSide.includes(b) && calleeSide.includes(a)))
        return true;
    }
    return false;
  }
}
