import { describe, expect, it } from "vitest";
import { listDifferences } from "./compare.ts";
import { summarize } from "./summary.ts";
import type { Summary } from "./summary.ts";

const json = (document: unknown, exit = 0): Summary => summarize(exit, JSON.stringify(document));

describe("listDifferences", () => {
  it.each([
    ["a new key", { a: 1 }, { a: 1, b: { c: 2 } }],
    ["a new number or message", { a: 1, message: "No." }, { a: 2, message: "Yes." }],
    ["a new identifier, or a new order", [{ id: "a" }, { id: "b" }], [{ id: "c" }, { id: "b" }, { id: "a" }]],
    ["a value that's no longer null", [1, null], [1, 2]],
  ])("allows %s", (_, old, current) => {
    expect(listDifferences(json(old), json(current))).toEqual([]);
  });

  it.each([
    [{ a: { id: "x", b: 1 } }, {}, "$.a is gone"],
    [{ a: [{ b: 1, c: 1 }] }, { a: [{ b: 1 }] }, "$.a[].c is gone"],
    [{ a: [{ id: "x" }] }, { a: [] }, "$.a[] is gone"],
    [{ a: 1 }, { a: "1" }, "$.a was number, is string"],
    [{ a: { b: 1 } }, { a: null }, "$.a was object, is null"],
    [[1], [1, null], "$[] was number, is null|number"],
    [[{ key: "a" }, { key: "b" }], [{ key: "a" }, { key: "b @1" }], '$[].key lost "b"'],
  ])("reports %j becoming %j", (old, current, difference) => {
    expect(listDifferences(json(old), json(current))).toEqual([difference]);
  });

  it.each([
    [{ text: "a" }, { message: "a" }, []],
    [{ text: "a" }, { message: 1 }, ["$.text was string, is number"]],
    [{ text: "a" }, { other: "a" }, ["$.text is gone"]],
    [{ text: "a", message: "b" }, { message: "b" }, ["$.text is gone"]],
  ])("follows a renamed key from %j to %j", (old, current, differences) => {
    expect(listDifferences(json(old), json(current), { text: ["message"] })).toEqual(differences);
  });

  it("reports a new exit code, and JSON that became text", () => {
    expect(listDifferences(json({ a: 1 }), summarize(2, "a: 1"))).toEqual(["exit was 0, is 2", "$ is gone"]);
  });

  it("compares a case's own values and patterns, but not what's under an opaque path", () => {
    const options = { values: ["$.count"], opaque: ["$.run"], patterns: { rules: /rule (\w+)/g } };
    const old = summarize(0, JSON.stringify({ count: 4, run: { id: "a" }, text: "rule up" }), options);
    const current = summarize(0, JSON.stringify({ count: 2, run: {}, text: "" }), options);
    expect(listDifferences(old, current)).toEqual(['$.count lost "4"', 'rules lost "up"']);
  });
});
