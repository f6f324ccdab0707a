import { expect, it } from "vitest";
import { decodeMysql } from "./decode.ts";
import { declineMysqlOptions, MysqlSession, splitPackets } from "./index.ts";
import { buildPacket, capabilities, readGreeting } from "./mysql-wire.ts";

const packet = (text: string, sequence = 1): Buffer => buildPacket(Buffer.from(text, "latin1"), sequence);
const ok = (status: number, marker = "\0"): string => `${marker}\0\0${String.fromCodePoint(status)}\0\0\0`;
const [column, eof] = ["\u0003def", "\u00FE\0\0\u0002\0"];
const greet = (): Buffer => declineMysqlOptions(packet(`\n8.4\0\u0007\0\0\0${"\u00FF".repeat(40)}`, 0));

function connect(sendsEof = true): MysqlSession {
  const session = new MysqlSession();
  session.readReply(greet());
  session.readRequest(packet(sendsEof ? "\0\0\0\0" : "\0\0\0\u0001"));
  session.readReply(packet(ok(2)));
  return session;
}

/** Also checks that the reply ends with its last packet, and no earlier. */
function exchange(session: MysqlSession, request: string, ...replies: string[]) {
  const call = session.readRequest(packet(request, 0));
  const outcomes = replies.map((reply) => session.readReply(packet(reply)));
  expect(outcomes.findIndex(Boolean)).toBe(replies.length - 1);
  expect(session.isWaiting).toBe(false);
  return { call, outcome: outcomes.at(-1) };
}

it("declines TLS and compression, and reads the connection's ID", () => {
  expect(readGreeting(greet())!.flags & (capabilities.tls | capabilities.compress)).toBe(0);
  expect(connect()).toMatchObject({ id: 7, isWaiting: false, inTransaction: false });
});

it.each([
  [true, ["\u0001", column, eof, "\0", eof]],
  [false, ["\u0001", column, "\0", ok(2, "\u00FE")]],
  [true, [ok(10), "\u0001", column, eof, eof]],
])("finds the end of a result (EOF packets: %s)", (sendsEof, replies) => {
  expect(exchange(connect(sendsEof), "\u0003select ''", ...replies).outcome).toEqual({});
});

it("follows a prepared statement through a transaction that deadlocks", () => {
  const session = connect();
  exchange(session, "\u0003begin", ok(3));
  exchange(session, "\u0016update `a` set b = ?", "\0\t\0\0\0\0\0\u0001\0", column, eof);
  expect(session.inTransaction).toBe(true);
  expect(exchange(session, "\u0017\t\0\0\0", "\u00FF\u00BD\u0004#40001Deadlock")).toMatchObject({
    call: { isWrite: true, statements: [{ targets: ["a"] }] },
    outcome: { errorCode: 1213, sqlState: "40001" },
  });
  expect(session.inTransaction).toBe(false);
});

it.each([
  [String.raw`select 'it\'s; delete', "a\"; update" # insert`, [false]],
  ["select `update` from a for update", [false]],
  [String.raw`select 1--1, 'a\\'; replace into a set b = 1`, [false, true]],
])("reads MySQL's quoting: %s", (sql, writes) => {
  expect(decodeMysql(sql).statements.map(({ isWrite }) => isWrite)).toEqual(writes);
});

it("splits a stream the same way wherever it's cut", () => {
  const packets = [packet("abc"), packet(""), packet("d")];
  const bytes = Buffer.concat(packets);
  for (let cut = 0; cut <= bytes.length; cut++) {
    const first = splitPackets(bytes.subarray(0, cut));
    expect([...first.packets, ...splitPackets(Buffer.concat([first.rest, bytes.subarray(cut)])).packets]).toEqual(
      packets,
    );
  }
});

it("expects a COMMIT after the first write when autocommit is off", () => {
  const session = connect();
  exchange(session, "\u0003SET autocommit = 0", ok(0));
  expect([session.inTransaction, session.hasOpenTransaction]).toEqual([true, false]);
  exchange(session, "\u0003SET autocommit = 1", ok(2));
  expect(session.inTransaction).toBe(false);
});
