import type { KeyedRandom, Microseconds } from "@fieldbook/kernel";
import { streams } from "../determinism/random-streams.ts";

/**
 * A PCT schedule (Burckhardt et al., "A Randomized Scheduler with Probabilistic Guarantees of Finding Bugs", ASPLOS
 * 2010), applied to messages instead of threads. Each link is a FIFO queue, and the nonempty link with the highest
 * priority delivers next. At each change point, the link that just delivered drops to the lowest priority.
 *
 * With c links, k deliveries, and d − 1 uniformly random change points, a run finds a bug of depth d with probability
 * at least 1 / (c · k^(d−1)). The guarantee only covers delivery order. Timers and faults keep their times.
 */
export interface PrioritySchedule {
  /** The random key for link priorities. */
  readonly salt: number;
  /** One-based delivery counts after which the delivering link drops to the lowest priority. */
  readonly changes: readonly number[];
  /** Time from one delivery to the next. */
  readonly step: Microseconds;
  /** The maximum message delay, for systems that assume a bound. Default: unlimited. */
  readonly within?: Microseconds;
  /** When the schedule ends and normal latencies resume. */
  readonly until: Microseconds;
}

/** Generates a schedule of the given depth, with change points spread over about `deliveries` deliveries. */
export function drawPriorities(
  random: KeyedRandom,
  options: {
    readonly depth: number;
    readonly deliveries: number;
    readonly step: Microseconds;
    readonly within?: Microseconds;
    readonly until: Microseconds;
  },
): PrioritySchedule {
  const changes = Array.from(
    { length: options.depth - 1 },
    (_, part) => 1 + random.below(options.deliveries, streams.priority, 0, part),
  );
  const { step, within, until } = options;
  return { salt: random.u32(streams.priority, 1), changes, step, ...(within !== undefined && { within }), until };
}

/** Per-link queues of undelivered messages. */
export class PriorityQueue<Item> {
  readonly #random: KeyedRandom;
  readonly #schedule: PrioritySchedule;
  readonly #changes: ReadonlySet<number>;
  readonly #queues = new Map<number, { priority: number; readonly items: Item[] }>();
  #lowest = 0;
  #delivered = 0;
  #size = 0;

  constructor(random: KeyedRandom, schedule: PrioritySchedule) {
    this.#random = random;
    this.#schedule = schedule;
    this.#changes = new Set(schedule.changes);
  }

  get size(): number {
    return this.#size;
  }

  get items(): readonly Item[] {
    return [...this.#queues.values()].flatMap(({ items }) => items);
  }

  push(link: number, item: Item): void {
    let queue = this.#queues.get(link);
    if (queue === undefined) {
      queue = { priority: 1 + this.#random.unit(streams.priority, this.#schedule.salt, link), items: [] };
      this.#queues.set(link, queue);
    }
    queue.items.push(item);
    this.#size += 1;
  }

  /**
   * Takes the next message from the highest-priority link. Returns undefined if there is none.
   *
   * @param accepts Filters links by their first message. Default: all links.
   */
  pop(accepts: (first: Item) => boolean = () => true): Item | undefined {
    let best: { priority: number; readonly items: Item[] } | undefined;
    for (const queue of this.#queues.values()) {
      const [first] = queue.items;
      if (first !== undefined && (best === undefined || queue.priority > best.priority) && accepts(first)) best = queue;
    }
    if (best === undefined) return undefined;
    this.#size -= 1;
    this.#delivered += 1;
    if (this.#changes.has(this.#delivered)) {
      this.#lowest -= 1;
      best.priority = this.#lowest;
    }
    return best.items.shift();
  }
}
