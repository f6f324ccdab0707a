import { expect, it } from "vitest";
import { createConditions, request } from "../records.fixture.ts";
import { checkLostCommit, checkSlowQueries } from "./queries.ts";

it.each([
  [200, 910, 1, {}, "noted"],
  [200, 3620, 4, { stall: 900 }, "failed"],
  ["timeout", 5000, 5, {}, "failed"],
  [200, 3100, 3, { stall: 400 }, "unknown"],
  [503, 2000, 2, {}, "passed"],
  [503, 3000, 3, {}, "passed"],
  [503, 3001, 3, {}, "unknown"],
  [503, 3093, 3, {}, "unknown"],
  [503, 3094, 3, {}, "failed"],
  [503, 2701, 3, { deadline: 2700 }, "unknown"],
  [503, 2701, 3, { deadline: 2699 }, "failed"],
  [503, 1000, 0, { stall: 200 }, "unknown"],
  ["closed", 2000, 2, {}, "unknown"],
  [503, 2000, 2, { exit: "code 1" }, "failed"],
] as const)(
  "slow queries, then %s after %i ms and %i round trips, with %j: %s",
  (outcome, end, roundTrips, changes, result) => {
    const observation = { request: request(outcome, end), delay: 900, roundTrips };
    expect(checkSlowQueries(observation, createConditions({ deadline: 3000, ...changes }))[0]!.result).toBe(result);
  },
);

it.each([
  [500, 0, undefined, "passed"],
  [200, 1, undefined, "noted"],
  ["timeout", 0, undefined, "unknown"],
  ["closed", 0, "code 1", "failed"],
] as const)("a lost commit, then %s after %i more commits, with exit %s: %s", (outcome, laterCommits, exit, result) => {
  expect(checkLostCommit({ request: request(outcome), laterCommits }, createConditions({ exit }))[0]!.result).toBe(
    result,
  );
});
