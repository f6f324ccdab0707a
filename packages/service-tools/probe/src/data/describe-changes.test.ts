import { expect, it } from "vitest";
import { describeChanges } from "./describe-changes.ts";

it("shows text in a binary column as text, and other bytes in hex", () => {
  const fields = { title: "\\x5468c3a9", flag: "\\x01", hash: "\\x41ff" };
  expect(describeChanges([JSON.stringify(["+", "pages", fields])])).toEqual([
    String.raw`+ pages title="Thé" flag="\\x01" hash="\\x41ff"`,
  ]);
});
