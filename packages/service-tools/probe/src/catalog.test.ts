import { expect, it } from "vitest";
import { maySet } from "./catalog.ts";
import { createQuery } from "./checks/runs.fixture.ts";

it("only matches a column's whole name", () => {
  const call = createQuery('update jobs set "Due At"=1, last_state = 2');
  const columns = ["date", "state", "last_state", "Due At"];
  expect(columns.filter((column) => maySet(call, column, []))).toEqual(["last_state", "Due At"]);
});
