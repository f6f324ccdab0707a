import { expect, test } from "vitest";
import { likelyCause } from "./likely-cause.ts";
import { checkLinearizable } from "./linearizable.ts";
import { models } from "./models/models.ts";
import type { ModelName } from "./models/models.ts";
import { parseHistory } from "./testing/parse-history.ts";

test.each<[title: string, model: ModelName, diagram: string, expected: string | undefined]>([
  [
    "a write recorded as failed whose value was read",
    "register",
    "0 write 11 1..2\n1 write 12 3..4 failed\n2 read -> 12 5..6",
    'The write of 12 by process 1 was recorded as failed, but its value was read later. A call that timed out may still take effect, so record it as "info", not as "fail".',
  ],
  [
    "an enqueue that was recorded as failed",
    "fifo-queue",
    "0 enqueue 5 1..2 failed\n0 dequeue -> 5 3..4",
    'The enqueue of 5 by process 0 was recorded as failed, but its value was read later. A call that timed out may still take effect, so record it as "info", not as "fail".',
  ],
  [
    "no write at all",
    "register",
    "0 read -> 7 1..2",
    "The history has no writes. If 7 existed before the history began, set it as the initial value.",
  ],
  [
    "a queue that may be unordered",
    "fifo-queue",
    "0 enqueue 1 1..2\n0 enqueue 2 3..4\n1 dequeue -> 2 5..6",
    "If this queue doesn't guarantee order, use the unordered-queue model.",
  ],
  ["a real stale read", "register", "0 write 1 1..2\n0 write 2 3..4\n1 read -> 1 5..6", undefined],
])("%s", (_, name, diagram, expected) => {
  const history = parseHistory(diagram);
  const verdict = checkLinearizable(history, models[name]);
  const cause = verdict.verdict === "violated" ? likelyCause(history, models[name], verdict.contradiction) : undefined;
  expect(cause?.says).toBe(expected);
});

test("the number 3 is written and the string 3 is read", () => {
  const [write, read] = parseHistory("0 write 3 1..2\n0 read -> 3 3..4");
  const history = [write!, { ...read!, output: "3" }];
  const verdict = checkLinearizable(history, models.register);
  if (verdict.verdict !== "violated") throw new Error("Expected a violation, because the values differ.");
  expect(likelyCause(history, models.register, verdict.contradiction)).toEqual({
    operations: [0],
    says: 'The string "3" was read, but the number 3 was written. Record both with the same type.',
  });
});
