import { expect, test } from "vitest";
import { checkLinearizable } from "./linearizable.ts";
import type { SequentialModel } from "./model.ts";
import { illegal } from "./model.ts";
import { models } from "./models/models.ts";
import type { ModelName } from "./models/models.ts";
import { checkSequential } from "./sequential.ts";
import { parseHistory } from "./testing/parse-history.ts";

/** A star marks each line that's part of the contradiction. The other lines are noise. */
function expectContradiction(model: ModelName, diagram: string, message: string, check = checkLinearizable): void {
  const lines = diagram.split("\n").filter((line) => line.trim() !== "");
  const marked = lines.filter((line) => line.includes("*")).map((line) => line.replace("*", " "));
  const history = parseHistory(lines.map((line) => line.replace("*", " ")).join("\n"));
  const verdict = check(history, models[model]);
  if (verdict.verdict !== "violated") throw new Error(`The verdict is ${verdict.verdict}.`);
  const core = verdict.contradiction.operations.map((index) => history[index]);
  expect(core).toEqual(parseHistory(marked.join("\n")));
  expect(verdict.contradiction.says).toBe(message);
}

test("a read of an overwritten value", () => {
  expectContradiction(
    "register",
    `
    * 0 write 1    1..2
    * 1 write 2    3..4
      2 read -> 2  5..6
    * 3 read -> 1  7..8
    `,
    "Process 3 read 1, but that value was stale: process 1 wrote 2 after the write of 1 by process 0 had finished, " +
      "and before this read began.",
  );
});

test("a read of a deleted value, and appends read in reverse order", () => {
  expectContradiction(
    "kv",
    `
    * 0 x: put 1       1..2
    * 0 x: delete      3..4
    * 1 x: get -> 1    5..6
    `,
    'On key "x", process 1 read 1, but that value was stale: process 0 deleted it after the put of 1 by process 0 had finished, ' +
      "and before this read began.",
  );
  expectContradiction(
    "kv",
    `
    * 0 x: append a    1..2
    * 1 x: append b    3..4
    * 2 x: get -> ba   5..6
    `,
    'On key "x", process 2 read "ba", although process 0 had appended "a" before process 1 appended "b".',
  );
});

test("a read that's older than an earlier read, while the write is still in flight", () => {
  expectContradiction(
    "register",
    `
    * 0 write 1    1..2
    * 1 write 2    3..
    * 2 read -> 2  5..6
    * 3 read -> 1  7..8
    `,
    "Process 3 read 1, but that value was stale: process 2 read 2 after the write of 1 by process 0 had finished, " +
      "and before this read began.",
  );
});

test("a read of the initial value, after a write", () => {
  expectContradiction(
    "register",
    `
    * 0 write 1       1..2
    * 1 read -> null  3..4
      0 write 3       5..6
    `,
    "Process 1 read nothing, although process 0's write of 1 had been acknowledged.",
  );
});

test("a read of the initial value, after the same process wrote to that key", () => {
  expectContradiction(
    "kv",
    `
    * 0 x: put 1        1..2
      1 y: put 1        1..2
    * 0 x: get -> null  3..4
    `,
    'Process 0 read nothing from key "x", although its put of 1 had been acknowledged.',
  );
});

test("a read of the initial value, after a read of a later value", () => {
  expectContradiction(
    "register",
    `
    * 0 write 1       1..
    * 1 read -> 1     2..3
    * 2 read -> null  4..5
    `,
    "Process 2 read nothing, although process 1 had already read 1.",
  );
});

test("a compare-and-set that found the initial value, after a write", () => {
  expectContradiction(
    "cas-register",
    `
    * 0 write 1     1..2
    * 1 cas null 2  3..4
    `,
    "The cas from null to 2 by process 1 began after the write of 1 by process 0 had finished, and nothing had written null.",
  );
});

test("a thin-air read", () => {
  expectContradiction(
    "register",
    `
      0 write 1    1..2
    * 1 read -> 7  3..4
      0 write 7    5..6
    `,
    "The read of 7 by process 1 has no source: no operation could have written 7 before it.",
  );
});

test("two concurrent writes, seen in opposite orders", () => {
  expectContradiction(
    "register",
    `
    * 0 write 1    1..
    * 1 write 2    1..
    * 2 read -> 1  2..3
    * 2 read -> 2  4..5
    * 3 read -> 1  6..7
    `,
    "Process 2 read 1, then process 2 read 2, and then process 3 read 1 again, " +
      "although 1 was written only once, by process 0.",
  );
});

test("one value replaced twice", () => {
  expectContradiction(
    "cas-register",
    `
    * 0 write 1    1..2
    * 1 cas 1 2    3..6
    * 2 cas 1 3    3..6
    `,
    "The cas from 1 to 2 by process 1 and the cas from 1 to 3 by process 2 both overwrote the write of 1 by process 0.",
  );
});

test("a lost append", () => {
  expectContradiction(
    "kv",
    `
    * 0 x: append a    1..2
    * 1 x: append b    3..4
      0 y: append c    3..4
    * 2 x: get -> a    5..6
    `,
    'On key "x", process 2 read "a", although process 1 had appended "b" before that read began, ' +
      "and nothing in the result could have overwritten it.",
  );
});

test("sequential consistency: a process whose reads go back in time", () => {
  expectContradiction(
    "register",
    `
    * 0 write 1    1..2
    * 0 write 2    3..4
    * 1 read -> 2  5..6
    * 1 read -> 1  7..8
      2 read -> 1  9..10
    `,
    "Process 1 read 2, and later process 1 read 1, " +
      "although the write of 1 by process 0 finished before the write of 2 by process 0 began.",
    checkSequential,
  );
});

test("a custom model without evidence: every update stays in the contradiction", () => {
  const counter: SequentialModel<number> = {
    initial: 0,
    step: (state, { f, output }) => {
      if (f === "add") return state + 1;
      return output === undefined || output === state ? state : illegal;
    },
    stateKey: (state) => state,
    readOnly: ({ f }) => f === "read",
  };
  const history = parseHistory("0 add 1..2\n1 read -> 1 3..4\n0 add 5..6\n1 read -> 1 7..8");
  const verdict = checkLinearizable(history, counter);
  expect(verdict).toMatchObject({
    verdict: "violated",
    contradiction: {
      operations: [0, 2, 3],
      says:
        "No order of these 3 operations respects real time and explains every result: " +
        "add → ? (process 0), add → ? (process 0), read → 1 (process 1).",
    },
  });
});

test("a value that reappears after the history's first operation read it", () => {
  expectContradiction(
    "register",
    `
    * 0 read -> 1  1..3
    * 1 write 1    2..20
    * 2 write 2    2..20
    * 0 read -> 2  4..5
    * 0 read -> 1  6..7
    `,
    "Process 0 read 1, then process 0 read 2, and then process 0 read 1 again, " +
      "although 1 was written only once, by process 1.",
  );
});
