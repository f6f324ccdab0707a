import { expect, it } from "vitest";
import { aliasedObject } from "./aliased-object.ts";
import { readYaml, textSchema } from "./index.ts";

const schema = aliasedObject({ id: textSchema, says: textSchema }, { description: "says" });
const read = (text: string) => readYaml(`id: a\n${text}`, schema, { path: "a.yaml", firstLine: 1 });

it.each(["description", "says"])("reads %s, and names it in an error", (key) => {
  expect(read(`${key}: Text`)).toEqual({ id: "a", says: "Text" });
  expect(() => read(`${key}: 7`)).toThrow(`a.yaml:2: "${key}" is invalid`);
});

it("asks for the preferred name, and rejects both at once", () => {
  expect(() => read("")).toThrow(`"description" is invalid: it's missing`);
  expect(() => read("description: A\nsays: B")).toThrow('a.yaml:3: "says" is invalid');
});
