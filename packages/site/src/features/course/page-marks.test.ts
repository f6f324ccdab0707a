import { readStepResult } from "@fieldbook/content/progress";
import { expect, it } from "vitest";
import { getMarkKey, getStepKeys, toPageKey } from "./progress.ts";

it("counts a check mark under a page's former name, until the reader changes it", () => {
  const step = toPageKey(["runbooks/new", "Old Name"]);
  const work = new Map([["fieldbook-step:page:Old Name", "done"]]);
  expect(readStepResult(getStepKeys(step), work)).toEqual({ state: "checked" });
  expect(readStepResult(getStepKeys(toPageKey(["other"])), work)).toBeUndefined();
  expect(getMarkKey(step)).toBe("fieldbook-step:page:runbooks/new");
  work.set(getMarkKey(step), "open");
  expect(readStepResult(getStepKeys(step), work)).toBeUndefined();
});
