import { expect, it } from "vitest";
import { checkLinearizable } from "../linearizable.ts";
import { keyValueMap } from "../models/key-value-map.ts";
import { chooseModel } from "./choose-model.ts";
import { readHistory } from "./read-history.ts";

const operation = (call: number, input: object, output: object): string =>
  JSON.stringify({ ClientId: 1, Input: input, Call: call, Output: output, Return: call + 1 });

const read = (...lines: readonly string[]): ReturnType<typeof readHistory> =>
  readHistory(lines.join("\n"), { model: "kv" });

it("treats a missing key as a result, and a version conflict as a failed write", () => {
  const { history } = read(
    operation(1, { Op: 1, Key: "a", Value: "1", Version: 0 }, { Err: "OK" }),
    operation(3, { Op: 0, Key: "a" }, { Value: "", Err: "ErrNoKey" }),
    operation(5, { Op: 1, Key: "a", Value: "2", Version: 7 }, { Err: "ErrVersion" }),
    operation(7, { Op: 1, Key: "a", Value: "3", Version: 1 }, { Err: "ErrMaybe" }),
  );
  expect(history.map(({ outcome, output }) => [outcome, output])).toEqual([
    ["ok", null],
    ["ok", null],
    ["fail", undefined],
    ["open", undefined],
  ]);
  expect(checkLinearizable(history, keyValueMap).verdict).toBe("violated");
});

it("reads etcd robustness test records", () => {
  const put = (key: string, value: string): object => ({
    Type: "put-operation",
    Put: { Key: key, Value: { Value: value } },
  });
  const txn = (conditions: readonly object[] | null, operations: readonly object[]): object => ({
    Type: "txn",
    Txn: { Conditions: conditions, OperationsOnSuccess: operations, OperationsOnFailure: null },
  });
  const range = (rest: object): object => ({ Type: "range", Range: { Start: "a", End: "", Revision: 0, ...rest } });
  const rangeResponse = { Range: { KVs: [{ Key: "a", Value: { Value: "1" }, ModRevision: 2 }], Count: 1 } };
  const lines = [
    operation(1, txn(null, [put("a", "1")]), { Txn: { Failure: false, Results: [{}] } }),
    operation(3, txn([{ Key: "a", ExpectedRevision: 9 }], [put("a", "2")]), { Txn: { Failure: true, Results: [] } }),
    operation(5, range({}), rangeResponse),
    operation(7, range({ End: "z" }), rangeResponse),
    operation(9, range({ Revision: 1 }), rangeResponse),
    operation(11, txn(null, [put("a", "3")]), { Error: "timeout" }),
    operation(13, { Type: "compact", Compact: { Revision: 3 } }, {}),
  ];
  const { history, warnings } = read(...lines);
  expect(history.map(({ f, outcome }) => `${f} ${outcome}`)).toEqual(["put ok", "put fail", "get ok", "put open"]);
  expect(warnings).toEqual([
    "Skipped reads of several keys at once: 1.",
    "Skipped reads of a past revision: 1.",
    "Skipped requests that change no key: 1.",
  ]);
  expect(chooseModel(lines.join("\n"))).toBe("kv");
  expect(checkLinearizable(history, keyValueMap).verdict).toBe("holds");
  expect(() => read(operation(1, txn(null, [put("a", "1"), put("b", "1")]), { Txn: { Failure: false } }))).toThrow(
    "changes several keys at once",
  );
});

it("treats overlapping calls without client IDs as separate clients", () => {
  const operationRecord = (input: object, output: object, ...[call, end]: readonly number[]): string =>
    JSON.stringify({ ClientId: 0, Input: input, Call: call, Output: output, Return: end });
  const put = { op: "put", key: "a", value: "1" };
  const get = { op: "get", key: "a" };
  const operations = read(operationRecord(put, { value: "" }, 1, 5), operationRecord(get, { value: "1" }, 2, 4));
  const event = (id: number, isReturn: boolean, value: object): string =>
    JSON.stringify({ ClientId: 0, Kind: isReturn, Value: value, Id: id });
  const events = read(
    event(0, false, put),
    event(1, false, get),
    event(1, true, { value: "1" }),
    event(0, true, { value: "" }),
  );
  for (const { history, warnings } of [operations, events]) {
    expect(checkLinearizable(history, keyValueMap).verdict).toBe("holds");
    expect(warnings).toContain("No call has a client ID, so each call was treated as a separate client.");
  }
  expect(() => read(operationRecord(put, {}, 1, 5), operationRecord(get, {}, 2, 4), operation(7, get, {}))).toThrow(
    "one operation at a time",
  );
});
