import { expect, test } from "vitest";
import { defineWorkload, isWorkload } from "./define-workload.ts";
import type { Workload } from "./workload.ts";
import { echo } from "./workloads/echo.ts";

test("accepts a custom workload and names any missing field", () => {
  expect(isWorkload(defineWorkload(echo))).toBe(true);
  expect(isWorkload({ ...echo })).toBe(false);
  const { complete: _complete, ...incomplete } = echo;
  expect(() => defineWorkload(incomplete as Workload)).toThrow('The workload "echo" needs `complete`, a function.');
  expect(() => defineWorkload({ ...echo, name: "My test" })).toThrow("needs a lowercase `name`");
});

test("rejects the old name for a description, in a workload and in its properties", () => {
  const fix = "uses the old name `says`. Rename it to `description`.";
  expect(() => defineWorkload({ ...echo, says: "Old" } as Workload)).toThrow(`The workload "echo" ${fix}`);
  const workload = defineWorkload({ ...echo, properties: () => [{ id: "mine", says: "Old" } as never] });
  expect(() => workload.properties({} as never)).toThrow(`The property "mine" ${fix}`);
});
