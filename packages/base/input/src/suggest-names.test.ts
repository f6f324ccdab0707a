import { expect, test } from "vitest";
import { suggestNames } from "./suggest-names.ts";

test("a typo gets the nearest name", () => {
  expect(suggestNames("perfect-shop", ["soft-dependencies", "perfect-store"])).toBe('Did you mean "perfect-store"?');
  expect(suggestNames("bronson-2012", ["bronson-2021", "brooker-2022"])).toBe('Did you mean "bronson-2021"?');
});

test("anything else lists up to a dozen available names", () => {
  expect(suggestNames("x", ["one", "two"])).toBe("Available: one, two.");
  const many = Array.from({ length: 14 }, (_, index) => `name-${index}`);
  expect(suggestNames("x", many)).toMatch(/^Available: name-0, .*, name-11, and 2 more\.$/);
  expect(suggestNames("ongaro", [...many, "ongaro-2014"])).toMatch(/^Available: ongaro-2014, /);
  expect(suggestNames("x", [])).toBe("There are none yet.");
});
