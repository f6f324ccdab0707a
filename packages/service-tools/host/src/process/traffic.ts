import { microsecondsPerSecond } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import { quote } from "./problem.ts";

/** Messages per second that are allowed regardless of the request rate, for heartbeats and polling. */
const baseAllowance = 20_000;

/** For each request, every node may send this many messages to every other node. */
const messagesPerPair = 4;

/** Fewer messages than this are never reported as a storm. */
const minStormSize = 10_000;

const formatCount = (count: number): string => count.toLocaleString("en");

/** Counts one run's messages between nodes, to detect message storms such as gossip that's forwarded forever. */
export class Traffic {
  /** Includes messages to and from services. */
  total = 0;
  readonly #perRequest: number;
  readonly #perSecond: number;
  readonly #byType = new Map<string, number>();
  #second = 0;
  #countThisSecond = 0;
  #lastSender = "";
  #lastType = "";

  /** @param rate Client requests per second. */
  constructor(nodes: number, rate: number) {
    this.#perRequest = messagesPerPair * nodes ** 2;
    this.#perSecond = baseAllowance + Math.ceil(this.#perRequest * rate);
  }

  /** Counts a message. Returns a description if this second has had more messages than virtual time can keep up with. */
  add(sender: string, type: string, now: Microseconds): string | undefined {
    const second = Math.floor(now / microsecondsPerSecond);
    this.#countThisSecond = second === this.#second ? this.#countThisSecond + 1 : 1;
    this.#second = second;
    this.#lastSender = sender;
    this.#lastType = type;
    this.total += 1;
    this.#byType.set(type, (this.#byType.get(type) ?? 0) + 1);
    return this.#countThisSecond > this.#perSecond ? this.describeBurst(this.#perSecond, "in one second") : undefined;
  }

  /** Blames the most recent message, which is almost certainly part of the storm. */
  describeBurst(limit: number, period: string): string {
    const messages = `nodes exchanged more than ${formatCount(limit)} messages ${period}`;
    return `${this.#lastSender} sends ${quote(this.#lastType)} too often: ${messages}`;
  }

  /** Returns a warning if the run had far more messages than its requests can explain. */
  describeStorm(requests: number): string | undefined {
    if (this.total < Math.max(minStormSize, this.#perRequest * requests)) return undefined;
    const [type, count] = [...this.#byType].reduce((top, entry) => (entry[1] > top[1] ? entry : top));
    const counts = `${formatCount(this.total)} messages for ${formatCount(requests)} requests`;
    return `Possible message storm: nodes exchanged ${counts}, and ${formatCount(count)} were ${quote(type)}. Check whether they keep replying to each other.`;
  }
}
