import { expect, it } from "vitest";
import { formatBody } from "./format-message.ts";

it("formats a message's fields, except those the engine adds", () => {
  const body = {
    type: "vote",
    msg_id: 3,
    in_reply_to: 1,
    term: 2,
    log: [{ term: 1 }],
    seen: new Map([["n1", new Set([4])]]),
  };
  expect(formatBody(body)).toBe("term 2, log [{term: 1}], seen {n1: {4}}");
  expect(formatBody({ type: "vote" })).toBe("");
});

it("truncates long values", () => {
  const text = formatBody({ type: "store", value: "x".repeat(200) } as { type: string });
  expect([text.length, text.at(-1)]).toEqual([60, "…"]);
});
