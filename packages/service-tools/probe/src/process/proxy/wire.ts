// Every outgoing call passes through here, whatever its protocol. This is where traps spring.
import type { Trap } from "../../backend.ts";
import { CallLog, isSameCall } from "../../calls.ts";
import type { Call, Outgoing } from "../../calls.ts";
import type { TimelineEntry } from "../diagram.ts";
import type { Exchange, Link } from "./link.ts";

/** A service that hangs up sooner than this never meant to wait for the reply. */
const minTimeoutMs = 200;
/** Bounds the memory that a polling loop can take. */
const maxEntries = 100_000;

export class ArmedTrap {
  readonly trap: Extract<Trap, { call: Call }>;
  readonly sprung = Promise.withResolvers<void>();
  readonly released = Promise.withResolvers<void>();
  /** The connection that it caught. */
  link: Link | undefined;
  /** Checks that a held call is the request's, when background work sends the same one. */
  readonly checkSender: (() => Promise<void>) | undefined;

  constructor(trap: ArmedTrap["trap"], checkSender?: () => Promise<void>) {
    this.trap = trap;
    this.checkSender = checkSender;
  }
}

export class Wire {
  readonly links = new Set<Link>();
  /** The labels of the calls that happen with no request. */
  readonly background = new Set<string>();
  /** The names of the senders that take no requests. */
  readonly workers = new Set<string>();
  timeline: TimelineEntry[] = [];
  /** It rises with each call or reply that isn't background work. */
  activity = 0;
  /** The reason that the current run didn't go as planned. */
  disturbance: string | undefined;
  #log = new CallLog();
  #armed: ArmedTrap | undefined;
  /** In lockstep, the replies that wait for their turn, by the order of their calls. */
  #parked: Map<number, () => void> | undefined;
  #callCount = 0;

  get isHolding(): boolean {
    return this.links.values().some(({ state }) => state === "held");
  }

  /** Releases everything that's held, and starts a new list of calls. */
  watch(armed?: ArmedTrap): readonly Call[] {
    this.release();
    this.#armed = armed;
    this.#log = new CallLog();
    return this.#log.calls;
  }

  record(entry: Omit<TimelineEntry, "timeMs">): void {
    if (this.timeline.length < maxEntries) this.timeline.push({ ...entry, timeMs: performance.now() });
  }

  /** From now on, each reply waits for `step`. */
  startLockstep(): void {
    this.#parked = new Map();
  }

  /** Delivers the reply to the oldest call that has one. */
  step(): void {
    const oldest = Math.min(...(this.#parked?.keys() ?? []));
    this.#parked?.get(oldest)?.();
    this.#parked?.delete(oldest);
  }

  /** Releases the trap, and ends the lockstep. */
  release(): void {
    this.#armed?.released.resolve();
    for (const release of this.#parked?.values() ?? []) release();
    this.#parked = undefined;
  }

  reportTimeout(): void {
    this.disturbance =
      "one of the service's own timeouts fired. Raise it with --env, lower --jobs, or use a quieter machine.";
  }

  /** Call it when the service closes a connection or cancels its query. */
  reportAbandoned({ pending, state, isCut }: Link): void {
    if (pending === undefined || isCut || state === "blocking") return;
    // Giving up is a proper reaction to these faults.
    if (this.#armed?.link && ["disconnect", "kill"].includes(this.#armed.trap.action)) return;
    if (state === "held" || performance.now() - pending.sinceMs > minTimeoutMs) this.reportTimeout();
  }

  /** Takes a call to its server and the reply back, unless a trap catches it. */
  async carry(link: Link, outgoing: Outgoing, exchange: Exchange): Promise<void> {
    const call = this.#log.add(link.id, { ...outgoing, isFromWorker: this.workers.has(link.sender) });
    const order = this.#callCount++;
    const armed = isSameCall(call, this.#armed?.trap.call) ? this.#armed : undefined;
    const [action, isOwn] = [armed?.trap.action, armed !== undefined || !this.background.has(call.label)];
    const hold = (): Promise<void> => this.#hold(link, this.#spring(armed!, link));
    this.record({ from: link.sender, to: call.to, text: call.text, call, action });
    if (isOwn) this.activity++;
    link.pending = { call, sinceMs: performance.now() };
    if (armed?.checkSender && this.background.has(call.label)) await this.#hold(link, armed.checkSender());

    if (action === "drop" || action === "reject") void this.#spring(armed!, link);
    if (action === "drop") link.cut();
    if (action === "hold" || action === "kill" || action === "disconnect") await hold();
    if (link.isCut) return;

    if (action === "hold-commit") await exchange.sendUncommitted!(hold);
    else await (action === "reject" ? exchange.reject!() : exchange.send());
    if (isOwn) this.activity++;

    if (action === "lose-reply") {
      void this.#spring(armed!, link);
      return link.cut();
    }
    if (action === "hold-reply") await hold();
    if (isOwn && this.#parked) await this.#hold(link, new Promise((resolve) => this.#parked!.set(order, resolve)));
    link.pending = undefined;
    exchange.deliver();
    if (action === "reset") await hold().then(() => link.cut(true));
  }

  /** Returns a promise for the trap's release. */
  #spring(armed: ArmedTrap, link: Link): Promise<void> {
    armed.link = link;
    armed.sprung.resolve();
    return armed.released.promise;
  }

  async #hold(link: Link, released: Promise<void>): Promise<void> {
    link.state = "held";
    await released;
    link.state = "idle";
    this.activity++;
  }
}
