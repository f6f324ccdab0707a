type Type = "ok" | "fail" | "info";

/** An invocation and its completion, in EDN. */
export const formatOperation = (
  process: number,
  f: string,
  input: string,
  output: string,
  type: Type = "ok",
  extra = "",
): string =>
  `{:process ${process}, :type :invoke, :f :${f}, :value ${input}}\n{:process ${process}, :type :${type}, :f :${f}, :value ${output} ${extra}}`;

/** Every record's value is its offset plus 10. */
const formatRecords = (offsets: readonly number[]): string =>
  offsets.map((offset) => `[${offset} ${offset + 10}]`).join(" ");
export const send = (offsets: readonly number[], type: Type = "ok"): string =>
  formatOperation(
    0,
    "send",
    `[${offsets.map((offset) => `[:send :x ${offset + 10}]`).join(" ")}]`,
    `[${offsets.map((offset) => `[:send :x ${formatRecords([offset])}]`).join(" ")}]`,
    type,
  );
export const poll = (process: number, offsets: readonly number[], type: Type = "ok", extra = ""): string =>
  formatOperation(process, "poll", "[[:poll]]", `[[:poll {:x [${formatRecords(offsets)}]}]]`, type, extra);
export const assign = (f: string, keys: string, type: Type = "ok", extra = ""): string =>
  formatOperation(1, f, keys, keys, type, extra);

/** Three records that another consumer has polled in order. */
const threeRecords = [send([0]), send([1]), send([2]), poll(2, [0, 1, 2])];
const formatCrashedPair = (y: string): string =>
  formatOperation(0, "send", "[[:send :y 1] [:send :x 10]]", `[[:send :y 1] [:send :x ${y}]]`, "info");
const pollY = formatOperation(3, "poll", "[[:poll]]", "[[:poll {:y [[0 1]]}]]");
const sendOther = formatOperation(4, "send", "[[:send :x 11]]", "[[:send :x [1 11]]]");

/** Each example expects the name of an anomaly, or else a verdict. */
export const logExamples: readonly (readonly [name: string, expected: string, operations: readonly string[]])[] = [
  ["records polled in order", "holds", threeRecords],
  ["a gap that no record fills", "holds", [send([0]), send([5]), poll(1, [0, 5])]],
  [
    "two records at one offset",
    "inconsistent-offsets",
    [send([0]), formatOperation(1, "send", "[[:send :x 7]]", "[[:send :x [0 7]]]")],
  ],
  [
    "an offset reused after an unknown outcome",
    "holds",
    [formatOperation(1, "send", "[[:send :x 7]]", "[[:send :x [0 7]]]", "info"), send([0]), poll(2, [0])],
  ],
  [
    "one record at two offsets",
    "duplicate",
    [send([0]), formatOperation(1, "poll", "[[:poll]]", "[[:poll {:x [[3 10]]}]]")],
  ],
  ["a record that was never sent", "garbage-read", [poll(1, [0])]],
  ["a record from a failed send", "G1a", [send([0], "fail"), poll(1, [0])]],
  [
    "a transaction that polls its own send",
    "precommitted-read",
    [formatOperation(0, "txn", "[[:send :x 10] [:poll]]", "[[:send :x [0 10]] [:poll {:x [[0 10]]}]]")],
  ],
  ["a record polled before it was sent", "G1c-realtime", [poll(1, [0]), send([0])]],
  ["a client that polls its own later send", "G1c-process", [poll(0, [0]), send([0])]],
  ["an acknowledged record that's skipped", "lost-write", [send([0]), send([1]), poll(1, [1])]],
  ["a record that only a failed poll saw", "lost-write", [send([0]), send([1]), poll(2, [0], "fail"), poll(1, [1])]],
  [
    "half of a transaction with an unknown outcome",
    "lost-write",
    [formatCrashedPair("[0 10]"), sendOther, pollY, poll(1, [1])],
  ],
  [
    "half of a transaction with an unknown outcome and no offset",
    "unknown",
    [formatCrashedPair("10"), sendOther, pollY, poll(1, [1])],
  ],
  ["none of a transaction with an unknown outcome", "holds", [formatCrashedPair("[0 10]"), sendOther, poll(1, [1])]],
  ["a tail that's never polled", "unknown", [send([0]), send([1]), poll(1, [0]), poll(1, [])]],
  ["reordered sends", "nonmonotonic-send", [send([1]), send([0]), poll(1, [0, 1])]],
  ["reordered sends in a transaction", "int-nonmonotonic-send", [send([1, 0]), poll(1, [0, 1])]],
  ["a skip between polls", "poll-skip", [...threeRecords, poll(1, [0]), poll(1, [2])]],
  ["a skip within a poll", "int-poll-skip", [...threeRecords, poll(1, [0, 2])]],
  ["a re-read between polls", "nonmonotonic-poll", [...threeRecords, poll(1, [0, 1]), poll(1, [1])]],
  ["a re-read within a poll", "int-nonmonotonic-poll", [...threeRecords, poll(1, [1, 0])]],
  [
    "a re-read after an assign that keeps the key",
    "nonmonotonic-poll",
    [...threeRecords, poll(1, [0, 1]), assign("assign", "[:x :y]"), poll(1, [0])],
  ],
  [
    "a re-read after a failed assign",
    "nonmonotonic-poll",
    [...threeRecords, poll(1, [0]), assign("assign", "[:y]", "fail"), poll(1, [0])],
  ],
  [
    "a re-read after an assign that drops the key",
    "holds",
    [...threeRecords, poll(1, [0]), assign("assign", "[:y]"), poll(1, [0])],
  ],
  [
    "a re-read after seeking",
    "holds",
    [...threeRecords, poll(1, [0]), assign("assign", "[:x]", "ok", ":seek-to-beginning? true"), poll(1, [0])],
  ],
  [
    "a skip within a poll after subscribing",
    "int-poll-skip",
    [...threeRecords, assign("subscribe", "[:x]"), poll(1, [0, 2])],
  ],
  ["a skip during a rebalance", "holds", [...threeRecords, poll(1, [0, 2], "ok", ":rebalance-log [{:keys [:x]}]")]],
  ["a rewind after an abort", "holds", [...threeRecords, poll(1, [0]), poll(1, [1], "fail"), poll(1, [1, 2])]],
  ["no rewind after an abort", "poll-skip", [...threeRecords, poll(1, [0]), poll(1, [1], "fail"), poll(1, [2])]],
  ["a skip in an aborted transaction", "poll-skip", [...threeRecords, poll(1, [0]), poll(1, [2], "info")]],
  ["polls that return nothing", "unknown", [poll(1, [])]],
  [
    "a value that's sent twice",
    "unknown",
    [send([0]), formatOperation(1, "send", "[[:send :x 10]]", "[[:send :x [1 10]]]")],
  ],
  ["a malformed poll", "unknown", [...threeRecords, formatOperation(1, "poll", "[[:poll]]", "[[:poll [[0 10]]]]")]],
  [
    "an unknown step",
    "unknown",
    [...threeRecords, formatOperation(1, "txn", "[[:poll] [:seek 1]]", "[[:poll {}] [:seek 1]]")],
  ],
  [
    "a completion that drops a step",
    "unknown",
    [...threeRecords, formatOperation(1, "txn", "[[:send :x 7] [:poll]]", "[[:poll {}]]")],
  ],
];
