import type { TimedOperation } from "@fieldbook/engine";
import { expect, test } from "vitest";
import type { TestSettings } from "../workload.ts";
import { buildLogProperties } from "./log-properties.ts";

const settings = { nodes: 1, clients: 1, operations: 2 } as TestSettings;

/** Builds one client's sequential history. The final calls start with the third operation. */
const makeHistory = (...operations: readonly Pick<TimedOperation, "f" | "key" | "input" | "output">[]) =>
  operations.map((operation, k) => ({ ...operation, k, client: 0, process: 0, outcome: "ok" }) as TimedOperation);

test("detects a message that was read once but is missing from the final polls", () => {
  const sent = { f: "send", key: "a", input: 7, output: 0 };
  const poll = (...messages: readonly (readonly [number, number])[]) => ({
    f: "poll",
    input: [["a", 0]],
    output: [["a", messages]],
  });
  const checkFinalPolls = (...finalPolls: ReturnType<typeof poll>[]) => {
    const history = makeHistory(sent, poll([0, 7]), ...finalPolls);
    return buildLogProperties(settings).flatMap((property) => {
      const result = "judge" in property ? property.judge({ history, nodes: [], endedAt: 0 }, false) : undefined;
      return result === undefined || result.verdict === "holds" ? [] : [`${result.verdict}: ${result.message}`];
    });
  };
  expect(checkFinalPolls(poll([0, 7]), { ...poll(), input: [["a", 1]] })).toEqual([]);
  expect(checkFinalPolls(poll())).toEqual([
    "violated: n1 acknowledged message 7 at offset 0 of log a, but no final poll returned it.",
  ]);
  expect(checkFinalPolls(poll([0, 7]))).toEqual(["unknown: No client finished its final polls."]);
});
