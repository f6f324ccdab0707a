import { expect, it } from "vitest";
import { Rejected } from "../recorder.ts";
import { parseReply } from "./resp.ts";

it.each([
  ["+OK\r\n", "OK"],
  [":-2\r\n", -2],
  ["$-1\r\n", null],
  ["$4\r\na\r\nb\r\n", "a\r\nb"],
  ["*2\r\n$0\r\n\r\n*1\r\n:7\r\n", ["", [7]]],
  ["-NOREPLICAS none\r\n", new Rejected("NOREPLICAS none")],
])("parses %j only once all of it has arrived", (text, reply) => {
  for (let length = 0; length < text.length; length += 1) expect(parseReply(text.slice(0, length))).toBeUndefined();
  expect(parseReply(`${text}+next\r\n`)).toEqual({ reply, end: text.length });
});
