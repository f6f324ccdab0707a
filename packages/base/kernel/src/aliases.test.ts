import { expect, it } from "vitest";
import { resolveAliases } from "./aliases.ts";

it.each([
  [
    { id: 1, description: "new" },
    { id: 1, says: "new" },
  ],
  [{ says: "old" }, { says: "old" }],
  [{ description: "new", says: "old" }, { says: "new" }],
  [{ says: "old", description: undefined }, { says: "old" }],
  [undefined, undefined],
])("resolves the aliases in %j without changing the input", (input, expected) => {
  expect(resolveAliases(Object.freeze(input), { description: "says" })).toStrictEqual(expected);
});
