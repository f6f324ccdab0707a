import { expect, it } from "vitest";
import { wrapText } from "./wrap-text.ts";

it("wraps lines with a hanging indent and keeps a number with its unit", () => {
  expect(wrapText("It takes 40 ms at 95 % of a load", 12, "- ")).toEqual([
    "- It takes",
    "  40 ms at",
    "  95 % of a",
    "  load",
  ]);
  expect(wrapText("a-very-long-word fits", 10)).toEqual(["a-very-long-word", "fits"]);
});
