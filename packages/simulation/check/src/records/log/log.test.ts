import { expect, it } from "vitest";
import { describeOperation } from "../../describe-operation.ts";
import { judgeText } from "../../verdicts/judge-text.ts";
import type { HistoryVerdict } from "../../verdicts/history-verdict.ts";
import { assign, logExamples, formatOperation, poll, send } from "../../testing/log-examples.ts";
import { describeTransaction } from "../../transactions/explain-anomaly.ts";

const check = (...operations: readonly string[]): HistoryVerdict => judgeText(operations.join("\n"));

/** The anomaly's name, or else the verdict. */
function describeOutcome(...operations: readonly string[]): string | undefined {
  const { verdict } = check(...operations);
  return verdict.verdict === "violated" ? verdict.contradiction.anomaly : verdict.verdict;
}

it.each(logExamples)("%s: %s", (_, expected, operations) => {
  expect(describeOutcome(...operations)).toBe(expected);
});

it("chooses the model for transactions that poll each other's uncommitted sends, and shows their steps", () => {
  const first = formatOperation(0, "txn", "[[:send 1 10] [:poll]]", "[[:send 1 [0 10]] [:poll {2 [[0 20]]}]]").split(
    "\n",
  );
  const second = formatOperation(1, "txn", "[[:send 2 20] [:poll]]", "[[:send 2 [0 20]] [:poll {1 [[0 10]]}]]").split(
    "\n",
  );
  const { model, verdict, recorded } = check(first[0]!, second[0]!, first[1]!, second[1]!);
  expect([model, verdict]).toMatchObject(["log", { contradiction: { anomaly: "G1c", operations: [0, 1] } }]);
  const expected = "send 10 to key 1 at offset 0; poll → 20 from key 2 at offset 0";
  expect([describeTransaction(recorded.history, 0), describeOperation(recorded.history[0]!)]).toEqual([
    expected,
    expected,
  ]);
});

it("warns about anomalies that it allowed or didn't check", () => {
  const { verdict, recorded } = check(send([0, 1]), assign("subscribe", "[:x]"), poll(1, [0, 1]), poll(1, [0]));
  expect(verdict.verdict).toBe("holds");
  expect(recorded.warnings).toEqual([
    expect.stringContaining("Not checked: whether the sends of different transactions interleave"),
    expect.stringContaining("Consumers skipped or repeated records once"),
  ]);
});

it("matches numeric keys with the string keys of a JSON object", () => {
  const event = (type: string, f: string, value: unknown): string => JSON.stringify({ process: 0, type, f, value });
  const sent = [event("invoke", "send", [["send", 1, 10]]), event("ok", "send", [["send", 1, [0, 10]]])];
  const polled = [event("invoke", "poll", [["poll"]]), event("ok", "poll", [["poll", { 1: [[0, 10]] }]])];
  expect(describeOutcome(...sent, ...polled)).toBe("holds");
});
