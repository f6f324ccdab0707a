import { expect, it } from "vitest";
import { summarize } from "./summary.ts";
import { toEntry } from "./to-entry.ts";

const summary = summarize(2, "");

it("records an error in the user's input as a result", () => {
  expect(toEntry({ summary, stderr: "fieldbook: Can't read a.json: no such file.\n" }, {})).toBe(summary);
});

it.each(["error: unknown command 'probe'", "error: unknown option '--json'", "no such model"])(
  "records %j as unsupported",
  (error) => {
    const stderr = `${error}\n(use --help)\n`;
    expect(toEntry({ summary, stderr }, { unsupportedIf: /no such model/ })).toEqual({ unsupported: error });
  },
);

it.each([
  "Error [ERR_MODULE_NOT_FOUND]: Cannot find package 'yaml'",
  "fieldbook: internal error. TypeError: no such model\n    at run (file:///src/run.ts:3:1)",
])("rejects a crash: %j", (stderr) => {
  expect(() => toEntry({ summary, stderr }, { unsupportedIf: /no such model/ })).toThrow("The release crashed");
});
