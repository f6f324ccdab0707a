import { expect, it } from "vitest";
import { normalizeSetting } from "./settings.ts";

it.each([
  ["bool", "", ["off", "FALSE", "0"]],
  ["enum", "", ["remote_apply", "Remote_Apply"]],
  ["integer", "ms", ["1min", "60000", "60 s"]],
  ["integer", "8kB", ["16MB", "2048", "16384kB"]],
  ["integer", "MB", ["-1"]],
  ["integer", "", ["511", "0777"]],
  ["real", "", ["0.5", ".50"]],
  ["string", "", ["True"]],
])("a setting of type %s and unit %j is spelled as the first of %j", (type, unit, values) => {
  expect(new Set(values.map((value) => normalizeSetting(value, { type, unit })))).toEqual(new Set([values[0]]));
});
