import { expect, it } from "vitest";
import { findSyntaxError } from "./syntax-error.ts";

it("names a syntax error and its line", () => {
  expect(findSyntaxError("const q = 1;\nconst q = 2;")).toEqual({
    message: "SyntaxError: Identifier 'q' has already been declared",
    line: 2,
  });
  expect(findSyntaxError("\n\nbreak;")?.line).toBe(3);
  expect(findSyntaxError("const q = 1;")).toBeUndefined();
});
