import { expect, it } from "vitest";
import { parseKeys } from "./redis-rows.ts";

function read(values: Record<string, string | string[]>) {
  const keys = Object.entries(values).map(([key, value]) => ({
    key,
    value,
    kind: Array.isArray(value) ? "hash" : "string",
    ttl: -1,
  }));
  return parseKeys(JSON.stringify(keys), undefined).rows.map(([, fields]) => fields);
}

it("tells apart values that differ in any byte or digit", () => {
  const binary = Array.from({ length: 256 }, (_item, byte) => String.fromCodePoint(0xcc, byte));
  const values = [...binary, "9007199254740992", "9007199254740993"];
  expect(new Set(values.map((a) => JSON.stringify(read({ a })))).size).toBe(values.length);
  expect(read({ a: Buffer.from("é").toString("latin1") })).toEqual([{ key: "a", value: "é" }]);
});

it("only leaves out a queue's keys if that queue is there", () => {
  const own = { "wallet:7:a1b2c3d4e5f6": ["cents", "1"], "bull:7:weight": "900" };
  const queues = {
    "host:7:a1b2c3d4e5f6": ["beat", "1", "busy", "0"],
    "host:7:a1b2c3d4e5f6:work": ["a", "b"],
    "bull:mail:id": "1",
  };
  expect(read({ ...own, "stat:processed": "1" })).toHaveLength(3);
  expect(read({ ...own, "stat:processed": "1", ...queues }).map(({ key }) => key)).toEqual(Object.keys(own));
});
