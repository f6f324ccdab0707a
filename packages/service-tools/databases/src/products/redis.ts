import { randomUUID } from "node:crypto";
import { freePort } from "@fieldbook/processes";
import { connectResp } from "../drivers/resp.ts";
import { failover } from "../faults/failover.ts";
import { pausedLockHolder } from "../faults/paused-lock-holder.ts";
import { staleRead } from "../faults/stale-read.ts";
import type { Product } from "../product.ts";
import type { Sandbox } from "../sandbox.ts";

async function start(sandbox: Sandbox, program: string, ...settings: readonly string[]) {
  const port = await freePort();
  const auth = [`requirepass ${sandbox.password}`, `masterauth ${sandbox.password}`];
  const common = ["bind 127.0.0.1", `port ${port}`, 'save ""', `dbfilename ${port}.rdb`, "repl-diskless-sync-delay 0"];
  const server = sandbox.start(program, [
    sandbox.writeFile(`${port}.conf`, [...common, ...auth, ...settings].join("\n")),
  ]);
  const send = await sandbox.whenReady(server, () => connectResp(sandbox, port));
  return { server, port, send, info: async () => (await send("INFO")) as string };
}

const startReplicated = (program: string) => async (sandbox: Sandbox, setting: string) => {
  const primary = await start(sandbox, program, setting.startsWith("min-replicas") ? setting : "");
  const link = await sandbox.proxy(primary.port);
  const replica = await start(sandbox, program, `replicaof 127.0.0.1 ${link.port}`);
  await sandbox.waitFor("the replica is online", async () => (await primary.info()).includes("state=online"));
  const write = await connectResp(sandbox, primary.port);
  return {
    async add(value: number) {
      await write("SADD", "numbers", value);
      if (setting === "WAIT 1") await write("WAIT", 1, 0);
    },
    read: async () => ((await replica.send("SMEMBERS", "numbers")) as string[]).map(Number),
    interrupt: () => link.hold(),
    resume: () => link.release(),
    isWaiting: async () => /^blocked_clients:1/m.test(await primary.info()),
    async promote() {
      await primary.server.kill();
      await link.close();
      await replica.send("REPLICAOF", "NO", "ONE");
    },
    addAfterPromotion: (value: number) => replica.send("SADD", "numbers", value),
  };
};

const setIfLocked = `if redis.call("GET", KEYS[1]) ~= ARGV[1] then return redis.error_reply("ERR the lock has expired") end
return redis.call("SET", KEYS[2], ARGV[2])`;

const startForLock = (program: string) => async (sandbox: Sandbox, setting: string) => {
  const { send } = await start(sandbox, program);
  return {
    async tryLock(leaseSeconds: number) {
      const token = randomUUID();
      return (await send("SET", "lock", token, "NX", "EX", leaseSeconds)) === null ? undefined : token;
    },
    read: async () => JSON.parse(((await send("GET", "list")) as string | null) ?? "[]") as number[],
    write: (values: readonly number[], token: string) =>
      setting === "lock only"
        ? send("SET", "list", JSON.stringify(values))
        : send("EVAL", setIfLocked, 2, "lock", "list", token, JSON.stringify(values)),
  };
};

const createProduct = (id: string, title: string, source: string): Product => ({
  id,
  title,
  server: {
    programs: [`${id}-server`],
    version: new RegExp(`^${title} server v=(\\S+)`),
    install: `${id}-server from ${source}`,
  },
  faults: [
    failover(startReplicated(`${id}-server`), {
      default: "weak",
      "min-replicas-to-write 1": "weak",
      "WAIT 1": "strong",
    }),
    staleRead(startReplicated(`${id}-server`), { default: "weak", "WAIT 1": "strong" }),
    pausedLockHolder(startForLock(`${id}-server`), { "lock only": "weak", "write checks the lock": "strong" }),
  ],
});

export const redis = createProduct("redis", "Redis", "Debian or conda-forge");
export const valkey = createProduct("valkey", "Valkey", "conda-forge");
