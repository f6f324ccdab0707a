import { expect, test } from "vitest";
import { checkSession, sessionGuarantees } from "./session-guarantee.ts";
import { parseTransactions } from "./testing/parse-transactions.ts";

test.each([
  ["a client's own write is missing", "0 w(x)1 1..2\n0 r(x)– 3..4", ["read your writes"]],
  ["a client's own last write is missing", "0 w(x)1 1..2\n0 w(x)2 3..4\n0 r(x)1 5..6", ["read your writes"]],
  ["a value disappears after being read", "0 w(x)1 1..2\n1 r(x)1 3..4\n1 r(x)– 5..6", ["monotonic reads"]],
  [
    "the second write is visible but the first isn't",
    "0 w(x)1 1..2\n0 w(y)1 3..4\n1 r(x)– r(y)1 5..6",
    ["monotonic writes"],
  ],
  [
    "the reply is visible but the question isn't",
    "0 w(x)1 1..2\n1 r(x)1 3..4\n1 w(y)1 5..6\n2 r(x)– r(y)1 7..8",
    ["writes follow reads"],
  ],
  ["nothing", "0 w(x)1 1..2\n0 r(x)1 3..4\n1 r(x)– 5..6", []],
])("%s: violates only its own guarantee", (_, diagram, violated) => {
  const operations = parseTransactions(diagram);
  expect(
    sessionGuarantees.filter((sessionGuarantee) => checkSession(operations, sessionGuarantee).verdict === "violated"),
  ).toEqual(violated);
  expect(checkSession(operations, undefined).verdict).toBe("holds");
});

test("reports which writes each replica had", () => {
  expect(checkSession(parseTransactions("0 w(x)1 1..2\n1 r(x)1 3..4\n1 r(x)– 5..6"), undefined)).toEqual({
    verdict: "holds",
    known: new Map([
      [1, [0]],
      [2, []],
    ]),
  });
  expect(checkSession(parseTransactions("0 r(x)1 1..2"), undefined)).toEqual({ verdict: "violated" });
});

test("has no verdict for too many writes", () => {
  const writes = Array.from({ length: 6 }, (_, index) => `0 w(x)${index} ${index}..${index}`);
  expect(checkSession(parseTransactions(writes.join("\n")), undefined).verdict).toBe("unknown");
});
