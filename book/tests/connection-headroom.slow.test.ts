import { connect, startPostgres } from "@fieldbook/test-servers";
import { readFileSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";

const runbook = readFileSync(
  new URL("../answers/the-database-has-too-many-connections-what-do-i-do-now.md", import.meta.url),
  "utf8",
);
const headroomQuery = /^sql "(SELECT 'slots are free'[^"]+)"$/mu.exec(runbook)![1]!;

// The rehearsal runs the system's PostgreSQL, which may be older than 16, where reserved_connections was added.
it("the connections runbook doesn't count reserved slots as free", async () => {
  const server = await startPostgres({ max_connections: "13", reserved_connections: "5" });
  onTestFinished(() => server.stop());
  const url = await server.newDatabase();
  const openSession = async () => {
    const client = await connect(url);
    onTestFinished(() => client.end());
    return client;
  };
  const operator = await openSession();
  expect((await operator.query(headroomQuery)).rowCount).toBe(1);
  // Three more slots are reserved for superusers, so five sessions leave none for the application.
  await Promise.all(Array.from({ length: 4 }, openSession));
  expect((await operator.query(headroomQuery)).rowCount).toBe(0);
});
