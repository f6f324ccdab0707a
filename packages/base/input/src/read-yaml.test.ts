import { FileError } from "@fieldbook/kernel";
import * as v from "valibot";
import { describe, expect, it } from "vitest";
import { findLines, findListItemLines, readYaml, textSchema } from "./read-yaml.ts";

const schema = v.strictObject({ a: textSchema, b: textSchema });
const read = (text: string) => readYaml(text, schema, { path: "fieldbook.yaml", firstLine: 5 });

describe("readYaml", () => {
  it("resolves aliases", () => {
    expect(read("a: &team web\nb: *team\n")).toEqual({ a: "web", b: "web" });
  });

  it.each([
    ["a: web\nb: *team\n", "6: The anchor &team must be defined before this alias."],
    ["a: web\nb: !!js/function x\n", "6: Invalid YAML: Unresolved tag"],
    ["a: web\na: api\n", "6: Invalid YAML: Map keys must be unique"],
    ["a: web\n\nb: 3\n", '7: "b" is invalid: expected text; got 3.'],
    ['a: " "\nb: api\n', '5: "a" is invalid: must not be empty.'],
    ["a: web\nb: api\nc: db\n", '7: "c" is invalid: unknown key.'],
    ["a: web\n", '5: "b" is invalid: it\'s missing.'],
    ["a:\u00A0web\nb: api\n", "5: There's a no-break space after the colon"],
    ["a: web\nb:\u00A0api\n", "6: There's a no-break space after the colon"],
    ["a:\u00A0web\n", "5: There's a no-break space after the colon"],
    ["", "5: The file is empty."],
  ])("rejects %j at its line in the file", (text, message) => {
    expect(() => read(text)).toThrow(FileError);
    expect(() => read(text)).toThrow(`fieldbook.yaml:${message}`);
  });
});

it("finds the lines of values, block scalars, and list items", () => {
  const lines = findLines("a: web\nb:\n  c: |\n    text\n");
  expect([lines.of(["a"]), lines.of(["b", "c"]), lines.of(["b", "missing"])]).toEqual([1, 4, 3]);
  expect([lines.isBlock(["a"]), lines.isBlock(["b", "c"])]).toEqual([false, true]);
  expect(findListItemLines("- a\n\n- b: 1\n  c: 2\n- d\n")).toEqual([1, 3, 5]);
});
