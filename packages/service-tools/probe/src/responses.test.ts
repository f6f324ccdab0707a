import { expect, it } from "vitest";
import { isAcknowledged } from "./responses.ts";

it.each([
  [{ errno: 0, data: {} }, { errno: 1000 }, false],
  [{ code: 200 }, { code: 500 }, false],
  [{ error_code: 0 }, { error_code: -1 }, false],
  [{ result: 7 }, { result: false }, false],
  [{ errno: 0, data: {} }, { errno: 0 }, true],
  [{ code: 200 }, { code: 202 }, true],
  [{ code: 4711 }, { code: 1234 }, true],
  [{ stock: 0 }, { stock: -1 }, true],
  [{ result: 7 }, { result: 8 }, true],
  [{ result: false }, { result: false }, true],
  [{ id: 7 }, {}, true],
])("if success is %j, a 200 with %j is an acknowledgment: %s", (good, body, expected) => {
  expect(isAcknowledged({ status: 200, body }, { status: 200, body: good })).toBe(expected);
});
