import { once } from "node:events";
import net from "node:net";
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import type { Supervisor } from "@fieldbook/processes";
import { ProcessClock } from "@fieldbook/processes";
import type { Database, DatabaseMode } from "../api.ts";
import { abandon, outside } from "../context.ts";
import { NoVerdictError } from "../errors.ts";
import type { Delivery, Endpoint, Host, Protocol, Receiver, Rollback, Scheduler, SimProcess } from "../model.ts";
import { SlowCommits } from "./slow-commit.ts";

/** A simulated connection, and the real one behind it. */
export interface Link {
  readonly endpoint: Pick<Endpoint, "write" | "close">;
  readonly output: Buffer[];
  socket?: net.Socket;
  isClosed: boolean;
}

export async function connectTo(path: string): Promise<net.Socket> {
  const socket = net.connect(path);
  await once(socket, "connect");
  return socket;
}

export async function takeClock(pid: number, nowMicros: number): Promise<ProcessClock> {
  for (let attempt = 0; attempt < 1000; attempt++) {
    const clock = ProcessClock.attach(pid, nowMicros);
    if (clock !== undefined) return clock;
    await sleep(1);
  }
  throw new NoVerdictError(
    "the database's clock can't be controlled. In a container, add --cap-add SYS_PTRACE, or don't run as root.",
  );
}

/** A real server that gets each message with virtual time stopped. Time resumes once the server can't do any more. */
export abstract class Lockstep implements Database {
  abstract readonly mode: DatabaseMode;
  protected abstract readonly protocol: Protocol;
  protected abstract readonly port: number;
  /** How often a server with waiting clients sees the clock move, in microseconds. */
  protected abstract readonly tickIntervalMicros: number;
  protected readonly links = new Set<Link>();
  protected attachment: { readonly test: SimProcess; readonly host: Host } | undefined;
  readonly #supervisor: Supervisor;
  #reads = 0;
  #onRead = (): void => {};
  #isTicking = false;
  #isStopped = false;

  constructor(supervisor: Supervisor) {
    this.#supervisor = supervisor;
  }

  /** Saves the data during a run, without disturbing its clients. */
  abstract save(): Promise<Rollback>;
  protected abstract restore(): Promise<void>;
  protected abstract deliver(link: Link, delivery: Delivery): Promise<void>;
  protected abstract tick(): Promise<void>;
  protected abstract needsTicks(): boolean;
  /** Removes the parts of the output that differ between runs. */
  protected abstract mask(link: Link, bytes: Buffer): Buffer;

  /** Whether a waiting client could time out now. Other ticks don't have to reach the server. */
  protected isTickDue(): boolean {
    return true;
  }

  protected get nowMicros(): number {
    return this.attachment?.test.world.scheduler.nowMicros ?? 0;
  }

  async attach(test: SimProcess, host: Host): Promise<void> {
    if (this.#isStopped || this.attachment !== undefined) {
      const state = this.#isStopped ? "stopped" : "already attached";
      throw new NoVerdictError(`the database for "${host.name}" is ${state}. Start another with ${this.protocol}().`);
    }
    this.attachment = { test, host };
    this.#isTicking = false;
    test.world.defer(() => {
      this.attachment = undefined;
      for (const { socket } of this.links) socket?.destroy();
      this.links.clear();
    });
    await this.restore();
    const connect = (endpoint: Link["endpoint"]): Receiver => {
      const link: Link = { endpoint, output: [], isClosed: false };
      this.links.add(link);
      return { receive: (delivery) => this.#step(() => this.deliver(link, delivery)) };
    };
    host.usedPorts.add(this.port);
    host.listeners.set(this.port, {
      protocol: this.protocol,
      accept: (endpoint) =>
        this.protocol === "postgres" ? new SlowCommits(endpoint, test.world.scheduler, connect) : connect(endpoint),
    });
  }

  stop(): Promise<void> {
    this.#isStopped = true;
    return outside(() => this.#supervisor.close());
  }

  protected async open(link: Link, path: string): Promise<void> {
    const notify = (): void => {
      this.#reads++;
      this.#onRead();
    };
    const close = (): void => {
      link.isClosed = true;
      notify();
    };
    link.socket = await connectTo(path);
    link.socket.on("data", (bytes: Buffer) => link.output.push(bytes)).on("data", notify);
    link.socket.on("error", close).on("close", close);
  }

  protected async forward({ socket }: Link, delivery: Delivery): Promise<void> {
    if (socket === undefined || socket.destroyed) return;
    if (typeof delivery === "string") await once(socket.destroy(), "close");
    else await new Promise((resolve) => socket.write(delivery, resolve));
  }

  protected nextRead(): Promise<void> {
    return new Promise((resolve) => (this.#onRead = resolve));
  }

  /** Reads until the kernel has nothing more, and returns whether there was anything. */
  protected async drain(): Promise<boolean> {
    const before = this.#reads;
    for (let seen = -1; seen !== this.#reads;) {
      seen = this.#reads;
      await nextTurn();
      await nextTurn();
    }
    return this.#reads !== before;
  }

  #scheduleTick(scheduler: Scheduler): void {
    if (this.#isTicking || !this.needsTicks()) return;
    this.#isTicking = true;
    scheduler.after(this.tickIntervalMicros, undefined, () => {
      this.#isTicking = false;
      if (this.isTickDue()) this.#step(() => this.tick());
      else this.#scheduleTick(scheduler);
    });
  }

  #step(work: () => Promise<void>): void {
    const { scheduler } = this.attachment!.test.world;
    const release = scheduler.hold(this.protocol);
    const step = async (): Promise<void> => {
      await work();
      for (const link of this.links) {
        if (link.output.length > 0) link.endpoint.write(this.mask(link, Buffer.concat(link.output.splice(0))));
        if (link.isClosed && this.links.delete(link)) link.endpoint.close();
      }
      this.#scheduleTick(scheduler);
    };
    void outside(step).catch(abandon).finally(release);
  }
}
