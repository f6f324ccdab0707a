import { keyedRandom } from "@fieldbook/kernel";
import type { KeyedRandom } from "@fieldbook/kernel";
import type { FaultKind } from "../api.ts";
import { hashKey } from "../context.ts";
import type { Fault, FaultEffect, FaultSite, RunResult, TestCase } from "../model.ts";
import type { Settings } from "../options.ts";

const streams = { profile: 0, latency: 1, fault: 2, application: 3 };
const minFaultMs = 20;

/** Counts the messages that random faults can hit. */
export const countOpenSites = ({ sites }: RunResult): number =>
  sites.filter(({ message }) => message.phase === "open").length;

/** A run's random choices. Each is keyed by its message, so removing one fault doesn't change the other choices. */
export class FaultSource {
  readonly injected: Fault[] = [];
  readonly timersFirst: boolean;
  /** Picks faults by a message's contents, in place of the script and the seed. */
  choose: ((site: FaultSite) => FaultEffect | undefined) | undefined;
  readonly #settings: Settings;
  readonly #random: KeyedRandom;
  readonly #scripted: readonly Fault[] | undefined;
  readonly #meanLatencyMicros: number;
  readonly #rate: number;
  readonly #kinds: readonly FaultKind[];

  /** @param messages The number of messages in the fault-free run, which scales the fault rate. */
  constructor(settings: Settings, { seed, faults }: TestCase, messages: number) {
    const random = (this.#random = keyedRandom(seed));
    this.#settings = settings;
    this.#scripted = faults;
    this.#meanLatencyMicros = [500, 3000, 15_000][random.below(3, streams.profile, 0)]!;
    this.#rate = Math.min(0.3, [0.5, 1, 2, 4][random.below(4, streams.profile, 1)]! / Math.max(1, messages));
    // Swarm testing: a run with only some kinds of fault is more likely to repeat one.
    const kinds = settings.faults.filter((kind) => random.below(2, streams.profile, 2, hashKey(kind)) === 0);
    this.#kinds = kinds.length > 0 ? kinds : settings.faults;
    this.timersFirst = random.below(2, streams.profile, 3) === 1;
  }

  latencyMicros(id: string): number {
    return 100 + Math.floor(-Math.log(1 - this.#random.unit(streams.latency, hashKey(id))) * this.#meanLatencyMicros);
  }

  /** Returns a process's replacement for `Math.random`. */
  createGenerator(name: string): () => number {
    const series = this.#random.series(streams.application, hashKey(name));
    let count = 0;
    return () => series.unit(count++);
  }

  pick(site: FaultSite): Fault | undefined {
    if (this.choose !== undefined) {
      const effect = this.choose(site);
      return effect && { ...effect, at: site.at, word: site.word };
    }
    const matches = (fault: Fault): boolean =>
      fault.at === site.at && fault.word === site.word && (!("host" in fault) || site.targets.includes(fault.host));
    const fault = this.#scripted === undefined ? this.#draw(site) : this.#scripted.find(matches);
    if (fault !== undefined) this.injected.push(fault);
    return fault;
  }

  #draw({ at, word, message, targets }: FaultSite): Fault | undefined {
    const { maxFaults, maxFaultDuration } = this.#settings;
    if (message.phase !== "open" || this.#kinds.length === 0 || this.injected.length >= maxFaults) return undefined;
    const unit = (index: number): number => this.#random.unit(streams.fault, hashKey(at), index);
    const choose = <const Item>(items: readonly Item[], index: number): Item =>
      items[Math.floor(unit(index) * items.length)]!;
    if (unit(0) >= this.#rate) return undefined;
    const kind = choose(this.#kinds, 1);
    const durationMs = Math.min(maxFaultDuration, Math.round(minFaultMs * (maxFaultDuration / minFaultMs) ** unit(2)));
    const part = Math.ceil(unit(4) * 99);
    if (kind === "reset") {
      return { kind, at, word, deliveredPercent: choose([0, 0, part, 100], 3), closeWith: choose(["rst", "fin"], 5) };
    }
    const timed = { at, word, durationMs };
    if (kind === "delay" && message.commits > 0 && unit(7) < 0.5) {
      return { ...timed, kind: "slow-commit", index: Math.floor(unit(8) * message.commits) };
    }
    if (kind === "delay") return { ...timed, kind, deliveredPercent: choose([0, 0, part], 3) };
    if (kind === "partition") return { ...timed, kind };
    if (targets.length === 0) return undefined;
    const host = choose(targets, 6);
    return kind === "pause" ? { ...timed, kind, host } : { ...timed, kind, host, isSent: choose([false, true], 3) };
  }
}
