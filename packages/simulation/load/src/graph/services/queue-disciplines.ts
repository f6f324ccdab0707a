import type { Microseconds } from "@fieldbook/kernel";
import type { QueueOrder } from "../declaration.ts";

/** The fields of an attempt that a queue uses. */
export interface QueuedAttempt {
  readonly id: number;
  readonly tenant: number;
  readonly priority: number;
  readonly queuedAt: Microseconds;
  next: QueuedAttempt | undefined;
}

/** One instance's queue. Canceled attempts stay in it until they reach the front. */
export interface AttemptQueue {
  enqueue(attempt: QueuedAttempt): void;
  /** Returns the next attempt to serve, calling `drop` for any that the discipline drops first. */
  next(now: Microseconds, drop: (attempt: QueuedAttempt) => void): QueuedAttempt | undefined;
}

/** First in, first out. */
class Fifo implements AttemptQueue {
  #first: QueuedAttempt | undefined = undefined;
  #last: QueuedAttempt | undefined = undefined;

  get isEmpty(): boolean {
    return this.#first === undefined;
  }

  enqueue(attempt: QueuedAttempt): void {
    attempt.next = undefined;
    if (this.#last === undefined) this.#first = attempt;
    else this.#last.next = attempt;
    this.#last = attempt;
  }

  next(): QueuedAttempt | undefined {
    const attempt = this.#first;
    if (attempt === undefined) return undefined;
    this.#first = attempt.next;
    if (this.#first === undefined) this.#last = undefined;
    attempt.next = undefined;
    return attempt;
  }
}

/** Last in, first out. */
class Lifo implements AttemptQueue {
  #top: QueuedAttempt | undefined = undefined;

  enqueue(attempt: QueuedAttempt): void {
    attempt.next = this.#top;
    this.#top = attempt;
  }

  next(): QueuedAttempt | undefined {
    const attempt = this.#top;
    if (attempt === undefined) return undefined;
    this.#top = attempt.next;
    attempt.next = undefined;
    return attempt;
  }
}

/** Serves the lowest priority number first, and FIFO within a priority. */
class ByPriority implements AttemptQueue {
  readonly #queues: (Fifo | undefined)[] = [];

  enqueue(attempt: QueuedAttempt): void {
    (this.#queues[attempt.priority] ??= new Fifo()).enqueue(attempt);
  }

  next(): QueuedAttempt | undefined {
    for (const queue of this.#queues) {
      const attempt = queue?.next();
      if (attempt !== undefined) return attempt;
    }
    return undefined;
  }
}

/** Round robin between tenants, each with its own queue. */
class Fair implements AttemptQueue {
  readonly #queues = new Map<number, Fifo>();
  /** Tenants with queued attempts, in round-robin order. */
  readonly #rotation: number[] = [];
  #served = 0;

  enqueue(attempt: QueuedAttempt): void {
    let queue = this.#queues.get(attempt.tenant);
    if (queue === undefined) {
      queue = new Fifo();
      this.#queues.set(attempt.tenant, queue);
      this.#rotation.push(attempt.tenant);
    }
    queue.enqueue(attempt);
  }

  next(): QueuedAttempt | undefined {
    const tenant = this.#rotation[this.#served];
    if (tenant === undefined) return undefined;
    this.#served += 1;
    const queue = this.#queues.get(tenant)!;
    const attempt = queue.next();
    if (queue.isEmpty) this.#queues.delete(tenant);
    else this.#rotation.push(tenant);
    if (this.#served > 1_000 && this.#served * 2 > this.#rotation.length) {
      this.#rotation.splice(0, this.#served);
      this.#served = 0;
    }
    return attempt;
  }
}

/** Controlled Delay (RFC 8289 §5). Drops from the head once the wait has exceeded the target for a whole interval. */
class CoDel implements AttemptQueue {
  readonly #queue = new Fifo();
  readonly #target: Microseconds;
  readonly #interval: Microseconds;
  /** When the wait will have exceeded the target for an interval, or 0 while it's below the target. */
  #firstAboveAt: Microseconds = 0;
  #isDropping = false;
  #nextDropAt: Microseconds = 0;
  #count = 0;
  #lastCount = 0;
  #isOverdue = false;

  constructor(target: Microseconds, interval: Microseconds) {
    this.#target = target;
    this.#interval = interval;
  }

  enqueue(attempt: QueuedAttempt): void {
    this.#queue.enqueue(attempt);
  }

  next(now: Microseconds, drop: (attempt: QueuedAttempt) => void): QueuedAttempt | undefined {
    let attempt = this.#take(now);
    if (attempt === undefined) {
      this.#isDropping = false;
      return undefined;
    }
    if (this.#isDropping) {
      if (!this.#isOverdue) this.#isDropping = false;
      while (this.#isDropping && now >= this.#nextDropAt && attempt !== undefined) {
        drop(attempt);
        this.#count += 1;
        attempt = this.#take(now);
        if (this.#isOverdue) this.#nextDropAt = this.#nextDropTime(this.#nextDropAt);
        else this.#isDropping = false;
      }
      return attempt;
    }
    if (!this.#isOverdue) return attempt;
    drop(attempt);
    attempt = this.#take(now);
    this.#isDropping = true;
    // If the last dropping state was recent, resume at its drop rate.
    const recentDrops = this.#count - this.#lastCount;
    this.#count = recentDrops > 1 && now - this.#nextDropAt < 16 * this.#interval ? recentDrops : 1;
    this.#nextDropAt = this.#nextDropTime(now);
    this.#lastCount = this.#count;
    return attempt;
  }

  #nextDropTime(time: Microseconds): Microseconds {
    return Math.round(time + this.#interval / Math.sqrt(this.#count));
  }

  /** Dequeues the head and records whether the wait has been above the target for too long. */
  #take(now: Microseconds): QueuedAttempt | undefined {
    const attempt = this.#queue.next();
    this.#isOverdue = false;
    if (attempt === undefined) {
      this.#firstAboveAt = 0;
      return undefined;
    }
    if (now - attempt.queuedAt < this.#target || this.#queue.isEmpty) {
      this.#firstAboveAt = 0;
    } else if (this.#firstAboveAt === 0) {
      this.#firstAboveAt = now + this.#interval;
    } else {
      this.#isOverdue = now >= this.#firstAboveAt;
    }
    return attempt;
  }
}

export function createQueue(order: QueueOrder | undefined): AttemptQueue {
  switch (order?.kind) {
    case undefined:
    case "fifo":
      return new Fifo();
    case "lifo":
      return new Lifo();
    case "priority":
      return new ByPriority();
    case "fair":
      return new Fair();
    case "codel":
      return new CoDel(order.target, order.interval);
  }
}
