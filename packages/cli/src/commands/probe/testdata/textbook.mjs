// Each route has a textbook bug, unless FIXED is set or its comment says that it's correct.
import cluster from "node:cluster";
import { createServer } from "node:http";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import pg from "pg";

const { FIXED, WORKERS, DATABASE_URL } = process.env;
const pool = new pg.Pool({ connectionString: DATABASE_URL }).on("error", console.error);
const query = (sql, ...values) => pool.query(sql, values);
const read = async (sql) => Object.values((await query(sql)).rows[0])[0];
const retry = (work) => work().catch(() => new Promise((resolve) => setTimeout(resolve, 1000)).then(() => retry(work)));
const call = (method, url, body) =>
  fetch(url, { method, body: JSON.stringify(body) }).then(({ ok }) => ok || Promise.reject(new Error("503")));
let cache = {};
let queue = Promise.resolve();
const serialize = (work) => (queue = queue.catch(() => {}).then(work));
if (process.env.EXTENSION) await query('create extension if not exists "uuid-ossp"');

/** Sends a pipeline of Redis commands, and returns the lines of the reply. */
const redis = (...commands) =>
  new Promise((resolve, reject) => {
    const encode = (parts) => `*${parts.length}\r\n${parts.map((part) => `$${part.length}\r\n${part}\r\n`).join("")}`;
    const socket = connect(6379, "redis", () => socket.write(commands.map((line) => encode(line.split(" "))).join("")));
    socket.on("error", reject).on("close", () => reject(new Error("closed")));
    socket.on("data", (reply) => {
      resolve(String(reply).split("\r\n"));
      socket.end();
    });
  });

