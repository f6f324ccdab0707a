// Each route but /orders and /take has a bug that FIXED corrects.
import { createServer } from "node:http";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import pg from "pg";

const { FIXED, DATABASE_URL, PORT = 3000 } = process.env;
const pool = new pg.Pool({ connectionString: DATABASE_URL }).on("error", console.error);
const query = async (sql, ...values) => (await pool.query(sql, values)).rows[0];
const redis = (...words) =>
  new Promise((resolve, reject) => {
    const socket = connect(6379, "redis").on("error", reject).on("close", reject);
    socket.write(`*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join("")}`);
    socket.once("data", (reply) => socket.end(() => resolve(String(reply).split("\r\n")[1])));
  });
const saveSession = (...flags) => redis("set", "session:ann", "ann", "ex", "604800", ...flags);

const routes = {
  "/orders": ({ at }) => (at > Date.now() / 1000 + 300 ? 400 : query("insert into orders default values returning id")),
  async "/pay"({ id }) {
    const { sold } = await query("select sold from stock");
    const sql = `with paid as (update orders set state = 'paid' where id = $1 and state = 'new' returning 1)
      update stock set sold = ${FIXED ? "sold" : sold} + 1 from paid returning 1`;
    return (await query(sql, id)) ? 204 : 409;
  },
  "/login": () => saveSession(),
  "/logout": () => redis("del", "session:ann"),
  async "/save"() {
    if (!(await redis("get", "session:ann"))) return 401;
    await query("update stock set sold = 1");
    await (FIXED ? saveSession("xx") : saveSession());
  },
  async "/import"() {
    const failed = await query("insert into orders default values").then(() => [], () => (FIXED ? [1] : []));
    return { id: crypto.randomUUID(), at: Date.now(), failed };
  },
  "/hook": () =>
    query("insert into orders default values").then(
      () => ({ received: true }),
      () => (FIXED ? 500 : { received: true, error: "Could not process" }),
    ),
  async "/take"() {
    const { sold } = await query("select sold from stock");
    return { ok: Boolean(await query("update stock set sold = sold + 1 where sold = $1 returning 1", sold)) };
  },
  async "/count"({ sold }) {
    if (!FIXED || (await query("select sold from stock")).sold < sold)
      await query("update stock set sold = $1 where sold < $1 or $2", sold, !FIXED);
  },
};

createServer(async (request, response) => {
  try {
    const result = await routes[request.url](JSON.parse((await text(request)) || "{}"));
    response.writeHead(typeof result === "number" ? result : 200).end(JSON.stringify(result || {}));
  } catch {
    response.writeHead(500).end("{}");
  }
}).listen(PORT, "127.0.0.1");
