import { expect, test } from "vitest";
import { checkConvergence } from "./convergence.ts";
import { parseHistory } from "./testing/parse-history.ts";

const writes = `
  0 write 1    1..2
  1 write 2    1..3
  2 read -> 1  4..5
`;

test("all late reads agree on a value that was written", () => {
  const history = parseHistory(`${writes}\n 0 read -> 2 10..11\n 1 read -> 2 12..13`);
  expect(checkConvergence(history, { after: 10 })).toEqual({ verdict: "holds", values: [2] });
});

test("reports two late reads that disagree", () => {
  const history = parseHistory(`${writes}\n 0 read -> 2 10..11\n 1 read -> 1 12..13`);
  expect(checkConvergence(history, { after: 10 })).toEqual({
    verdict: "violated",
    contradiction: {
      operations: [3, 4],
      says: "Long after the last write, the read of 2 by process 0 and the read of 1 by process 1 disagree.",
    },
  });
});

test("agreeing on a value that nothing wrote isn't convergence", () => {
  const history = parseHistory(`${writes}\n 0 read -> 7 10..11`);
  expect(checkConvergence(history, { after: 10 })).toMatchObject({
    verdict: "violated",
    contradiction: { operations: [3], says: "The read of 7 by process 0 has no source: nothing wrote that value." },
  });
});

test("each key converges separately", () => {
  const history = parseHistory("0 a: put 1 1..2\n0 b: put 2 3..4\n1 a: get -> 1 10..11\n1 b: get -> 2 12..13");
  expect(checkConvergence(history, { after: 10 })).toEqual({ verdict: "holds", values: [1, 2] });
});

test("the verdict is unknown without late reads, or with late writes", () => {
  const history = parseHistory(writes);
  expect(checkConvergence(history, { after: 10 })).toEqual({
    verdict: "unknown",
    message: "No read succeeded after position 10.",
  });
  expect(checkConvergence(history, { after: 1 })).toMatchObject({ verdict: "unknown" });
  expect(checkConvergence(parseHistory("0 cas 1 2 1..2"), { after: 0 })).toMatchObject({ verdict: "unknown" });
});
