import type { Microseconds } from "@fieldbook/kernel";
import type { Call as CallDeclaration } from "../declaration.ts";
import { Breaker } from "./breaker.ts";
import { Throttle } from "./throttle.ts";
import { TokenBucket } from "./token-bucket.ts";

/** A call in a client's connection queue. */
export interface WaitingCall {
  readonly id: number;
  next: WaitingCall | undefined;
}

/** Effectively unlimited. A small integer is faster to count with than Infinity. */
const unlimited = 2 ** 30;

/** One caller instance's state for one dependency: its breaker, retry budget, and connections. */
export class Client {
  readonly breaker: Breaker | undefined;
  readonly throttle: Throttle | undefined;
  readonly budget: TokenBucket | undefined;
  /** The client's position in its round robin, before `offset` is added. */
  cursor = 0;
  /** Rotates the instance list for this client, so that clients don't all pick the same instance at the same time. */
  readonly offset: number;
  calls = 0;
  hedges = 0;
  freeConnections: number;
  /** A FIFO queue of calls waiting for a connection. */
  firstWaiting: WaitingCall | undefined = undefined;
  lastWaiting: WaitingCall | undefined = undefined;
  /** When the client's credential expires. */
  credentialExpiresAt: Microseconds = Infinity;

  constructor({ breaker, throttle, retry, pool }: CallDeclaration, offset: number) {
    this.offset = offset;
    this.breaker = breaker === undefined ? undefined : new Breaker(breaker);
    this.throttle = throttle === undefined ? undefined : new Throttle(throttle);
    this.budget = retry?.budget === undefined ? undefined : new TokenBucket(retry.budget);
    this.freeConnections = pool?.size ?? unlimited;
  }

  waitForConnection(call: WaitingCall): void {
    call.next = undefined;
    if (this.lastWaiting === undefined) this.firstWaiting = call;
    else this.lastWaiting.next = call;
    this.lastWaiting = call;
  }

  /** Dequeues the longest-waiting call and returns its ID. */
  nextWaiting(): number | undefined {
    const call = this.firstWaiting;
    if (call === undefined) return undefined;
    this.firstWaiting = call.next;
    if (this.firstWaiting === undefined) this.lastWaiting = undefined;
    call.next = undefined;
    return call.id;
  }

  /** Removes a call from the queue in O(n). */
  removeWaiting(call: WaitingCall): void {
    let previous: WaitingCall | undefined;
    for (let current = this.firstWaiting; current !== undefined; previous = current, current = current.next) {
      if (current !== call) continue;
      if (previous === undefined) this.firstWaiting = current.next;
      else previous.next = current.next;
      if (this.lastWaiting === current) this.lastWaiting = previous;
      current.next = undefined;
      return;
    }
  }
}
