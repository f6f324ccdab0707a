import { expect, it } from "vitest";
import { parseSteps } from "../testing/parse-steps.ts";
import { checkRwRegister, whyViolated } from "./check-transactions.ts";
import { explainAnomaly } from "./explain-anomaly.ts";

const explain = (notation: string): string => {
  const history = parseSteps(notation);
  return explainAnomaly(history, whyViolated(checkRwRegister(history, { initial: null }), "strict-serializable")!);
};

it("explains why neither order of two writes is possible", () => {
  expect(explain("0 w x 1; 1 w x 2; 2 r x 1")).toBe(
    "T1 finished before T2 began, T2 finished before T3 began, and yet T3 read 1 from x instead of T2's write of 2.",
  );
});

it("can't tell whether an unwritten value is the initial one without the initial option", () => {
  const history = parseSteps("0 r x 7; 1 w x 1; 0 r x 1");
  const undecided = checkRwRegister(history);
  expect(undecided.unwritten).toEqual([["x", 7]]);
  expect(undecided.levels).toMatchObject({ "strict-serializable": "unknown" });
  expect(checkRwRegister(history, { initial: 7 }).strongest).toEqual(["strict-serializable"]);
  expect(checkRwRegister(history, { initial: ["#map", ["x", 7]] }).strongest).toEqual(["strict-serializable"]);
  expect(checkRwRegister(history, { initial: null }).weakest).toEqual(["read-committed"]);
});

it("finds a lost update and a fractured read", () => {
  expect(explain("0 r x null, w x 1; 1 r x null, w x 2")).toBe(
    "T1 and T2 both read null from x and then wrote to it, so neither saw the other's write.",
  );
  expect(explain("0 w x 1, w y 1; 1 r x 1, r y null")).toBe(
    "T2 saw T1's write of 1 to x, but T2 didn't see T1's write of 1 to y.",
  );
});
