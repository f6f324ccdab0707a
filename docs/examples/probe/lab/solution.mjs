// server.mjs with its three bugs fixed.
import { randomUUID } from "node:crypto";
import express from "express";
import pg from "pg";

const db = new pg.Pool({ connectionString: process.env.DATABASE_URL });
db.on("error", (error) => console.error(`Lost an idle connection: ${error.message}`));
const app = express().use(express.json());

app.post("/users", async (request, response) => {
  // One statement is one transaction, so there's never a user without a wallet.
  const sql = `with created as (
      insert into users (email) values ($1) on conflict do nothing returning id
    )
    insert into wallets select id, 0 from created`;
  const { rowCount } = await db.query(sql, [request.body.email]);
  response.sendStatus(rowCount === 1 ? 201 : 409);
});

app.post("/shows/:id/reservations", async (request, response) => {
  // The update locks the row, and rechecks its condition once it has the lock.
  const sql = "update shows set seats = seats - 1 where id = $1 and seats > 0";
  const { rowCount } = await db.query(sql, [request.params.id]);
  response.sendStatus(rowCount === 1 ? 201 : 409);
});

app.post("/payments", async (request, response) => {
  const body = JSON.stringify({ cents: request.body.cents });
  // Both attempts send the same key, so the provider can recognize the retry.
  const headers = { "idempotency-key": randomUUID() };
  const charge = () =>
    fetch("https://payments.example/charges", {
      method: "POST",
      headers,
      body,
      signal: AbortSignal.timeout(2000),
    });
  const { ok } = await charge().catch(charge);
  response.sendStatus(ok ? 201 : 502);
});

app.listen(Number(process.env.PORT ?? 3000), "127.0.0.1");
