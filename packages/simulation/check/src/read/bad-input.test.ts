import { expect, test } from "vitest";
import { HistoryError } from "../history-error.ts";
import type { ModelName } from "../models/models.ts";
import { readHistory } from "./read-history.ts";

const invoke = "{:process 0, :type :invoke, :f :write, :value 3}";
const ok = "{:process 0, :type :ok, :f :write, :value 3}";

type BadInput = [title: string, text: string, message: string, model?: ModelName];

const badInputs: BadInput[] = [
  ["empty", " \n", "The history is empty."],
  [
    "EDN truncated inside a map",
    `${invoke}\n{:process 0, :type :o`,
    "Line 2: the file ends inside this operation. It may be truncated. Remove the operation.",
  ],
  [
    "EDN truncated inside a string",
    '{:process 0, :type :invoke, :f :write, :value "ab',
    "Line 1, column 47: this string is never closed. The line may be truncated. Remove it or complete it.",
  ],
  [
    "an unclosed vector",
    `[${invoke}\n${ok}\n`,
    'Line 1: "[" is never closed. The file may be truncated. Remove the incomplete part.',
  ],
  [
    "truncated JSON",
    '{"process": 0, "type": "invoke", "f": "write", "value": 3}\n{"process": 0, "type"',
    'Line 2, column 22: expected ":", but the file ends here. It may be truncated. Remove the incomplete part.',
  ],
  [
    "a truncated log line",
    "INFO  jepsen.util - 0\t:invoke\t:write\t3\nINFO  jepsen.util - 0\t:o",
    "Line 2: this line is truncated: expected process, type, function, and value, as in: 0\\t:invoke\\t:read\\tnil. Remove it or complete it.",
  ],
  [
    "a log line truncated before its value",
    "INFO  jepsen.util - 0\t:invoke\t:write\t3\nINFO  jepsen.util - 0\t:ok\t:write",
    "Line 2: this line is truncated: expected a value at the end. Remove it or complete it.",
  ],
  [
    "completed twice",
    `${invoke}\n${ok}\n${ok}`,
    "Line 3: process 0 completes a write, but its write on line 1 was already completed (ok, line 2). Remove one of the two completions",
  ],
  [
    "completed but never called",
    ok,
    "Line 1: process 0 completes a write that it never invoked. Add the invoke event before it, or remove it",
  ],
  [
    "called while another is open",
    `${invoke}\n${invoke}`,
    "Line 2: process 0 calls a write while its write on line 1 is still open. A process runs one operation at a time. If the earlier call timed out, complete it with an info event first",
  ],
  [
    "completed as something else",
    `${invoke}\n{:process 0, :type :ok, :f :read, :value 3}`,
    "Line 2: process 0 completes a read, but its open operation is the write on line 1",
  ],
  [
    "an unsupported operation",
    `${invoke}\n{:process 1, :type :invoke, :f :acquire}`,
    `Line 2: the cas-register model doesn't support the operation "acquire". It supports read, write, cas. Choose another model (mutex, semaphore), or write your own model`,
  ],
  [
    "a compare-and-set on a plain register",
    "{:process 1, :type :invoke, :f :cas, :value [1 2]}",
    `Line 1: the register model doesn't support the operation "cas". It supports read, write. Choose another model (cas-register, kv), or write your own model`,
    "register",
  ],
  [
    "a compare-and-set without a pair",
    "{:process 0, :type :invoke, :f :cas, :value 3}",
    "Line 1: a cas takes a pair [expected new]; its value is 3",
  ],
  [
    "an append of a number",
    "{:process 0, :type :invoke, :f :append, :key 1, :value 3}",
    "Line 1: an append takes a string in double quotes; its value is 3",
    "kv",
  ],
  [
    "no key",
    "{:process 0, :type :invoke, :f :get, :value nil}",
    'Line 1: the kv model needs a key: a "key" field or a [key value] pair; this operation has the value null',
    "kv",
  ],
  [
    "no process",
    "{:type :invoke, :f :read}",
    "Line 1: this operation has no process. Every operation needs one to identify its client",
  ],
  [
    "an unknown type",
    "{:process 0, :type :done, :f :read}",
    'Line 1: an event\'s type must be invoke, ok, fail, or info; got ":done"',
  ],
  ["invalid JSON", '{"process": 0, "type": invoke}', 'Line 1, column 24: expected a value; got "invoke".'],
  [
    "returned before it was called",
    '{"process": 0, "f": "write", "value": 1, "called": 5, "returned": 4}',
    "Line 1: called at 5, but returned earlier, at 4",
  ],
  [
    "overlapping operations in one process",
    '{"process": 0, "f": "write", "value": 1, "called": 1, "returned": 4}\n{"process": 0, "f": "read", "called": 2, "returned": 3, "output": 1}',
    "Line 2: process 0 calls a read at 2 while its write on line 1 is still open. A process runs one operation at a time, so give overlapping calls different processes",
  ],
  [
    "something else",
    "hello\nworld",
    "This isn't a history in a known format. Expected EDN operation maps, such as {:process 0, :type :invoke, :f :read, :value nil}; the same as JSON or CSV; Jepsen's console log; or a PolySI or dbcop file. See docs/guides/check.md for examples.",
  ],
  [
    "a null process",
    '{"process": null, "type": "invoke", "f": "read", "value": null}',
    "Line 1: this operation's process is null. Every operation needs one to identify its client",
  ],
  [
    "events out of index order",
    "{:process 0, :type :invoke, :f :read, :index 4}\n{:process 0, :type :ok, :f :read, :value 3, :index 2}",
    "Line 2: process 0 completes a read that it never invoked. Add the invoke event before it, or remove it. The events were sorted by index",
  ],
  [
    "a duplicate index",
    "{:process 0, :type :invoke, :f :read, :index 4}\n{:process 0, :type :ok, :f :read, :value 3, :index 4}",
    "Line 2: this event has the same index (4) as the event on line 1. Number all events in the order they happened, or give them timestamps",
  ],
  [
    "transactions",
    "{:type :invoke, :f :txn, :value [[:append 3 1] [:r 3 nil]], :process 0}",
    "Line 1: this is a transaction, which the cas-register model doesn't support. Use the list-append model if its steps append to lists, or rw-register if they write registers",
  ],
  [
    "an unknown operation with no process",
    "{:type :invoke, :f :read, :value [[:r 0 nil] [:r 1 nil]]}",
    "Line 1: this is a transaction, which the cas-register model doesn't support. Use the list-append model if its steps append to lists, or rw-register if they write registers",
  ],
  [
    "a completion on another key",
    "{:process 0, :type :invoke, :f :read, :value [1 nil]}\n{:process 0, :type :ok, :f :read, :value [2 nil]}",
    "Line 2: this read was invoked on key 1 but completes with [2 null], which has a different key",
    "kv",
  ],
];

test.each(badInputs)("%s", (_, text, message, model) => {
  expect(captureErrorMessage(text, model)).toBe(message);
});

test("every prefix of a history is read or rejected with a HistoryError", () => {
  const texts = [
    `[#op{:process 0, :type :invoke, :f :write, :value #{[1 "\\u0041"] {:a \\b}}} ; x\n #_ 1 ${ok}]`,
    '[{"process": 0, "type": "invoke", "f": "write", "value": {"a": [1, "\\u0041\\n", -1.5e3, true]}}]',
    "INFO  jepsen.util - 0\t:invoke\t:write\t[1 2]\nINFO  jepsen.util - 0\t:info\t:write\t:timed-out\n",
  ];
  for (const text of texts) {
    for (let end = 0; end <= text.length; end += 1) {
      try {
        readHistory(text.slice(0, end), { model: "register" });
      } catch (error) {
        expect(error).toBeInstanceOf(HistoryError);
      }
    }
  }
});

function captureErrorMessage(text: string, model: ModelName = "cas-register"): string {
  try {
    readHistory(text, { model });
  } catch (error) {
    if (error instanceof HistoryError) return error.message;
    throw error;
  }
  throw new Error("Expected a HistoryError.");
}
