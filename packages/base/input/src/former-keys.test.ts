import { expect, it } from "vitest";
import { objectWithFormerKeys } from "./former-keys.ts";
import { readYaml, textSchema } from "./index.ts";

const schema = objectWithFormerKeys({ id: textSchema, description: textSchema }, { says: "description" });
const read = (text: string) => readYaml(`id: a\n${text}`, schema, { path: "a.yaml", firstLine: 1 });

it.each(["description", "says"])("reads %s, and names it in an error", (key) => {
  expect(read(`${key}: Text`)).toEqual({ id: "a", description: "Text" });
  expect(() => read(`${key}: 7`)).toThrow(`a.yaml:2: "${key}" is invalid`);
});

it("asks for the current key, and rejects both at once", () => {
  expect(() => read("")).toThrow(`"description" is invalid: it's missing`);
  expect(() => read("description: A\nsays: B")).toThrow('a.yaml:3: "says" is invalid');
});
