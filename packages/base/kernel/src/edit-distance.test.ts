import { expect, it } from "vitest";
import { editDistance } from "./edit-distance.ts";

it.each([
  ["", "", 0],
  ["", "raft", 4],
  ["raft", "raft", 0],
  ["raft", "draft", 1],
  ["tiemout", "timeout", 1],
  ["kitten", "sitting", 3],
  ["ca", "abc", 3],
])("the distance between %j and %j is %i in both directions", (a, b, distance) => {
  expect([editDistance(a, b), editDistance(b, a)]).toEqual([distance, distance]);
});
