import { expect, it } from "vitest";
import { readAnswer } from "./responses.ts";

const readInteger = (field: unknown): number | undefined => (Number.isInteger(field) ? (field as number) : undefined);

it.each([
  { description: "a seat number", read: readInteger },
  { is: "a seat number", read: readInteger },
])("describes an invalid field with a current or previously released schema", (schema) => {
  expect(readAnswer({ type: "book_ok", seat: "A" }, "book_ok", "seat", schema)).toEqual({
    outcome: "open",
    output: '“{"type":"book_ok","seat":"A"}”, but "seat" must be a seat number',
  });
});
