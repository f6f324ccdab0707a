import { expect, it } from "vitest";
import { parseRequests } from "../requests/requests-file.ts";
import type { Response } from "../types.ts";
import { isKnownSuccess, isSameEndpoint, mayBeDeliberateNoOp } from "./no-op-write.ts";
import { add, createNormalizer, createQuery, createRun } from "./runs.fixture.ts";

const read = "select * from orders";

it.each<[string, Response | number, boolean, string?]>([
  [read, 204, true],
  ["update orders set version = 1 where version < 1", 200, true],
  ["insert into orders values (1)", 200, true, "23505"],
  ["insert into orders (typo) values (1)", 200, false, "42703"],
  ["select 1", 200, false],
  ["insert into ignored select * from orders", 200, false],
  [read, { status: 200, body: { received: true } }, true],
  [read, 302, false],
  [read, { status: 200, body: { ok: false } }, false],
])("decides whether %s with %j may be a deliberate no-op: %s", (sql, response, expected, sqlState) => {
  const normalizer = createNormalizer(["ignored"], { orders: ["id"] });
  expect(mayBeDeliberateNoOp(createRun(add(), response), [{ ...createQuery(sql), sqlState }], normalizer)).toBe(
    expected,
  );
});

it("only recognizes a successful write's body if the status matches too", () => {
  const created = { status: 201, body: {} };
  expect(isKnownSuccess({ status: 201, body: {} }, [created])).toBe(true);
  expect(isKnownSuccess({ status: 200, body: {} }, [created])).toBe(false);
});

it.each([
  ["POST localhost:3000/orders/2?action=pay", true],
  ["PUT localhost:3000/orders/1?action=pay", false],
  ["POST localhost:4000/orders/1?action=pay", false],
  ["POST localhost:3000/carts/1?action=pay", false],
  ["POST localhost:3000/orders/1?action=refund", false],
])("decides whether %s has the same endpoint as order 1's payment: %s", (request, expected) => {
  const file = `curl -X POST localhost:3000/orders/1?action=pay\ncurl -X ${request}`;
  const [payment, other] = parseRequests(file, "requests.http");
  expect(isSameEndpoint(payment!, other!)).toBe(expected);
});

it("doesn't assume that URLs from two responses lead to the same endpoint", () => {
  const file = ["cart", "order"]
    .map((name) => `# @name ${name}\nPOST /${name}\n###\nPOST {{${name}.response.headers.location}}`)
    .join("\n###\n");
  const [, cart, , order] = parseRequests(file, "requests.http");
  expect(isSameEndpoint(cart!, order!)).toBe(false);
  expect(isSameEndpoint(cart!, { ...cart! })).toBe(true);
});
