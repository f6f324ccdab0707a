import { expect, it } from "vitest";
import { shouldFollow } from "./team-windows.ts";

it.each([
  ["the same run", "phone", true],
  ["no run yet", "", true],
  ["another team's run", "phone.4,wait", false],
  ["the update already", "phone,wait", false],
])("decides whether a window with %s follows a move", (_, moves, follows) => {
  expect(shouldFollow(moves, { before: "phone", after: "phone,wait", isOwn: true })).toBe(follows);
});