const routes = {
  async "/book"(holder) {
    if (await read("select taken from seats")) return 409;
    const { rowCount } = await query(`update seats set taken = true, holder = $1 ${FIXED ? "where not taken" : ""}`, holder);
    return rowCount === 1 ? 200 : 409;
  },
  // The rival takes a second to reach its read, so the hold has to last that long.
  async "/slow"() {
    await new Promise((resolve) => setTimeout(resolve, 1000));
    return routes["/book"]();
  },
  async "/transfer"() {
    const steps = ["update accounts set cents = cents - 5 where id = 1", "update accounts set cents = cents + 5 where id = 2"];
    for (const sql of FIXED ? [steps.join(";")] : steps) await query(sql);
  },
  async "/renew"() {
    const until = FIXED ? "paid_until" : `'${(await read("select paid_until from plans")).toISOString()}'::timestamptz`;
    await query(`update plans set paid_until = ${until} + interval '30 days'`);
  },
  // The plan has lapsed, so its new end depends on the clock.
  async "/resume"() {
    const until = FIXED ? "ends" : `'${(await read("select ends from trials")).toISOString()}'::timestamptz`;
    await query(`update trials set ends = greatest(${until}, now()) + interval '30 days'`);
  },
  // Only a copy with another key loses the first one's write.
  async "/set"(body) {
    const patch = JSON.stringify({ [JSON.parse(body).key]: true });
    const old = FIXED ? "data" : `'${JSON.stringify(await read("select data from documents"))}'::jsonb`;
    await query(`update documents set data = ${old} || $1`, patch);
  },
  // Every error is retried, so only the process's death can separate the writes.
  async "/event"() {
    if (await read("select exists (select from events)")) return;
    const steps = ["insert into events values (1) on conflict do nothing", "update seats set taken = true"];
    for (const sql of FIXED ? [steps.join(";")] : steps) await retry(() => query(sql));
  },
  "/hook": () => call("POST", "http://usage.example/", FIXED ? { idempotency_key: "a" } : {}).then(() => {}),
  "/withdraw": () =>
    serialize(async () => {
      const cents = FIXED ? "cents" : await read("select cents from accounts where id = 1");
      await query(`update accounts set cents = ${cents} - 5 where id = 1`);
    }),
  async "/remove"() {
    await call("DELETE", "http://files.example/objects?name=photo").catch((error) => FIXED && Promise.reject(error));
    await call("DELETE", "http://files.example/objects?name=thumbnail");
  },
  async "/pipeline"() {
    const count = () => redis("GET plan", "INCR credits");
    await (FIXED ? count() : count().catch(count));
  },
  async "/cart"() {
    await query("update seats set taken = true");
    if (FIXED) return void (await redis("INCR cart:ann", "EXPIRE cart:ann 86400"));
    const [, items] = await redis("GET cart:ann");
    await redis(`SET cart:ann ${Number(items) + 1} EX 86400`);
  },
  // Correct: the cache is best effort.
  async "/cached"() {
    await query("update documents set data = '[]'");
    await redis("SET cache:a 1 EX 86400").catch(console.error);
  },
  // Correct: the provider recognizes the retry by a field that only its fake knows.
  "/order": () => retry(() => call("POST", "http://orders.example/", { reference: "a" })).then(() => {}),
  "/uuid": () => query("insert into notes (text) values (uuid_generate_v4()) returning text").then(({ rows }) => rows[0]),
  "/copy": (body) => query("update documents set data = $1", JSON.stringify({ body: body.replaceAll("-", "") })).then(() => {}),
  // The limit only breaks after two earlier requests.
  async "/reserve"() {
    if ((await read("select cents from accounts where id = 1")) < 30) return 409;
    const { rowCount } = await query(`update accounts set cents = cents - 30 where id = 1 ${FIXED ? "and cents >= 30" : ""}`);
    return rowCount === 1 ? 200 : 409;
  },
  // A rejected request releases the other one's lock.
  async "/locked"() {
    const isOwner = (await redis("SET lock 1 NX EX 30"))[0] === "+OK";
    if (isOwner) await query("update accounts set cents = $1 where id = 2", await read("select cents + 1 from accounts where id = 2"));
    if (isOwner || !FIXED) await redis("DEL lock");
    return isOwner ? 200 : 409;
  },
  // The fix only fills the cache if nothing has invalidated it.
  async "/seat"() {
    const entry = cache;
    const taken = entry.taken ?? (await read("select taken from seats"));
    (FIXED ? entry : cache).taken = taken;
    return { taken };
  },
  "/take": () => query("update seats set taken = true").finally(() => (cache = {})).then(() => {}),
  // The fix can lose the TTL too, but the next request repairs it.
  async "/limited"() {
    if ((await redis("INCR hits:ann"))[0] === ":1" || FIXED) await redis("EXPIRE hits:ann 60");
    await query("update seats set taken = true");
  },
  "/issue": () => redis("SET code:a 1 EX 500").then(() => {}),
  async "/redeem"() {
    if ((await redis("GET code:a"))[1] !== "1") return 401;
    return (await redis("DEL code:a"))[0] === ":1" || !FIXED ? 200 : 401;
  },
  async "/status"() {
    const taken = (await redis("GET seat:1"))[1] || String(await read("select taken from seats"));
    await redis(`SET seat:1 ${taken} EX 300`);
    return { taken };
  },
  // The fix invalidates the entry again after the write.
  async "/evict"() {
    await redis("DEL seat:1");
    await query("update seats set taken = true");
    if (FIXED) await redis("DEL seat:1");
  },
  async "/abort"() {
    const client = await pool.connect();
    client.on("error", console.error);
    await client.query("begin").catch((error) => Promise.reject(client.release(error) ?? error));
    try {
      await client.query("insert into events values (2)");
      await client.query("commit");
    } catch (error) {
      // The duplicate leaves an aborted transaction open.
      if (error.code !== "23505" || FIXED) client.release(error);
      return error.code === "23505" ? 409 : 500;
    }
    client.release();
  },
};

async function handle(request, response) {
  // Without the handler, a client that disconnects halfway through its body kills the process.
  const body = await text(request).catch((error) => (process.env.FRAGILE ? Promise.reject(error) : ""));
  const result = await (routes[request.url]?.(body).catch(() => 500) ?? 404);
  response.writeHead(typeof result === "number" ? result : 200).end(JSON.stringify(result));
}

if (WORKERS && cluster.isPrimary) for (let left = WORKERS; left > 0; left--) cluster.fork();
else createServer(handle).listen(Number(process.env.PORT), "127.0.0.1");
