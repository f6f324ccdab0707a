import { expect, it } from "vitest";
import { findRenamedField, renameFields } from "./renamed-fields.ts";

const renamed = { lasts: "duration" };

it.each([{ lasts: 1 }, { lasts: undefined }, { lasts: 1, duration: 2 }])("finds the old name in %j", (input) => {
  expect(findRenamedField(input, renamed)).toBe("uses the old name `lasts`. Rename it to `duration`");
});

it.each([{ duration: 1 }, undefined, null, "lasts"])("finds no old name in %j", (input) => {
  expect(findRenamedField(input, renamed)).toBeUndefined();
});

it("renames a field in place, and leaves the others alone", () => {
  const data = Object.freeze({ a: 1, lasts: 2, constructor: 3 });
  expect(JSON.stringify(renameFields(data, renamed))).toBe('{"a":1,"duration":2,"constructor":3}');
});
