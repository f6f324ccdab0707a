import { decodeCall, decodeMysql } from "@fieldbook/harness/traffic";
import type { DecodedCall } from "@fieldbook/harness/traffic";
import { expect, it } from "vitest";
import { CallLog, readsFrom, writesTo } from "./calls.ts";

const toCall = (decoded: DecodedCall) => new CallLog().add("a", { to: "db", text: "", commits: 0, decoded });

it.each([
  ["SET stock 1", true],
  ["EVALSHA abc 1 stock", true],
  ["SET cart:1 tea", false],
  ["EVALSHA abc 1 cart:1 tea", false],
  ["GET stock", false],
])("knows whether %s writes a Redis key without a prefix", (command, writes) => {
  expect(writesTo(toCall(decodeCall("redis", Buffer.from(`${command}\r\n`))!), "redis:keys")).toBe(writes);
});

it("only counts a whole table name as read", () => {
  const call = toCall(decodeMysql("select log from `catalog` join shop.items"));
  expect(["catalog", "items", "log"].map((table) => readsFrom(call, table))).toEqual([true, true, false]);
});
