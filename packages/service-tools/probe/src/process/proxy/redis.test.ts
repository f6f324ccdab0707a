import { expect, it } from "vitest";
import { RedisProtocol } from "./redis.ts";

it.each([
  [
    ["CLIENT REPLY SKIP", "INCR a", "GET a"],
    [false, false, true],
  ],
  [
    ["client reply off", "client reply skip", "INCR a", "INCR a", "client reply on"],
    [false, false, false, false, true],
  ],
])("only waits for the replies that Redis sends to %j", (commands, expected) => {
  const protocol = new RedisProtocol();
  const waits = commands.map((command) => {
    protocol.onSend(Buffer.from(`${command}\r\n`));
    return protocol.isWaiting;
  });
  expect(waits).toEqual(expected);
});
