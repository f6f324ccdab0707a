import { expect, it } from "vitest";
import { readAnswer } from "./responses.ts";

const readInteger = (field: unknown): number | undefined => (Number.isInteger(field) ? (field as number) : undefined);

it("describes an invalid field with its schema's description", () => {
  const schema = { description: "a seat number", read: readInteger };
  expect(readAnswer({ type: "book_ok", seat: "A" }, "book_ok", "seat", schema)).toEqual({
    outcome: "open",
    output: '“{"type":"book_ok","seat":"A"}”, but "seat" must be a seat number',
  });
});

it("rejects a schema with the old name for its description, even if the field is valid", () => {
  const schema = { is: "a seat number", read: readInteger } as never;
  expect(() => readAnswer({ type: "book_ok", seat: 1 }, "book_ok", "seat", schema)).toThrow(
    'The schema for "book_ok" uses the old name `is`. Rename it to `description`.',
  );
});
