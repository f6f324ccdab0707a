// The plumbing that the patterns share.
import { createServer } from "node:http";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import pg from "pg";

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
pool.on("error", console.error).on("connect", (client) => client.on("error", console.error));

const bind = (db) => async (statement, ...values) => (await db.query(statement, values)).rows[0];

/** Runs a statement, and returns its first row. */
export const sql = bind(pool);

export async function transact(work, isolation = "read committed") {
  const client = await pool.connect();
  let isCommitted = false;
  try {
    await client.query(`begin isolation level ${isolation}`);
    const result = await work(bind(client));
    await client.query("commit");
    isCommitted = true;
    return result;
  } finally {
    client.release(!isCommitted);
  }
}

export async function callProvider(body, key) {
  const headers = key === undefined ? {} : { "idempotency-key": key };
  const { ok, status } = await fetch("http://provider.example/", { method: "POST", headers, body: JSON.stringify(body) });
  if (!ok) throw new Error(`The provider responded with ${status}`);
}

/** Sends a Redis command, and returns its string. An error counts as a miss. */
export const cache = (...words) =>
  new Promise((resolve) => {
    const socket = connect(6379, "redis").on("error", console.error).on("close", () => resolve(""));
    socket.write(`*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join("")}`);
    socket.on("data", (reply) => {
      resolve(String(reply).split("\r\n")[1]);
      socket.end();
    });
  });

export async function poll(intervalMs, job) {
  for (;;) await sleep(intervalMs).then(job).catch(console.error);
}

/** A handler returns `[status, body, headers]`. The middleware runs first, and may respond instead. */
export function serve(routes, middleware = () => undefined) {
  async function handle(request) {
    const body = JSON.parse((await text(request)) || "{}");
    return (await middleware(request)) ?? routes[`${request.method} ${request.url}`]?.(body, request.headers) ?? [404];
  }
  createServer(async (request, response) => {
    const [status, body, headers] = await handle(request).catch((error) => [500, { error: error.message }]);
    response.writeHead(status, headers).end(JSON.stringify(body));
  }).listen(Number(process.env.PORT), "127.0.0.1");
}
