import { expect, it } from "vitest";
import { judgeText } from "./judge-text.ts";

/** Uses Jepsen's format for independent keys, except that the read's result may lack its key. */
const buildKeyedSetHistory = (output: string): string => `
{:process 0, :type :invoke, :f :add, :value [0 5]}
{:process 0, :type :ok, :f :add, :value [0 5]}
{:process 0, :type :invoke, :f :add, :value [0 6]}
{:process 0, :type :ok, :f :add, :value [0 6]}
{:process 0, :type :invoke, :f :read, :value [0 nil]}
{:process 0, :type :ok, :f :read, :value ${output}}`;

it("treats pairs as [key value] if a read is invoked with one", () => {
  expect(judgeText(buildKeyedSetHistory("[5 6]")).verdict.verdict).toBe("holds");
  expect(judgeText(buildKeyedSetHistory("[0 [5 6]]")).verdict.verdict).toBe("holds");
  expect(judgeText(buildKeyedSetHistory("[5]")).verdict).toMatchObject({
    verdict: "violated",
    contradiction: { says: "6 was added before this read began, but the read didn't return it." },
  });
});

it("fails a client that reads an unwritten value after its own write", () => {
  const event = (type: string, step: string): string => `{:process 0, :type :${type}, :f :txn, :value [${step}]}`;
  const text = ["[:w :x 2]", "[:r :x 3]", "[:r :x 2]"].flatMap((step) => [
    event("invoke", step.replace(/(:r :x) \d/, "$1 nil")),
    event("ok", step),
  ]);
  const { verdict } = judgeText(text.join("\n"));
  expect(verdict).toMatchObject({ verdict: "violated" });
  expect("contradiction" in verdict && verdict.contradiction.says).toContain("which no transaction wrote");
});

it("reports how much it had read at the time limit", () => {
  const line = "{:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :read, :value nil}\n";
  expect(judgeText(line.repeat(60_000), { model: "register", isOver: () => true }).verdict).toEqual({
    verdict: "unknown",
    message: "No verdict within the time limit, after reading 5,000 operations.",
  });
});

/** Builds a sequential history from each operation's process, name, input, and result. */
const events = (
  ...operations: readonly (readonly [process: number, f: string, input: string, output: string])[]
): string =>
  operations
    .flatMap(([process, f, input, output]) => [
      `{:process ${process}, :type :invoke, :f :${f}, :value ${input}}`,
      `{:process ${process}, :type :ok, :f :${f}, :value ${output}}`,
    ])
    .join("\n");

it("expands a drain into one dequeue per value", () => {
  const buildQueueHistory = (...drained: readonly string[]): string =>
    events(
      [0, "enqueue", "1", "1"],
      [1, "enqueue", "2", "2"],
      ...drained.map((values) => [0, "drain", "nil", values] as const),
    );
  expect(judgeText(buildQueueHistory("[2 1]"))).toMatchObject({
    model: "unordered-queue",
    verdict: { verdict: "holds" },
  });
  expect(judgeText(buildQueueHistory("[2 1]", "[1]"))).toMatchObject({
    verdict: { verdict: "violated", contradiction: { says: "1 was removed 2 times, but added only once." } },
  });
  expect(() => judgeText(`${buildQueueHistory()}\n{:process 3, :type :invoke, :f :drain}`)).toThrow(
    "Line 5: this drain has no result.",
  );
});

it("decides a drain with a thousand values", () => {
  const values = Array.from({ length: 1_000 }, (_, value) => String(value));
  const enqueues = values.map((value) => [0, "enqueue", value, value] as const);
  const text = events(...enqueues, [1, "drain", "nil", `[${values.join(" ")}]`]);
  expect(judgeText(text, { model: "unordered-queue" }).verdict.verdict).toBe("holds");
});

it("checks broadcasts against the final reads", () => {
  const all = events(
    [0, "broadcast", "1", "1"],
    [1, "read", "nil", "[]"],
    [1, "broadcast", "2", "2"],
    [1, "read", "nil", "[2 1]"],
  );
  expect(judgeText(all)).toMatchObject({ model: "g-set", verdict: { verdict: "holds" } });
});

it("scans the whole history if a late operation needs a different model", () => {
  const event = (type: string, f: string, value: string): string =>
    `{:process 0, :type :${type}, :f :${f}, :value ${value}}`;
  const round = [
    event("invoke", "enqueue", "1"),
    event("ok", "enqueue", "1"),
    event("invoke", "dequeue", "nil"),
    event("ok", "dequeue", "1"),
  ];
  const drained = [event("invoke", "drain", "nil"), event("ok", "drain", "[]")];
  const result = judgeText([...Array.from({ length: 2_000 }, () => round).flat(), ...drained].join("\n"));
  expect([result.model, result.verdict.verdict]).toEqual(["unordered-queue", "holds"]);
});
