import { expect, it } from "vitest";
import { judgeText } from "../verdicts/judge-text.ts";

const judge = (events: readonly string[], consistency?: string): string =>
  judgeText(`[${events.map((event) => `{:type ${event}}`).join("\n")}]`, { consistency }).verdict.verdict;

const staleRead = (reader: string, writer = ":process 1,"): string[] => [
  `:ok, ${writer} :value [[:append :a 1]]`,
  `:ok, ${reader} :value [[:r :a []]]`,
  `:ok, ${writer} :value [[:r :a [1]]]`,
];

it("doesn't take the order of completions for real time", () => {
  const history = [
    ":ok, :process 1, :value [[:r :a nil] [:w :a 10]]",
    ":ok, :process 2, :value [[:w :a 20]]",
    ":ok, :process 3, :value [[:r :a 10]]",
  ];
  expect(judge(history, "serializable")).toBe("holds");
  expect(judge(history, "strict-serializable")).toBe("unknown");
  expect(judge(staleRead(":process 2,"), "strict-serializable")).toBe("unknown");
});

it("checks session order only if there are processes", () => {
  expect(judge(staleRead(":process 1,"))).toBe("violated");
  expect(judge(staleRead(":process 2,"))).toBe("holds");
  expect(judge(staleRead("", ""))).toBe("holds");
  expect(judge(staleRead("", ""), "strong-session-serializable")).toBe("unknown");
});

it.each([
  [":fail", "violated"],
  [":info", "holds"],
])("judges a read of a %s write", (type, verdict) => {
  const history = [`${type}, :process 1, :value [[:append :a 1]]`, ":ok, :process 2, :value [[:r :a [1]]]"];
  expect(judge(history, "read-committed")).toBe(verdict);
});

it("still rejects a history that only lacks some invocations", () => {
  const history = [":invoke, :process 1, :value [[:w :a 1]]", ":ok, :process 2, :value [[:w :a 2]]"];
  expect(() => judge(history)).toThrow("never invoked");
});
