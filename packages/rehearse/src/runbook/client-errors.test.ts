import { expect, it } from "vitest";
import { findClientError } from "./client-errors.ts";

it.each([
  ["redis-cli scann 0", "ERR unknown command 'scann'"],
  ["ssh cache valkey-cli get jobs", "WRONGTYPE Operation against a key"],
  ["psql <<'SQL'\nTABLE ordrs;\nSQL", 'ERROR:  relation "ordrs" does not exist'],
])("finds the error from %j", (code, error) => {
  expect(findClientError(code, `Before\n${error}\nAfter`)).toBe(error);
});

it("leaves out the location of an error in a psql script", () => {
  expect(findClientError("psql -f a.sql", "psql:a.sql:3: ERROR:  no")).toBe("ERROR:  no");
});

it.each([
  ["tail /var/log/app.log # redis is next", "ERR max number of clients reached"],
  ["psql -c 'SELECT 1'; tail postgres.log", "2027-01-05 10:00:00 UTC [7] ERROR:  deadlock detected"],
  ["psql \\\n  -c 'DROP INDEX a' || true", 'ERROR:  index "a" does not exist'],
  ["until redis-cli -e set a 1; do sleep 1; done", "OOM command not allowed"],
])("allows %j", (code, output) => {
  expect(findClientError(code, output)).toBeUndefined();
});
