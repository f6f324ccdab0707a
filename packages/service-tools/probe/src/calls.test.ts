import { decodeCall } from "@fieldbook/processes/traffic";
import type { DecodedCall } from "@fieldbook/processes/traffic";
import { expect, it } from "vitest";
import { CallLog, writesTo } from "./calls.ts";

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
