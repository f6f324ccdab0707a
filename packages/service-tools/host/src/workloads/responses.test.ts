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
