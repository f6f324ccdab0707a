import { expect, test } from "vitest";
import { BlockIds, slugify } from "./block-ids.ts";

test("a slug keeps letters and digits, joined by hyphens", () => {
  expect(slugify("Limits & bounds: 99.9 %")).toBe("limits-bounds-99-9");
  expect(slugify("Écrit à part")).toBe("ecrit-a-part");
  expect(slugify("…")).toBe("section");
});

test("a duplicate ID gets a numeric suffix", () => {
  const ids = new BlockIds();
  expect(["a", "a", "a-2", "a"].map((id) => ids.take(id))).toEqual(["a", "a-2", "a-2-2", "a-3"]);
});
