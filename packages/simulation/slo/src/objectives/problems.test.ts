import { expect, it } from "vitest";
import { goodText } from "./problems.ts";

it("doesn't round a success rate to all or nothing", () => {
  expect([0, 0.0021, 0.5, 0.99861, 0.999_999, 1].map(goodText).join(" ")).toBe("0% 0.21% 50% 99.86% 99.9999% 100%");
});
