import { expect, it } from "vitest";
import { parseSteps } from "../testing/parse-steps.ts";
import type { AnomalyName } from "./anomaly-name.ts";
import { checkListAppend, whyViolated } from "./check-transactions.ts";
import { explainAnomaly } from "./explain-anomaly.ts";

const examples: readonly (readonly [AnomalyName, diagram: string, says: string])[] = [
  ["duplicate-elements", "0 append x 1; 1 r x [1 1]", "T1 found 1 twice in x, although it was appended only once."],
  ["garbage-read", "0 r x [7]", "T1 read 7 from x, but no transaction wrote it."],
  ["G1a", "0 append x 1 failed; 1 r x [1]", "T1 read 1 from x, but T2, which wrote it, aborted."],
  [
    "G1b",
    "0 append x 1, append x 2; 1 r x [1]",
    "T1 read 1 from x, an intermediate value: T2 wrote it and then wrote to x again.",
  ],
  [
    "dirty-update",
    "0 append x 1 failed; 1 append x 2; 2 r x [1 2]",
    "T1 wrote to x on top of 1, but T2, which wrote that value, aborted.",
  ],
  ["future-read", "0 r x [1], append x 1", "T1 read 1 from x before writing that value itself."],
  [
    "incompatible-order",
    "0 append x 1; 1 append x 2; 2 r x [1 2]; 3 r x [2]",
    "T1 read [2] from x, and T2 read [1 …]. Lists only grow, so one must be a prefix of the other.",
  ],
  ["internal", "0 append x 1; 1 r x [], r x [1]", "T1 read [] from x and then [1], without writing to x in between."],
  [
    "lost-update",
    "0 r x [], append x 1; 1 r x [], append x 2",
    "T1 and T2 both read [] from x and then wrote to it, so neither saw the other's write.",
  ],
  [
    "G0",
    "0 append x 1, append y 1; 1 append y 2, append x 2; 2 r x [1 2], r y [2 1]",
    "T1 wrote to x before T2 (a read returned 1 before 2), but T2 wrote to y before T1 (a read returned 2 before 1). Each would have to come before the other.",
  ],
  [
    "G1c",
    "0 append x 1, r y [1]; 1 append y 1, r x [1]",
    "T2 saw T1's append of 1 to x, but T1 saw T2's append of 1 to y. Each would have to come before the other.",
  ],
  [
    "G-single",
    "0 append x 1, append y 1; 1 r x [1], r y []",
    "T2 saw T1's append of 1 to x, but T2 didn't see T1's append of 1 to y.",
  ],
  [
    "G2-item",
    "0 r x [], append y 1; 1 r y [], append x 1",
    "T1 didn't see T2's append of 1 to x, and T2 didn't see T1's append of 1 to y. In any serial order, the second transaction would have seen the first one's write.",
  ],
];

it.each(examples)("finds and explains %s", (name, notation, explanation) => {
  const history = parseSteps(notation);
  const { anomalies } = checkListAppend(history);
  const found = anomalies.find((anomaly) => anomaly.name === name && anomaly.order === "data");
  expect(found).toBeDefined();
  expect(explainAnomaly(history, found!)).toBe(explanation);
});

it("finds a stale read in a serializable history", () => {
  const history = parseSteps("0 append x 1; 1 r x []");
  const verdict = checkListAppend(history);
  expect(verdict.levels).toMatchObject({ serializable: "holds", "strict-serializable": "violated" });
  expect(explainAnomaly(history, whyViolated(verdict, "strict-serializable")!)).toBe(
    "T1 finished before T2 began, but T2 didn't see T1's append of 1 to x.",
  );
});

it("treats an open transaction as committed only if its writes were read", () => {
  expect(checkListAppend(parseSteps("0 append x 1 open; 1 r x []")).strongest).toEqual(["strict-serializable"]);
  const seen = parseSteps("0 append x 1, append y 1 open; 1 r x [1], r y []");
  expect(checkListAppend(seen).levels.serializable).toBe("violated");
});

it("rejects duplicate appends, because they make reads ambiguous", () => {
  expect(() => checkListAppend(parseSteps("0 append x 1; 1 append x 1"))).toThrow("1 was appended twice to key");
});
