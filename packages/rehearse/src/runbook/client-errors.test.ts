import { expect, it } from "vitest";
import { findClientError } from "./client-errors.ts";

const findError = (code: string, output: string) => findClientError(code, output, () => Promise.resolve(""));

it.each([
  ["redis-cli scann 0", "ERR unknown command 'scann'"],
  ["ssh cache valkey-cli get jobs", "WRONGTYPE Operation against a key"],
  ["psql <<'SQL'\nTABLE ordrs;\nSQL", 'ERROR:  relation "ordrs" does not exist'],
  ["redis-cli scann 0 || exit 1", "ERR unknown command 'scann'"],
  ["redis-cli ping || true\nredis-cli scann 0", "ERR unknown command 'scann'"],
  ["rm -f lock || true\nredis-cli scann 0", "ERR unknown command 'scann'"],
  [`echo "SELECT ref || name FROM ordrs" | psql`, 'ERROR:  relation "ordrs" does not exist'],
  ["if [ -f keys ]; then redis-cli scann 0; fi", "ERR unknown command 'scann'"],
  ['while read -r key; do redis-cli unlnk "$key"; done < keys', "ERR unknown command 'unlnk'"],
  ["redis-cli scann 0; rm lock || true", "ERR unknown command 'scann'"],
  ["rm lock || true && redis-cli scann 0", "ERR unknown command 'scann'"],
  ["redis-cli scann 0 && echo done", "ERR unknown command 'scann'"],
  ["[ -f done ] || redis-cli scann 0", "ERR unknown command 'scann'"],
  ["[ -f done ] || psql -f a.sql", 'ERROR:  relation "ordrs" does not exist'],
  ["psql -c 'TABLE a' || psql -f b.sql", 'ERROR:  relation "b" does not exist'],
  ['[ -f done ] || echo "$(redis-cli scann 0)"', "ERR unknown command 'scann'"],
  ["./psql.sh -f a.sql", 'ERROR:  relation "ordrs" does not exist'],
  ["/usr/bin/psql -f a.sql", 'ERROR:  relation "ordrs" does not exist'],
  ["redis-cli scann 0 || echo 'STOP: no keys'", "ERR unknown command 'scann'"],
  ["${CLI:-redis-cli} scann 0", "ERR unknown command 'scann'"],
  ["ssh cache <<EOF\nredis-cli scann $cursor\nEOF", "ERR unknown command 'scann'"],
  ["ssh cache <<'EOF'\nredis-cli scann 0\nEOF", "ERR unknown command 'scann'"],
  [`ssh db1 "psql -f $file"`, 'ERROR:  relation "ordrs" does not exist'],
  ["rows=$(psql -f a.sql)", 'ERROR:  relation "ordrs" does not exist'],
])("finds the error from %j", async (code, error) => {
  expect(await findError(code, `Before\n${error}\nAfter`)).toBe(error);
});

it("finds an error that's printed in color", async () => {
  expect(await findError("psql -f a.sql", "\u001B[31mERROR:  no\u001B[0m")).toBe("ERROR:  no");
});

it("leaves out the location of an error in a psql script", async () => {
  expect(await findError("psql -f a.sql", "psql:a.sql:3: ERROR:  no")).toBe("ERROR:  no");
});

it.each([
  ["tail /var/log/app.log # redis is next", "ERR max number of clients reached"],
  ["psql -c 'SELECT 1'; tail postgres.log", "2027-01-05 10:00:00 UTC [7] ERROR:  deadlock detected"],
  ["psql \\\n  -c 'DROP INDEX a' || true", 'ERROR:  index "a" does not exist'],
  ["# psql may not find it\npsql -c 'DROP INDEX a' || echo gone\nsleep 1", 'ERROR:  index "a" does not exist'],
  ["if redis-cli -e set a 1; then echo ok; fi", "OOM command not allowed"],
  ["if false; then :\nelif redis-cli -e set a 1; then echo ok; fi", "OOM command not allowed"],
  ["while redis-cli -e incr a; do sleep 1; done", "OOM command not allowed"],
  ["! redis-cli -e set a 1", "OOM command not allowed"],
  ['psql -c "DROP INDEX\n  a" || true', 'ERROR:  index "a" does not exist'],
  ["psql <<SQL || true\nDROP INDEX a;\nSQL", 'ERROR:  index "a" does not exist'],
  ["rows=$(psql -c 'TABLE a' || true)", 'ERROR:  relation "a" does not exist'],
  ["psql -c 'TABLE a' || echo 'psql failed'", 'ERROR:  relation "a" does not exist'],
  ["tail app.log # redis-cli is next", "ERR max number of clients reached"],
  ["for i in 1 2; do if redis-cli -e set a 1; then break; fi; done", "OOM command not allowed"],
  ["until redis-cli -e set a 1; do sleep 1; done", "OOM command not allowed"],
])("allows %j", async (code, output) => {
  expect(await findError(code, output)).toBeUndefined();
});
