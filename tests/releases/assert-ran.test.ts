import { expect, it } from "vitest";
import { assertRan } from "./assert-ran.ts";

it("accepts an error in the user's input as a result", () => {
  expect(() => assertRan("fieldbook: Can't read a.json: no such file.\n")).not.toThrow();
});

it.each([
  ["error: unknown command 'probe'\n(use --help)\n", "doesn't have the case's command or flag"],
  ["error: unknown option '--json'\n(use --help)\n", "doesn't have the case's command or flag"],
  ["Error [ERR_MODULE_NOT_FOUND]: Cannot find package 'yaml'", "The release crashed"],
  ["fieldbook: internal error. TypeError: no such model\n    at run (file:///src/run.ts:3:1)", "The release crashed"],
])("rejects %j", (stderr, message) => {
  expect(() => assertRan(stderr)).toThrow(message);
});
