import { connectResp } from "@fieldbook/databases/launchers";
import type { Sandbox, SendCommand } from "@fieldbook/databases/launchers";
import { freePort } from "@fieldbook/processes";
import { decodeBytes } from "../data/bytes.ts";
import { parseCommands, readCommands } from "./redis-commands.ts";
import { listWorkerKeys, parseKeys, readKeys } from "./redis-rows.ts";
import type { Server } from "./server.ts";
import { createTurns } from "./turns.ts";

type Command = readonly (string | number)[];
type Dump = readonly [db: number, key: string, ttlMs: number, value: string];

const dumpKeys = `local keys = {}
  for db = 0, 15 do redis.call('select', db)
    for _, key in ipairs(redis.call('keys', '*')) do
      keys[#keys + 1] = { db, key, redis.call('pttl', key), redis.call('dump', key) }
  end end
  return keys`;

async function transact(send: SendCommand, commands: readonly Command[]): Promise<unknown[]> {
  const replies = await Promise.all([["MULTI"], ...commands, ["EXEC"]].map((command) => send(...command)));
  const results = replies.at(-1) as unknown[];
  for (const result of results) if (result instanceof Error) throw result;
  return results;
}

/** Reads every key, both for comparing and for restoring. */
async function read(send: SendCommand): Promise<{ json: string; dumps: Map<string, Dump> }> {
  const scripts = [readKeys, dumpKeys].map((script) => ["EVAL", script, 0]);
  const [json, all] = (await transact(send, scripts)) as [string, Dump[]];
  const workerKeys = listWorkerKeys(json);
  const dumps = all.filter(([, key]) => !workerKeys.has(decodeBytes(key)));
  return { json, dumps: new Map(dumps.map((dump) => [`${dump[0]} ${dump[1]}`, dump])) };
}

/** Only touches the keys that differ, so blocked clients, subscriptions, and scripts survive. */
async function restore(send: SendCommand, wanted: ReadonlyMap<string, Dump>): Promise<void> {
  const current = (await read(send)).dumps;
  const commands: Command[] = [];
  for (const [id, [db, key]] of current) if (!wanted.has(id)) commands.push(["SELECT", db], ["DEL", key]);
  for (const [id, [db, key, ttlMs, value]] of wanted) {
    const [, , currentTtlMs, currentValue] = current.get(id) ?? [];
    // To RESTORE, a TTL of 0 means that the key never expires.
    if (currentValue !== value || currentTtlMs !== ttlMs)
      commands.push(["SELECT", db], ["RESTORE", key, ttlMs < 0 ? 0 : Math.max(ttlMs, 1), value, "REPLACE"]);
  }
  await transact(send, commands);
}

/** It only has a password if other users can reach it, because many services have no setting for one. */
export async function startRedis(
  sandbox: Sandbox,
  program: string,
  { isIsolated, hasDatabase }: { readonly isIsolated: boolean; readonly hasDatabase: boolean },
): Promise<Server> {
  const port = await freePort();
  const password = isIsolated ? "" : sandbox.password;
  const config = sandbox.writeFile("redis.conf", `bind 127.0.0.1\nport ${port}\nsave ""\nrequirepass "${password}"\n`);
  const send = await sandbox.whenReady(sandbox.start(program, [config]), () => connectResp(sandbox, port, !isIsolated));
  // Without a database, Redis has all the data, whether it expires or not.
  const lastingKeys = hasDatabase ? new Set<string>() : undefined;
  const takeTurn = createTurns();
  return {
    kind: "redis",
    port,
    password,
    commands: parseCommands((await send("EVAL", readCommands, 0)) as string),
    otherDatabases: [],
    snapshot: () =>
      takeTurn("read Redis's keys", async () => {
        const { json, dumps } = await read(send);
        return {
          ...parseKeys(json, lastingKeys),
          restore: () => takeTurn("restore Redis's keys", () => restore(send, dumps)),
        };
      }),
    readKeyColumns: () => Promise.resolve([]),
    skipIds: () => Promise.resolve(),
    listLockWaits: () => Promise.resolve([]),
    countHeld: () => Promise.resolve(0),
  };
}
