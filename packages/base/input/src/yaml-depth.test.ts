import * as v from "valibot";
import { expect, it } from "vitest";
import { readYaml } from "./read-yaml.ts";

const read = (text: string): unknown => readYaml(text, v.unknown(), { path: "a.yaml", firstLine: 1 });

it.each([
  ["brackets", (depth: number) => `a: 1\nb: ${"[".repeat(depth - 1)}${"]".repeat(depth - 1)}\n`],
  ["dashes", (depth: number) => `a:\n${"- ".repeat(depth - 1)}x\nb: 1\n`],
])("limits nested %s, even where they overflow the parser's stack", (_, nest) => {
  expect(read(nest(200))).toHaveProperty("b");
  expect(() => read(nest(201))).toThrow("a.yaml:2: The YAML is nested too deeply: the limit is 200 levels.");
  expect(() => read(nest(20_000))).toThrow(/^a\.yaml:[12]: The YAML is nested too deeply/);
});
