import { expect, it } from "vitest";
import { deriveInputs } from "./derive-inputs.ts";

const from = { apply: "*", to: ["servers", "busy"] };
const numbers = [{ name: "work", ask: "Work", value: 20, min: 1, max: 100_000, from }];

it("starts from the numbers that the reader entered for decisions", () => {
  expect(deriveInputs({ numbers }, { servers: "1,200", busy: "50%" })).toEqual({ work: 60_000 });
});

it.each(["", "many", "99999"])("keeps the example if a number is missing or out of range (%j)", (servers) => {
  expect(deriveInputs({ numbers }, { servers, busy: "50" })).toEqual({});
});
