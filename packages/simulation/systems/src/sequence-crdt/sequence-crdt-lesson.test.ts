import { expect, it } from "vitest";
import { sequenceCrdtLesson } from "./sequence-crdt-lesson.ts";

it("draws only the deleted element as a tombstone, even if its ID contains another element's counter", () => {
  const list = [
    { id: [1, "n1"], value: "a" },
    { id: [2, "n1"], value: "b" },
  ];
  const { items = [] } = sequenceCrdtLesson.looks([]).node({ list, deleted: new Set(["2n1"]) }, 0);
  expect(items.map(({ open }) => open === true)).toEqual([false, true]);
});
