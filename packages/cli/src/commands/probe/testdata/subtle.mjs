// Each route has a bug that's easy to miss, unless FIXED is set.
import { createHmac } from "node:crypto";
import { createServer } from "node:http";
import pg from "pg";

const { FIXED, JWT_SECRET } = process.env;
// The address is neither in a variable nor on the usual port.
const pool = new pg.Pool({ host: "db.example", port: 6543, user: "shop" }).on("error", console.error);
pool.on("connect", (client) => client.on("error", console.error));
const note = (text) => pool.query("insert into notes (text) values ($1)", [text]);
const swallow = (error) => (FIXED ? Promise.reject(error) : undefined);
const sign = (text) => createHmac("sha256", JWT_SECRET).update(text).digest("base64url");
const encode = (value) => Buffer.from(JSON.stringify(value)).toString("base64url");

const routes = {
  async "/sign-up"(_request, response) {
    await pool.query("insert into settings values ('user', 1)");
    const text = `${encode({ alg: "HS256" })}.${encode({ exp: Math.floor(Date.now() / 1000) + 5 })}`;
    response.setHeader("set-cookie", `token=${text}.${sign(text)}`);
  },
  async "/private"(request, response) {
    const [header, claims, signature] = request.headers.cookie.slice(6).split(".");
    const { exp } = JSON.parse(Buffer.from(claims, "base64url"));
    if (signature === sign(`${header}.${claims}`) && exp * 1000 > Date.now()) await note("private").catch(swallow);
    else response.statusCode = 401;
  },
  "/one-statement": () =>
    pool.query(
      FIXED
        ? "insert into settings values ('once', 1) on conflict do nothing"
        : "insert into notes (text) select 'once' where not exists (select from notes where text = 'once')",
    ),
  async "/status"(_request, response) {
    const { ok } = await fetch("http://ship.example/", { method: "POST" });
    if (FIXED && !ok) response.statusCode = 502;
  },
  async "/prepared"() {
    for (let count = 0; count < 4; count++) await pool.query({ name: "read", text: "select 1" });
    const write = (count) => pool.query({ name: "write", text: "update stock set count = count + $1", values: [count] });
    await write(0);
    await write(1).catch(swallow);
  },
  // The counter shares its column with a time.
  async "/masked"() {
    const { rows } = await pool.query("select value from settings where key = 'visits'");
    const visits = FIXED ? "value" : rows[0].value;
    await pool.query(`update settings set value = case key when 'seen' then $1::bigint else ${visits} + 1 end where key in ('seen', 'visits')`, [Date.now()]);
  },
  async "/quiet-leak"() {
    const client = await pool.connect();
    await client.query("select 1").then(() => client.release(), (error) => FIXED && client.release(error));
  },
  async "/early-return"(_request, response) {
    const client = await pool.connect();
    try {
      await client.query("begin");
      const { rowCount } = await client.query("insert into settings values ('taken', 1) on conflict do nothing");
      if (rowCount === 0) response.statusCode = 409;
      if (rowCount === 0 && !FIXED) return;
      await client.query("commit");
      client.release();
    } catch (error) {
      client.release(error);
      throw error;
    }
  },
  // This one is correct. It records how many attempts the call took.
  async "/job"() {
    const send = () => fetch("http://crm.example/ann", { method: "PUT" }).then(({ ok }) => ok, () => false);
    let attempts = 1;
    for (; !(await send()); attempts++) await new Promise((resolve) => setTimeout(resolve, 2000));
    await pool.query("insert into jobs values ($1)", [attempts]);
  },
};

createServer(async (request, response) => {
  try {
    await routes[request.url](request, response);
  } catch (error) {
    console.error(error.message);
    response.statusCode = 500;
  }
  response.end();
}).listen(Number(process.env.PORT), "127.0.0.1");
