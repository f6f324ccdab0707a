import { join } from "node:path";
import { redis } from "@fieldbook/databases/launchers";
import type { Database } from "../api.ts";
import { isPortable, launch } from "./launch.ts";
import { connectTo, takeClock } from "./lockstep.ts";
import { NativeRedis } from "./native-redis.ts";
import { PortableRedis } from "./portable/redis.ts";
import { send } from "./redis-wire.ts";

const twoYearsMicros = 2 * 365 * 86_400e6;

export const startRedis = (): Promise<Database> =>
  launch(redis, async (supervisor, paths) => {
    const path = join(supervisor.dir, "socket");
    const server = supervisor.start(paths.get("redis-server")!, ["--port", "0", "--unixsocket", path, "--save", ""]);
    const control = await server.waitUntil("Redis is ready", () => connectTo(path), { timeoutMs: 60_000 });
    await send(control, "PING");
    // Redis schedules its next background cycle from this time, so no run ever sees one. Keys expire on access.
    const clock = isPortable() ? undefined : await takeClock(server.pid!, twoYearsMicros);
    for (let turn = 0; turn < 2; turn++) await send(control, "PING");
    // `send` reports a closed connection.
    control.on("error", () => control.destroy()).unref();
    server.unref();
    return clock ? new NativeRedis(supervisor, path, control, clock) : new PortableRedis(supervisor, path, control);
  });
