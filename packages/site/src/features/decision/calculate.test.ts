import { sharedInputs } from "@fieldbook/content/browser";
import { expect, it } from "vitest";
import { deriveInputs } from "../lens/derive-inputs.ts";
import { readInputs } from "./calculate.ts";

const read = (name: string, text: string) => readInputs({ id: "", inputs: sharedInputs }, { [name]: text });

it.each([
  ["hourLow", "20.000", "“20.000” can be read two ways. Enter 20,000 or 20."],
  ["hourLow", "$1.234", "Enter 1,234 or 1.2340."],
  ["servers", "30.5", "enter a whole number from 1 to 1,000,000."],
  ["hourLow", "20k", "enter a number from 1 to"],
])("rejects %s = %s, and says how to fix it", (name, text, message) => {
  const { values, errors } = read(name, text);
  expect(values[name]).toBeNaN();
  expect(errors.get(name)).toContain(message);
});

it.each([
  ["hourLow", "20,000", 20_000],
  ["hourLow", "1.2340", 1.234],
  ["hourLow", "1,200.500", 1_200.5],
  // The other reading is out of range.
  ["hours", "1.500", 1.5],
  ["busy", "79.999%", 79.999],
])("reads %s = %s", (name, text, value) => {
  expect(read(name, text).values[name]).toBe(value);
});

it("doesn't start a calculator from a number that a decision rejects", () => {
  const numbers = [{ name: "fleet", ask: "Fleet", value: 5, min: 1, max: 100, from: "servers" }];
  expect(deriveInputs({ numbers }, { servers: "20" })).toEqual({ fleet: 20 });
  expect(deriveInputs({ numbers }, { servers: "20.000" })).toEqual({});
});
