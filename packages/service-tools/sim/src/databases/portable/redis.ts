import { splitCommands } from "@fieldbook/processes/traffic";
import { NoVerdictError } from "../../errors.ts";
import { epochMs } from "../../internals/clocks.ts";
import type { Delivery, Rollback } from "../../model.ts";
import type { Link } from "../lockstep.ts";
import { RedisServer } from "../redis.ts";
import { disarmBlocking, encode, send } from "../redis-wire.ts";
import { expireKeys, RedisClock } from "./redis-clock.ts";

interface Connection {
  readonly id: string;
  readonly commands: string[][];
  partial: string;
  /** Set while a blocking command has no reply. `replies` is the size of the output before it. */
  blocked?: { readonly untilMicros: number; replies: number };
}

/** Emulates expiry and blocking timeouts on a server that keeps the real time. */
export class PortableRedis extends RedisServer {
  readonly mode = "portable";
  readonly #connections = new Map<Link, Connection>();
  #clock = new RedisClock();
  #hasExpiringKeys = false;

  get #wallMs(): number {
    return epochMs + Math.floor(this.nowMicros / 1000);
  }

  protected override async restore(): Promise<void> {
    this.#connections.clear();
    this.#clock = new RedisClock();
    await this.#waitUntilIdle();
    await super.restore();
  }

  override async save(): Promise<Rollback> {
    const rollBack = await super.save();
    // The restored keys may expire.
    return () => rollBack().finally(() => (this.#hasExpiringKeys = true));
  }

  protected async send(link: Link, delivery: Delivery): Promise<void> {
    if (link.socket === undefined) {
      await this.open(link, this.socketPath);
      const id = (await send(link.socket!, "CLIENT ID")).slice(1).trim();
      link.output.length = 0;
      this.#connections.set(link, { id, commands: [], partial: "" });
    }
    // Timeouts that are due have to fire before the command, not race with it.
    await this.tick();
    const connection = this.#connections.get(link);
    if (typeof delivery === "string" || connection === undefined) {
      this.#connections.delete(link);
      await this.forward(link, delivery);
      return this.#waitUntilIdle();
    }
    connection.partial = splitCommands(connection.partial + delivery.toString("latin1"), connection.commands);
    await this.#run();
  }

  /** Sends queued commands. A blocking one goes alone, so any later output on its connection is its reply. */
  async #run(): Promise<void> {
    for (let hasSent = true; hasSent;) {
      hasSent = false;
      for (const [link, connection] of this.#connections) {
        const { commands, blocked } = connection;
        if (link.isClosed) this.#connections.delete(link);
        if (blocked && link.socket!.bytesRead > blocked.replies) connection.blocked = undefined;
        if (link.isClosed || connection.blocked || commands.length === 0) continue;
        const next = commands.findIndex((command) => disarmBlocking([...command]) !== undefined);
        const batch = commands.splice(0, next < 0 ? Infinity : Math.max(1, next));
        if (next === 0)
          connection.blocked = {
            untilMicros: this.nowMicros + disarmBlocking(batch[0]!)!,
            replies: link.socket!.bytesRead,
          };
        const text = batch.map((command) => encode(this.#clock.rewrite(command, this.nowMicros))).join("");
        await this.forward(link, Buffer.from(text, "latin1"));
        // Redis reads at most 16 KB from a client per turn.
        for (let unread = text.length; unread > 0; unread -= 16_384) await this.#waitUntilIdle();
        hasSent = true;
      }
    }
  }

  async #waitUntilIdle(): Promise<void> {
    this.#hasExpiringKeys = /expires=[1-9]/.test(await this.waitUntilIdle("keyspace"));
  }

  protected async tick(): Promise<void> {
    if (this.#hasExpiringKeys) {
      const reply = await send(this.control, encode(["EVAL", expireKeys, "0", String(this.#wallMs)]));
      if (reply.startsWith("-")) throw new NoVerdictError(`keys can't be expired. Use Redis 7 or later. ${reply}`);
    }
    for (const { id, blocked } of this.#connections.values()) {
      // Redis times out in the millisecond after the deadline.
      if (blocked === undefined || Math.floor(blocked.untilMicros / 1000) >= Math.floor(this.nowMicros / 1000))
        continue;
      await send(this.control, `CLIENT UNBLOCK ${id} TIMEOUT`);
      await this.#waitUntilIdle();
    }
    await this.#run();
  }

  protected override isTickDue(): boolean {
    return [...this.#connections.values()].some(({ blocked }) => blocked && blocked.untilMicros <= this.nowMicros);
  }

  protected needsTicks(): boolean {
    return [...this.#connections.values()].some(({ blocked }) => blocked !== undefined);
  }
}
