import { expect, test } from "vitest";
import { outagesBefore, totalLength, whenAtLeast } from "./outages.ts";

const firstOutages = [
  { from: 0, to: 10 },
  { from: 20, to: 30 },
];
const secondOutages = [
  { from: 5, to: 15 },
  { from: 30, to: 40 },
];

test("components in series are down when any one is, and adjacent outages merge", () => {
  expect(whenAtLeast(1, [firstOutages, secondOutages])).toEqual([
    { from: 0, to: 15 },
    { from: 20, to: 40 },
  ]);
});

test("replicas are down when all of them are", () => {
  expect(whenAtLeast(2, [firstOutages, secondOutages])).toEqual([{ from: 5, to: 10 }]);
  expect(whenAtLeast(3, [firstOutages, secondOutages])).toEqual([]);
});

test("returns no outages for empty input", () => {
  expect(whenAtLeast(1, [])).toEqual([]);
  expect(whenAtLeast(1, [[], []])).toEqual([]);
});

test("matches a brute-force count at every time step", () => {
  const components = [
    firstOutages,
    secondOutages,
    [{ from: 8, to: 25 }],
    [
      { from: 12, to: 13 },
      { from: 29, to: 31 },
    ],
  ];
  for (const count of [1, 2, 3, 4]) {
    const isDown = (time: number): boolean =>
      components.flat().filter(({ from, to }) => from <= time && time < to).length >= count;
    const expected = Array.from({ length: 45 }, (_, time) => isDown(time));
    const outages = whenAtLeast(count, components);
    expect(expected.map((_, time) => outages.some(({ from, to }) => from <= time && time < to))).toEqual(expected);
    expect(totalLength(outages)).toBe(expected.filter(Boolean).length);
  }
});

test("clips outages at the end time", () => {
  expect(outagesBefore(25, firstOutages)).toEqual([
    { from: 0, to: 10 },
    { from: 20, to: 25 },
  ]);
  expect(outagesBefore(20, firstOutages)).toEqual([{ from: 0, to: 10 }]);
});
