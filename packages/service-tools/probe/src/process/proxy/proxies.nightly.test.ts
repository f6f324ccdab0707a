import { spawnSync } from "node:child_process";
import { connect } from "node:net";
import { createSecureContext } from "node:tls";
import { createAuthority, runProgram, waitFor } from "@fieldbook/processes";
import { createConnection } from "mysql2/promise";
import { Client } from "pg";
import { expect, it, onTestFinished } from "vitest";
import type { Action } from "../../backend.ts";
import { PrivateServers } from "../../servers/private-servers.ts";
import type { Server } from "../../servers/server.ts";
import { openProxies } from "./proxies.ts";
import { Stubs } from "./stubs.ts";
import { ArmedTrap, Wire } from "./wire.ts";

const host = "127.0.0.1";
const isMissing = (program: string): boolean => spawnSync(program, ["--version"]).status !== 0;

async function open(start?: (servers: PrivateServers) => Promise<unknown>) {
  const [servers, wire, stubs, authority] = [
    new PrivateServers(false),
    new Wire(),
    new Stubs(new Map()),
    createAuthority(),
  ];
  onTestFinished(() => servers.close());
  await start?.(servers);
  const issueCertificate = (name: string) => createSecureContext(authority.issue(name));
  const { ports, close } = await openProxies(wire, stubs, "app1", { stores: servers.running, issueCertificate });
  onTestFinished(close);
  return { wire, stubs, ports, store: servers.running[0]! };
}

/** Checks each fault on a write that adds one row. */
async function checkFaults(wire: Wire, count: () => Promise<number>, write: () => Promise<unknown>, hasCommit = false) {
  const calls = wire.watch();
  await write();
  const call = calls.findLast(({ isWrite }) => isWrite)!;
  const run = async (action: Action) => {
    const [armed, before] = [new ArmedTrap({ action, call }), await count()];
    wire.watch(armed);
    const outcome = write().then(
      () => "ok",
      () => "failed",
    );
    await armed.sprung.promise;
    const during = (await count()) - before;
    wire.release();
    return [during, await outcome, (await count()) - before];
  };
  expect(await run("drop")).toEqual([0, "failed", 0]);
  expect(await run("lose-reply")).toEqual([1, "failed", 1]);
  expect(await run("hold")).toEqual([0, "ok", 1]);
  expect(await run("hold-reply")).toEqual([1, "ok", 1]);
  if (hasCommit) expect(await run("hold-commit")).toEqual([0, "ok", 1]);
}

const countRows = (store: Server) => async () => (await store.snapshot()).rows.length;
const signIn = ({ password }: Server, port?: number) => ({
  host,
  port,
  password,
  user: "fieldbook",
  database: "fieldbook",
});

/** Sends text, and resolves once the replies end as expected. */
const talk = (port: number, text: string, end: RegExp): Promise<string> =>
  new Promise((resolve, reject) => {
    let replies = "";
    const socket = connect(port, host).on("error", reject).on("close", reject);
    socket.write(text);
    socket.on("data", (chunk) => {
      replies += String(chunk);
      if (!end.test(replies)) return;
      resolve(replies);
      socket.end();
    });
  });

it("relays PostgreSQL's simple and extended queries", async () => {
  const { wire, ports, store } = await open((servers) => servers.startDatabase("postgres"));
  const query = async (text: string, values?: unknown[], rows?: number) => {
    const client = new Client(signIn(store, ports.postgres)).on("error", () => {});
    await client.connect();
    try {
      return await client.query({ text, values, ...(rows && { rows }) });
    } finally {
      await client.end();
    }
  };
  await query("create table t (n int)");
  await checkFaults(wire, countRows(store), () => query("insert into t values (1)"), true);
  await checkFaults(wire, countRows(store), () => query("insert into t values ($1)", [1]), true);
  await checkFaults(wire, countRows(store), () => query("begin; insert into t values (1); commit"), true);
  // Reading a few rows at a time uses Flush instead of Sync.
  expect((await query("select generate_series(1, $1::int)", [10], 3)).rows).toHaveLength(10);
  const calls = wire.watch();
  await expect(query("select 1 / 0")).rejects.toThrow("division by zero");
  expect(calls).toMatchObject([{ sqlState: "22012" }]);
  expect(wire.disturbance).toBeUndefined();
  await expect(query("set statement_timeout = 1; select pg_sleep(60)")).rejects.toThrow("timeout");
  expect(wire.disturbance).toContain("own timeouts");
});

it.for([
  ["mariadb", "mariadbd"],
  ["mysql", "ibd2sdi"],
] as const)(
  "relays %s's queries and prepared statements",
  { timeout: 300_000 },
  async ([choice, program], { skip }) => {
    skip(isMissing(program));
    const { wire, ports, store } = await open((servers) => servers.startDatabase(choice));
    const query = async (sql: string, values?: number[]) => {
      const client = (await createConnection(signIn(store, ports.mysql))).on("error", () => {});
      const [result] = await (values ? client.execute(sql, values) : client.query(sql)).finally(() => client.destroy());
      expect(result).toMatchObject({ serverStatus: 2 });
    };
    await query("create table t (n int)");
    await checkFaults(wire, countRows(store), () => query("insert into t values (1)"), true);
    await checkFaults(wire, countRows(store), () => query("insert into t values (?)", [1]), true);
  },
);

it.skipIf(isMissing("redis-server"))("relays Redis's pipelines, transactions, and blocking commands", async () => {
  const { wire, ports, store } = await open((servers) => servers.startRedis());
  const send = (commands: string) => talk(ports.redis!, `auth ${store.password}\r\n${commands}\r\nping\r\n`, /PONG/);
  let count = 0;
  await checkFaults(wire, countRows(store), () => send(`sadd s ${count++}`));
  await checkFaults(wire, countRows(store), () => send(`hello 3\r\nmulti\r\nsadd s ${count++}\r\nget a\r\nexec`));
  const popped = send("blpop jobs 0");
  await waitFor("it blocks", () => wire.links.values().some(({ state }) => state === "blocking"));
  await send("rpush jobs first");
  expect(await popped).toContain("first");
});

it.for(["http", "https"])("stubs %s calls", async (scheme) => {
  const { wire, ports, stubs } = await open();
  const args = [
    "-fsk",
    "--noproxy",
    "",
    "--proxy",
    `${host}:${ports.http}`,
    "-d",
    "a=1",
    `${scheme}://pay.example/charges`,
  ];
  const post = async () => expect((await runProgram("curl", args, { timeout: 60 })).stdout).toBe("{}");
  await post();
  const restore = stubs.save();
  await checkFaults(wire, async () => stubs.services.rows.length, post);
  await restore();
  expect(stubs.services.rows).toEqual([["pay.example", { call: "POST /charges", body: { a: "1" } }]]);
});

it("stubs mail", async () => {
  const { wire, ports, stubs } = await open();
  const mail = "MAIL FROM:<a@example.com>\r\nRCPT TO:<b@example.com>\r\nDATA\r\nSubject: Hi\r\n.\r\n";
  await checkFaults(
    wire,
    async () => stubs.services.rows.length,
    () => talk(ports.smtp, mail, /Queued/),
  );
});
