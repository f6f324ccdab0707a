// Runs popular libraries under faults. Usage: node bench/sim/matrix.mjs INSTALLED_COPY_OF_LIBRARIES [PATTERN] [BUDGET_MS]
//
// Copy bench/sim/libraries, and run `npm install --legacy-peer-deps` in the copy. Each library starts from an entry
// file with default settings, plus error listeners and a Socket.IO acknowledgment timeout.
import assert from "node:assert/strict";
import { postgres, redis, simulate } from "@fieldbook/sim";
import { textFor } from "./libraries/shared.mjs";

const [cwd, pattern = "", budget = "600000"] = process.argv.slice(2);

/** "SERVER RECIPE PACKAGE". The last five have known bugs, so they should fail. */
const cases = `express fetch, fastify fetch, hono fetch, nestjs fetch, http axios axios, http text got, http text ky,
  http undici undici, http retry p-retry, http opossum opossum, http bcrypt bcrypt, http winston winston,
  stripe stripe stripe, ws ws ws, socket.io socket.io socket.io-client, grpc grpc @grpc/grpc-js, postgres pg,
  postgres postgres postgres, postgres knex knex, postgres kysely kysely, postgres drizzle drizzle-orm/node-postgres,
  postgres sequelize sequelize, postgres typeorm typeorm, redis ioredis ioredis, redis redis redis, redis bullmq bullmq,
  http undici undici-old, postgres postgres postgres-old, redis ioredis-no-resend ioredis-old,
  redis ioredis-info ioredis, postgres drizzle-one-connection drizzle-orm/node-postgres`.split(/,\s+/);

const starters = { postgres: () => postgres({ schema: "create table halves (id int)" }), redis };
const databases = {};

async function call(id) {
  const response = await fetch(`http://app/${id}`).catch(() => assert.fail("A call never returned or threw."));
  const text = await response.text();
  assert(!response.ok || text === textFor(id), "A call succeeded with the wrong result.");
  return response.ok;
}

/** Checks that calls end, results are right, transactions are atomic, and the client recovers. */
async function exercise(sim, [server, ...client]) {
  if (server in starters) await sim.attach("server", databases[server]);
  else await sim.host("server", "servers.mjs", { cwd, args: [server] });
  await sim.host("app", "clients.mjs", { cwd, args: client });
  const acknowledged = await Promise.all([0, 1].map(call));
  // Socket.IO only notices a dead connection by its 45 s heartbeat.
  await sim.settle(server === "socket.io" ? 60_000 : undefined);
  assert((await call(2)) || (await call(3)) || (await call(4)), "The client didn't recover.");
  if (server !== "postgres") return;
  for (const [id, ok] of acknowledged.entries()) {
    const { length } = await databases.postgres.query("select from halves where id = $1", [id]);
    assert(length === 2 || (length === 0 && !ok), `A transaction left ${length} of its two rows.`);
  }
}

for (const name of cases.filter((text) => new RegExp(pattern).test(text))) {
  const parts = name.split(" ");
  databases[parts[0]] ??= await starters[parts[0]]?.();
  const options = { seeds: 20, budget: Number(budget), partial: true, quiet: true };
  const { text, stack } = await simulate((sim) => exercise(sim, parts), options).catch((error) => error);
  console.log(`## ${name}\n${text ?? stack}`);
}
