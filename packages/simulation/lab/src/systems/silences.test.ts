import type { Run } from "@fieldbook/engine";
import { expect, it } from "vitest";
import { findSilences } from "./silences.ts";

type Operation = readonly [client: number, calledAt: number, returnedAt: number, outcome?: "ok" | "fail" | "open"];

const makeRun = (operations: readonly Operation[]): Run => {
  const history = operations.map(([client, calledAt, returnedAt, outcome = "ok"]) => ({
    client,
    calledAt,
    returnedAt,
    outcome,
  }));
  return { history } as unknown as Run;
};

it("lasts from a call to its response and excludes idle time", () => {
  expect(
    findSilences(
      makeRun([
        [0, 100, 110],
        [0, 900, 930],
      ]),
      0,
    ),
  ).toEqual([10, 30]);
});

it("restarts whenever any client gets a response while others wait", () => {
  expect(
    findSilences(
      makeRun([
        [0, 0, 100],
        [1, 10, 40],
      ]),
      0,
    ),
  ).toEqual([40, 60]);
});

it("continues while clients are rejected, or time out and retry", () => {
  const retried = makeRun([
    [0, 0, Infinity, "open"],
    [0, 500, 510, "fail"],
    [0, 700, 720],
  ]);
  expect(findSilences(retried, 0)).toEqual([720]);
});

it("ends at the last call if no more responses arrive, and starts when measurement does", () => {
  const dead = makeRun([
    [0, 0, 10],
    [0, 100, Infinity, "open"],
    [0, 400, Infinity, "open"],
  ]);
  expect(findSilences(dead, 250)).toEqual([150]);
});
