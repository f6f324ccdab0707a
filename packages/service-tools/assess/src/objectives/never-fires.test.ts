import { expect, it } from "vitest";
import { createEmptinessProver } from "./never-fires.ts";

const record = (name: string, query: string, labels = {}) => ({ kind: "record", name, query, labels }) as const;
const prove = createEmptinessProver([
  record("pods", "count(x)"),
  record("backlog", "vector(0)", { team: "a" }),
  record("both", "count(x)"),
  record("both", "sum(y)"),
  record("loop", "loop + 1"),
]);

it.each([
  "count by (job) (x) == 0",
  "count(x == 1) < 1",
  "0 >= count(x)",
  "sum(count_over_time(x[5m])) == 0",
  "count(x) * 2 - 1 < 1",
  "absent(x) == 0",
  "absent(x or vector(0))",
  "changes(x[5m]) < 0",
  'backlog{team="a"} > 5',
  "(x > bool 1) > 1",
  "clamp_max(x, 5) > 5",
  "avg(up) > 1",
  "x and on () hour() > 23",
  "x > 5 and x < 3",
  "x > 5 < 3",
  "x > 5 unless x",
  "pods == 0",
  'min(rate(x{a!~".*"}[5m]) / y) > 0',
  'x{a="1",a="2"}',
  'x{a="1",a=~"2|3"}',
  'x{a=~"1|2",a!~"1|2"}',
])("proves that %s is empty", (query) => {
  expect(prove(query)).toBeTypeOf("string");
});

it.each([
  "count(x) <= 1",
  "count(x) == 1",
  "count(x) == bool 0",
  "(count(x) or vector(0)) == 0",
  "count(x) == 0 or absent(x)",
  "count(x) - count(y) == 0",
  "count(x) / count(y) < 1",
  "-count(x) < 0",
  "sum(x) == 0",
  "up - up offset 5m < 0",
  "sum(up) > 1",
  "avg(up) >= 1",
  "delta(x[5m]) < 0",
  "(1 < x) > 5",
  "x > 5 and y < 3",
  "x > 5 and on (job) x < 3",
  "x > 5 and x offset 1h < 3",
  "x >= 5 and x <= 5",
  "x unless x > 5",
  "x unless count(y) == 0",
  "absent(count(x) == 0)",
  "vector(scalar(count(x) == 0))",
  "both == 0",
  'backlog{team="b"} > 5',
  "backlog > 5",
  "rate(x[5m]) < 0",
  "loop == 0",
  'x{a!~".+"}',
  'x{a="1",b="2"}',
  'x{a="1",a!="2"}',
  "x >",
])("doesn't rule out %s", (query) => {
  expect(prove(query)).toBeUndefined();
});
