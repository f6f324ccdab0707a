import { expect, it } from "vitest";
import { readRows } from "./read-rows.ts";

it.each([
  ["objects", '{"a":', "}"],
  ["arrays", "[", "]"],
])("limits nested %s, and names the line", (_, open, close) => {
  const nest = (depth: number): string =>
    `{"id":1}\n{"id":2,"a":${open.repeat(depth - 1)}"[{"${close.repeat(depth - 1)}}`;
  expect(readRows(nest(200), "a.json")).toHaveLength(2);
  for (const depth of [201, 100_000])
    expect(() => readRows(nest(depth), "a.json")).toThrow("a.json:2: The JSON is nested too deeply: the limit is 200");
});
