import type { Socket } from "node:net";
import type { Supervisor } from "@fieldbook/processes";
import { NoVerdictError } from "../errors.ts";
import type { Delivery, Rollback } from "../model.ts";
import { Lockstep } from "./lockstep.ts";
import type { Link } from "./lockstep.ts";
import { encode, maskReplies, send } from "./redis-wire.ts";

const dumpKeys = `local keys = {}
  for db = 0, 15 do redis.call('select', db)
    for _, key in ipairs(redis.call('keys', '*')) do
      keys[#keys + 1] = { db, key, redis.call('pexpiretime', key), redis.call('dump', key) }
  end end
  return (cmsgpack.pack(keys):gsub('.', function(byte) return string.format('%02x', byte:byte()) end))`;

/** The second argument is the time since the dump, in milliseconds, which each key's expiry moves by. */
const restoreKeys = `redis.call('flushall')
  local packed = ARGV[1]:gsub('..', function(hex) return string.char(tonumber(hex, 16)) end)
  for _, key in ipairs(cmsgpack.unpack(packed)) do redis.call('select', key[1])
    redis.call('restore', key[2], key[3] < 0 and 0 or string.format('%d', key[3] + ARGV[2]), key[4], 'ABSTTL')
  end
  return 1`;

/** Restores the server and masks its replies. A subclass keeps it in virtual time. */
export abstract class RedisServer extends Lockstep {
  protected readonly protocol = "redis";
  protected readonly port = 6379;
  protected readonly tickIntervalMicros = 100_000;
  protected readonly socketPath: string;
  protected readonly control: Socket;

  constructor(supervisor: Supervisor, socketPath: string, control: Socket) {
    super(supervisor);
    this.socketPath = socketPath;
    this.control = control;
  }

  protected abstract send(link: Link, delivery: Delivery): Promise<void>;

  protected async restore(): Promise<void> {
    for (const command of ["FLUSHALL", "SCRIPT FLUSH", "FUNCTION FLUSH"]) await send(this.control, command);
  }

  async save(): Promise<Rollback> {
    await this.tick();
    const savedAtMicros = this.nowMicros;
    const [header = "", dump = ""] = (await send(this.control, encode(["EVAL", dumpKeys, "0"]))).split("\r\n");
    return async () => {
      // Redis 6 can't run the dump. A restored list could wake a blocked client.
      if (!header.startsWith("$") || this.needsTicks()) return false;
      await this.tick();
      const elapsedMs = String(Math.round((this.nowMicros - savedAtMicros) / 1000));
      return (await send(this.control, encode(["EVAL", restoreKeys, "0", dump, elapsedMs]))).startsWith(":1");
    };
  }

  protected async deliver(link: Link, delivery: Delivery): Promise<void> {
    if (/subscribe\r\n[^]*__key(event|space|[*?[])/i.test(delivery.toString())) {
      throw new NoVerdictError(
        "Redis keyspace notifications aren't simulated. Disable the feature that subscribes to them.",
      );
    }
    return this.send(link, delivery);
  }

  /** Redis has one thread, so after two round trips it has responded to everything sent before them. */
  protected async waitUntilIdle(infoSection: string): Promise<string> {
    for (;;) {
      await send(this.control, "PING");
      const info = await send(this.control, `INFO ${infoSection}`);
      if (!(await this.drain())) return info;
    }
  }

  protected mask(_link: Link, bytes: Buffer): Buffer {
    return maskReplies(bytes);
  }
}
