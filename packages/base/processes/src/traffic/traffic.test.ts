import { expect, it } from "vitest";
import { buildFrame, decodeCall, decodeMysql, findIdempotencyKey, isErrorBody, readSqlState } from "./index.ts";

const query = (sql: string) => decodeCall("postgres", buildFrame("Q", `${sql}\0`));
const encode = (command: string[]): string =>
  `*${command.length}\r\n${command.map((part) => `$${part.length}\r\n${part}\r\n`).join("")}`;
const pipeline = (...commands: string[]) =>
  decodeCall("redis", Buffer.from(commands.map((command) => encode(command.split(" "))).join("")));

it.each([
  ["select * from a where note = 'update'", false],
  ["select 1 -- delete", false],
  ["select * from a for update", false],
  ["select 1; /* x */ COMMIT", true],
  ["truncate a", true],
  ["select charge(1)", true],
  ["with b as (delete from a returning *) select * from b", true],
])("knows whether SQL writes: %s", (sql, isWrite) => {
  expect(query(sql)?.isWrite).toBe(isWrite);
});

it("lists a statement's targets and locks, but not the tables that it only reads", () => {
  expect(query('insert into shop."Orders" select * from carts; select 1 from a for no key update')).toMatchObject({
    statements: [
      { verb: "insert", targets: ["Orders"], locksRows: false },
      { verb: "select", targets: [], locksRows: true },
    ],
  });
});

it("finds a prepared statement's SQL in its own session", () => {
  const [session, bind] = [new Map<string, string>(), buildFrame("B", "\0s1\0")];
  expect(decodeCall("postgres", buildFrame("P", "s1\0delete from a\0"), session)).toBeUndefined();
  expect(decodeCall("postgres", bind, session)).toMatchObject({ isWrite: true, statements: [{ targets: ["a"] }] });
  expect(decodeCall("postgres", bind)).toMatchObject({ statements: [{ sql: "" }] });
});

it.each([
  [["GET plan", "INCR credits"], true],
  [["INCR credits", "GET plan"], true],
  [["info", "incr credits"], true],
  [["GETDEL code"], true],
  [["GET set", "LLEN queue"], false],
  [["HELLO 3", "CLIENT SETINFO a b"], undefined],
])("reads every command in a Redis pipeline: %j", (commands, isWrite) => {
  expect(pipeline(...commands)?.isWrite).toBe(isWrite);
});

it.each([
  ["GET /a?b=1 HTTP/1.1\r\n\r\n", { kind: "http", method: "GET", url: "/a?b=1", isWrite: false }],
  ["DELETE /a HTTP/1.1\r\n\r\n", { kind: "http", method: "DELETE", url: "/a", isWrite: true }],
  ["GET the rest of a body", { kind: "data", isWrite: true }],
])("decodes %j", (text, call) => {
  expect(decodeCall(undefined, Buffer.from(text))).toEqual(call);
});

it("reads an error's SQLSTATE", () => {
  expect(readSqlState(buildFrame("E", "SERROR\0C40001\0Mcould not serialize\0\0"))).toBe("40001");
  expect(readSqlState(buildFrame("C", "COMMIT\0"))).toBeUndefined();
});

it.each([
  [{ status: "error" }, true],
  [{ errors: ["try again"] }, true],
  [{ errors: [] }, false],
  [{ data: { pay: { userErrors: [{}] } } }, true],
  [[{ error: "no" }, { result: 1 }], false],
])("recognizes an error inside a 200: %j", (body, isError) => {
  expect(isErrorBody(body)).toBe(isError);
});

it("only takes a field that may be for tracing as an idempotency key on request", () => {
  expect(findIdempotencyKey({}, '/ {"idempotency_key":"a"}')).toBe("a");
  expect(findIdempotencyKey({}, '/ {"request_id":"a"}')).toBeUndefined();
  expect(findIdempotencyKey({}, '/ {"request_id":"a"}', { acceptsLikelyNames: true })).toBe("a");
});

it.each([
  ["END", { verb: "commit", isWrite: true }],
  ["copy Items (a, b) from stdin", { isWrite: true, targets: ["items"] }],
  ["copy (select a from items) to stdout", { isWrite: false }],
  ["select * into archive from items", { isWrite: true }],
  ["refresh materialized view totals", { isWrite: true }],
  ["select date_trunc('day', at) from items", { isWrite: false }],
  ["insert into a values (1) on conflict (id) do update set n = 1", { targets: ["a"] }],
])("decodes PostgreSQL's %s", (sql, statement) => {
  expect(query(sql)).toMatchObject({ statements: [statement] });
});

it.each([
  ["SET autocommit=1", true, true],
  ["start transaction", true, true],
  ["SET autocommit=1", false, false],
  ["SET autocommit=0", true, false],
])("knows whether MySQL's %s commits (in a transaction: %s)", (sql, inTransaction, commits) => {
  const { verb, isWrite } = decodeMysql(sql, inTransaction).statements[0]!;
  expect([verb === "commit", isWrite]).toEqual([commits, commits]);
});
