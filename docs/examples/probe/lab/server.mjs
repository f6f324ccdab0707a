// A ticket shop. Each route works when you try it by hand, and each has a bug. The answers are in solution.mjs.
import express from "express";
import pg from "pg";

const db = new pg.Pool({ connectionString: process.env.DATABASE_URL });
db.on("error", (error) => console.error(`Lost an idle connection: ${error.message}`));
const app = express().use(express.json());

app.post("/users", async (request, response) => {
  const sql = `insert into users (email) values ($1)
    on conflict do nothing returning id`;
  const { rows } = await db.query(sql, [request.body.email]);
  if (rows.length === 0) return response.sendStatus(409);
  await db.query("insert into wallets values ($1, 0)", [rows[0].id]);
  response.sendStatus(201);
});

app.post("/shows/:id/reservations", async (request, response) => {
  const { id } = request.params;
  const { rows } = await db.query("select seats from shows where id = $1", [id]);
  if (!(rows[0]?.seats > 0)) return response.sendStatus(409);
  await db.query("update shows set seats = seats - 1 where id = $1", [id]);
  response.sendStatus(201);
});

app.post("/payments", async (request, response) => {
  const body = JSON.stringify({ cents: request.body.cents });
  const charge = () =>
    fetch("https://payments.example/charges", {
      method: "POST",
      body,
      signal: AbortSignal.timeout(2000),
    });
  const { ok } = await charge().catch(charge);
  response.sendStatus(ok ? 201 : 502);
});

app.listen(Number(process.env.PORT ?? 3000), "127.0.0.1");
