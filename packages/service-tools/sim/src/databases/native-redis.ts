import type { Socket } from "node:net";
import type { ProcessClock, Supervisor } from "@fieldbook/processes";
import { splitCommands } from "@fieldbook/processes/traffic";
import type { Delivery } from "../model.ts";
import type { Link } from "./lockstep.ts";
import { RedisServer } from "./redis.ts";
import { disarmBlocking } from "./redis-wire.ts";

/** A blocking command. It's over once its connection has read any more bytes. */
interface Wait {
  readonly untilMicros: number;
  readonly bytesRead: number;
}

/** Returns the timeout in microseconds, if the message is one whole blocking command. */
function readTimeout(delivery: Delivery): number | undefined {
  const [text, commands] = [delivery.toString("latin1"), [] as string[][]];
  const isWhole = /^\*\d+\r\n\$/.test(text) && splitCommands(text, commands) === "" && commands.length === 1;
  return isWhole ? disarmBlocking(commands[0]!) : undefined;
}

/** Sets the server's real clock. */
export class NativeRedis extends RedisServer {
  readonly mode = "native";
  readonly #clock: ProcessClock;
  readonly #waits = new WeakMap<Link, Wait>();
  #blockedClients = 0;

  constructor(supervisor: Supervisor, socketPath: string, control: Socket, clock: ProcessClock) {
    super(supervisor, socketPath, control);
    this.#clock = clock;
  }

  protected override async restore(): Promise<void> {
    await this.tick();
    await super.restore();
  }

  protected async send(link: Link, delivery: Delivery): Promise<void> {
    const isNew = link.socket === undefined;
    if (isNew) await this.open(link, this.socketPath);
    // Timeouts that are due have to fire before the command, not race with it.
    if (isNew || this.isTickDue()) await this.tick();
    else this.#clock.set(this.nowMicros);
    const blockedBefore = this.#blockedClients;
    await this.forward(link, delivery);
    // Redis reads at most 16 KB from a client per turn.
    for (let unread = delivery.length; unread > 0; unread -= 16_384) await this.tick();
    const timeoutMicros = this.#blockedClients > blockedBefore ? readTimeout(delivery) : undefined;
    if (timeoutMicros === undefined) return;
    // Redis rounds its deadline down to a millisecond.
    this.#waits.set(link, { untilMicros: this.nowMicros + timeoutMicros - 2000, bytesRead: link.socket!.bytesRead });
  }

  /** A client that's blocked by anything but a known wait, such as a pipelined command, could time out at any time. */
  protected override isTickDue(): boolean {
    const early = [...this.links].filter((link) => {
      const wait = this.#waits.get(link);
      return wait && !link.isClosed && wait.bytesRead === link.socket!.bytesRead && this.nowMicros < wait.untilMicros;
    });
    return early.length !== this.#blockedClients;
  }

  protected async tick(): Promise<void> {
    this.#clock.set(this.nowMicros);
    this.#blockedClients = Number(/^blocked_clients:(\d+)/m.exec(await this.waitUntilIdle("clients"))![1]);
  }

  protected needsTicks(): boolean {
    return this.#blockedClients > 0;
  }
}
