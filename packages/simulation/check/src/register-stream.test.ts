import fc from "fast-check";
import { expect, test } from "vitest";
import type { History } from "./history.ts";
import { models } from "./models/models.ts";
import { checkRegisterStream } from "./read/check-stream.ts";
import { readFuzzSettings } from "./testing/cases.ts";
import { withDistinctWrites } from "./testing/distinct-writes.ts";
import { hasOrder, precedesInRealTime } from "./testing/naive-order.ts";
import { arbitrarySmallHistory } from "./testing/small-history.ts";

const { runs, timeout } = readFuzzSettings(process.env, 1_000);

/** Formats a history as events, one per line, in chronological order. */
function formatLines(history: History): string {
  const events = history.flatMap(({ process, f, input, output, called, returned, outcome }) => {
    const call = { at: called, isCall: true, process, type: "invoke", f, value: input };
    const end = { at: returned, isCall: false, process, type: outcome, f, value: f === "read" ? output : input };
    return outcome === "open" ? [call] : [call, end];
  });
  // Events with the same time overlap.
  events.sort((a, b) => a.at - b.at || Number(b.isCall) - Number(a.isCall));
  return events.map((event) => JSON.stringify(event)).join("\n");
}

test("agrees with a brute-force search, wherever the chunks are split", { timeout }, async () => {
  const counts = { holds: 0, violated: 0, unknown: 0 };
  await fc.assert(
    fc.asyncProperty(
      arbitrarySmallHistory(models.register, { maxOperations: 7, keyed: false }),
      fc.nat(),
      async (generated, cut) => {
        const history = withDistinctWrites(generated);
        const text = formatLines(history);
        const at = cut % (text.length + 1);
        const { verdict } = await checkRegisterStream([text.slice(0, at), text.slice(at)]);
        counts[verdict] += 1;
        const reads = history.filter(({ f, outcome }) => f === "read" && outcome === "ok");
        const hasResults = reads.length > 0 && reads.every(({ output }) => output !== undefined);
        const withoutViolation = hasResults ? "holds" : "unknown";
        expect(verdict).toBe(hasOrder(history, models.register, precedesInRealTime) ? withoutViolation : "violated");
      },
    ),
    { numRuns: runs, seed: 21 },
  );
  expect(Math.min(counts.holds, counts.violated)).toBeGreaterThan(runs / 10);
});

function* generateLongHistory(operations: number): Generator<string> {
  for (let index = 0; index < operations; index += 1) {
    const process = index % 5;
    yield `{:process ${process}, :type :invoke, :f :write, :value [${index % 3} ${index}]}\n`;
    yield `{:process ${process}, :type :ok, :f :write, :value [${index % 3} ${index}]}\n`;
  }
  yield `{:process 9, :type :invoke, :f :read, :value [1 nil]}\n{:process 9, :type :ok, :f :read, :value [1 4]}`;
}

test("finds a stale keyed read after many writes and reports the line of an error", async () => {
  expect(await checkRegisterStream(generateLongHistory(3_000), { keyed: true })).toEqual({
    verdict: "violated",
    message: "process 9 read 4, which either hadn't been written or was overwritten before the read began.",
    operations: 3_001,
  });
  await expect(checkRegisterStream(["{:process 1, :type :invoke, :f :read}\n", "{:process"])).rejects.toThrow("Line 2");
  expect(await checkRegisterStream(generateLongHistory(3_000), { keyed: true, isOver: () => true })).toMatchObject({
    verdict: "unknown",
    message: "The time limit was reached after 1 operation.",
  });
});
