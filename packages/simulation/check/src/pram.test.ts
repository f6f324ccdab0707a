import { expect, test } from "vitest";
import { keyValueMap } from "./models/key-value-map.ts";
import { parseHistory } from "./testing/parse-history.ts";
import { checkWritersOrder } from "./pram.ts";

test("a reply may be seen before its question, because they have different writers", () => {
  const history = parseHistory(`
    0 x: write 1       1..2
    1 x: read -> 1     3..4
    1 y: write 1       5..6
    2 y: read -> 1     7..8
    2 x: read -> null  9..10
  `);
  const result = checkWritersOrder(history, keyValueMap);
  expect(result.verdict === "holds" && result.orders.get(2)).toEqual([2, 3, 4, 0]);
});

test("one writer's writes are seen in order", () => {
  const history = parseHistory(`
    2 z: read -> null  0..0
    0 x: write 1       1..2
    0 x: write 2       3..4
    1 x: read -> 2     5..6
    1 x: read -> 1     7..8
  `);
  const result = checkWritersOrder(history, keyValueMap);
  expect(result.verdict === "violated" && result.contradiction.operations).toEqual([1, 2, 3, 4]);
});
