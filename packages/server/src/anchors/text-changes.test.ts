import { expect, it } from "vitest";
import { TextChanges } from "./text-changes.ts";

const toBlock = (id: string, text: string) =>
  ({ id, text, hash: text, kind: "paragraph", section: undefined }) as const;

it("doesn't trust the ID of a block that has a copy on a changed page", () => {
  const first = toBlock("b-1", "Wait.");
  const second = toBlock("b-1-2", "Wait.");
  const unique = toBlock("b-2", "Drain it.");
  // Removing the first copy gives its ID to the second.
  const changes = new TextChanges(
    [{ id: "a", blocks: [first, unique, second] }],
    [{ id: "a", blocks: [unique, first] }],
  );
  expect([first, unique].map(({ id }) => changes.isBlockUnchanged("a", id))).toEqual([false, true]);
});
