// Routes that would fool a probe that guesses from timers. traps.nightly.test.ts has each one's verdict.
import cluster from "node:cluster";
import { hash } from "node:crypto";
import { mkdirSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import { createServer as createTcpServer } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import pg from "pg";

const { PORT, TMPDIR, MODE } = process.env;
const ignore = () => {};
const pool = new pg.Pool().on("error", ignore).on("connect", (client) => client.on("error", ignore));
const add = (kind, db = pool) => db.query("insert into seats (kind) values ($1)", [kind]);
const readBeats = () => pool.query("select total from beats");

async function book(db = pool) {
  if ((await db.query("select 1 from seats")).rowCount > 0) return 409;
  await add("booked", db);
  return 201;
}

async function transact(work) {
  const db = await pool.connect();
  try {
    await db.query("begin");
    const status = await work(db);
    await db.query("commit");
    db.release();
    return status;
  } catch (error) {
    db.release(true);
    throw error;
  }
}

const lockDir = `${TMPDIR}/lock`;
let [isRemembered, isBroken] = [false, false];

const routes = {
  plain: () => book(),
  sleepy: () => sleep(350).then(() => book()),
  async "one-statement"() {
    const { rowCount } = await pool.query("insert into seats (kind) select 'one' where not exists (select from seats)");
    return rowCount > 0 ? 201 : 409;
  },
  locked: () => transact((db) => db.query("select from beats for update").then(() => book(db))),
  spin: () =>
    transact(async (db) => {
      while (!(await db.query("select pg_try_advisory_xact_lock(1) as ok")).rows[0].ok) await sleep(20);
      return book(db);
    }),
  async "file-lock"() {
    while (mkdirSync(lockDir, { recursive: true }) === undefined) await sleep(40);
    return book().finally(() => rmSync(lockDir, { recursive: true }));
  },
  async impatient() {
    await sleep(350);
    return transact((db) => db.query("set local idle_in_transaction_session_timeout = 300").then(() => book(db)));
  },
  async cached() {
    if (!isRemembered) await book();
    isRemembered = true;
  },
  "late-retry": () => add("late").catch(() => void sleep(500).then(() => add("late")).catch(ignore)),
  "late-write": () => add("now").then(() => void sleep(2500).then(() => add("later"))),
  shared: () => sleep(250).then(readBeats).then(() => add("shared"), ignore),
  // The sweeper ignores a clean run. After a fault, it undoes the work that the response acknowledged.
  swept: () => pool.query("select 1").catch(() => (isBroken = true)).then(() => add("paid")),
  job: () => pool.query("insert into jobs default values"),
  missing: async () => 404,
  hang: () => pool.query("select 1").catch(() => new Promise(ignore)),
  stuck: async () => (isBroken ? 503 : pool.query("select 1").catch(() => ((isBroken = true), 503))),
  exit: () => pool.query("select 1").catch(() => process.exit(1)),
};

const server = createServer(async (request, response) => {
  const result = await routes[request.url.slice(1)]().catch(() => 500);
  response.writeHead(typeof result === "number" ? result : 201).end();
});

// An upgraded socket has no error listener, so a reset kills the process.
server.on("upgrade", ({ headers }, socket) => {
  const accept = hash("sha1", `${headers["sec-websocket-key"]}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`, "base64");
  socket.write(`HTTP/1.1 101 OK\r\nconnection: upgrade\r\nupgrade: websocket\r\nsec-websocket-accept: ${accept}\r\n\r\n`);
  const [close, emptyText] = [Buffer.of(0x88, 0), Buffer.of(0x81, 0)];
  socket.on("data", (frame) => (frame[0] === close[0] ? socket.end(close) : socket.write(emptyText)));
});

/** Reads one request at a time, as gunicorn's default worker does. */
function createSerialServer() {
  let turn = Promise.resolve();
  const serve = (socket) => new Promise((resolve) => server.emit("connection", socket.on("close", resolve).resume()));
  return createTcpServer({ pauseOnConnect: true }, (socket) => (turn = turn.then(() => serve(socket))));
}

/** Marks each job as done before it runs. The heartbeat is noise. */
async function poll() {
  await pool.query("update beats set total = total + 1");
  const { rows } = await pool.query("update jobs set is_done = true where not is_done returning id");
  for (const _ of rows) await add("job");
}

async function sweep() {
  if ((await pool.query("select kind from seats")).rowCount === 0 || !isBroken) return;
  isBroken = false;
  await pool.query("delete from seats");
}

if (MODE === "sweeping") setInterval(() => sweep().catch(ignore), 250);
if (MODE === "polling") setInterval(() => readBeats().catch(ignore), 150);
if (MODE === "worker") for (;;) await sleep(100).then(poll).catch(ignore);
if (MODE === "forking" && cluster.isPrimary) cluster.on("exit", () => cluster.fork()).fork();
else (MODE === "serial" ? createSerialServer() : server).listen(Number(PORT), "127.0.0.1");
