import fc from "fast-check";
import { expect, it } from "vitest";
import type { History } from "./history.ts";
import { models } from "./models/models.ts";
import type { SessionGuarantee } from "./session-guarantee.ts";
import { checkSessionOrder } from "./session-order.ts";
import { readFuzzSettings } from "./testing/cases.ts";
import { withDistinctWrites } from "./testing/distinct-writes.ts";
import { precedesInRealTime } from "./testing/naive-order.ts";
import { arbitrarySmallHistory } from "./testing/small-history.ts";
import { parseHistory } from "./testing/parse-history.ts";

const { runs, timeout } = readFuzzSettings(process.env, 1_500);

it.each<[SessionGuarantee, holds: string, violated: string, says: string]>([
  [
    "read your writes",
    "0 write 1 1..2\n1 write 2 3..4\n0 read -> 2 5..6",
    "0 write 1 1..2\n0 read -> null 3..4",
    "Process 0 read null, although it had already written 1.",
  ],
  [
    "read your writes",
    "0 write 1 1..3\n1 write 2 2..4\n0 read -> 2 5..6\n1 read -> 2 7..8",
    "0 write 1 1..3\n1 write 2 2..4\n0 read -> 2 5..6\n1 read -> 1 7..8",
    "No order of the writes explains these reads: process 0 read 2 after it had written 1, and process 1 read 1 after it had written 2.",
  ],
  [
    "read your writes",
    "0 write 1 1..2\n0 write 2 3..4\n0 read -> 2 5..6",
    "0 write 1 1..2\n0 write 2 3..4\n0 read -> 1 5..6",
    "Process 0 read 1 after it had written 2, although 1 was written before 2.",
  ],
  [
    "monotonic reads",
    "0 write 1 1..2\n1 read -> null 3..4\n1 read -> 1 5..6",
    "0 write 1 1..2\n1 read -> 1 3..4\n1 read -> null 5..6",
    "Process 1 read null, although it had already read 1.",
  ],
  [
    "monotonic reads",
    "0 write 1 1..2\n1 write 2 3..4\n2 read -> 1 5..6\n2 read -> 2 7..8",
    "0 write 1 1..2\n1 write 2 3..4\n2 read -> 2 5..6\n2 read -> 1 7..8",
    "Process 2 read 1 after it had read 2, although 1 was written before 2.",
  ],
  [
    "monotonic writes",
    "0 write 1 1..2\n0 write 2 3..4\n1 read -> 1 5..6\n1 read -> 2 7..8",
    "0 write 1 1..2\n0 write 2 3..4\n1 read -> 2 5..6\n1 read -> 1 7..8",
    "Process 1 read 2 and then 1, although process 0 wrote 1 before it wrote 2.",
  ],
  [
    "writes follow reads",
    "0 write 1 1..2\n1 read -> 1 3..4\n1 write 2 5..6\n2 read -> 1 7..8\n2 read -> 2 9..10",
    "0 write 1 1..2\n1 read -> 1 3..4\n1 write 2 5..6\n2 read -> 2 7..8\n2 read -> 1 9..10",
    "Process 2 read 2 and then 1, although process 1 read 1 before it wrote 2.",
  ],
])("%s: %j holds, %j doesn't", (guarantee, holds, violated, message) => {
  expect(checkSessionOrder(parseHistory(holds), guarantee).verdict).toBe("holds");
  expect(checkSessionOrder(parseHistory(violated), guarantee)).toMatchObject({ contradiction: { says: message } });
});

/** Checks a guarantee directly from its definition, by trying each write order or comparing each pair. */
function holdsByDefinition(history: History, guarantee: SessionGuarantee): boolean {
  const writes = [...history.keys()].filter(
    (index) => history[index]!.f === "write" && history[index]!.outcome !== "fail",
  );
  /** Checks that the order of writes respects real time. */
  const respectsRealTime = (order: readonly number[]): boolean =>
    order.every((later, index) =>
      order.slice(0, index).every((earlier) => !precedesInRealTime(history[later]!, history[earlier]!)),
    );
  const findSource = (index: number): number =>
    writes.find((write) => history[write]!.input === history[index]!.output) ?? -1;
  const completed = [...history.keys()].filter((index) => {
    const { f, outcome, output } = history[index]!;
    return outcome === "ok" && (f === "write" || output !== undefined);
  });
  const isRead = (index: number): boolean => history[index]!.f === "read";
  // Nothing wrote it.
  if (completed.some((index) => isRead(index) && history[index]!.output !== null && findSource(index) < 0))
    return false;
  const accesses = completed.map((index) => {
    const { f, process } = history[index]!;
    return { process, isRead: f === "read", write: f === "read" ? findSource(index) : index };
  });
  const pairs = accesses.flatMap((later, position) =>
    accesses
      .slice(0, position)
      .flatMap((earlier) => (earlier.process === later.process ? [[earlier, later] as const] : [])),
  );
  if (guarantee === "read your writes" || guarantee === "monotonic reads") {
    // The initial value is older than every write.
    const constraints = pairs.filter(([a, b]) => b.isRead && a.isRead === (guarantee === "monotonic reads"));
    const satisfiesConstraints = (order: readonly number[]): boolean =>
      constraints.every(([a, b]) => order.indexOf(a.write) <= order.indexOf(b.write));
    return permutations(writes).some((order) => respectsRealTime(order) && satisfiesConstraints([-1, ...order]));
  }
  const before = new Set(
    pairs.flatMap(([a, b]) => {
      // The initial value isn't a write that others can follow.
      const isCause = a.isRead === (guarantee === "writes follow reads") && a.write >= 0;
      return isCause && !b.isRead ? [`${a.write} ${b.write}`] : [];
    }),
  );
  for (const middle of writes)
    for (const item of writes)
      for (const other of writes)
        if (before.has(`${item} ${middle}`) && before.has(`${middle} ${other}`)) before.add(`${item} ${other}`);
  return !pairs.some(([a, b]) => a.isRead && b.isRead && before.has(`${b.write} ${a.write}`));
}

const permutations = (items: readonly number[]): readonly (readonly number[])[] =>
  items.length === 0
    ? [[]]
    : items.flatMap((item) => permutations(items.filter((other) => other !== item)).map((rest) => [item, ...rest]));

it.each<SessionGuarantee>(["read your writes", "monotonic reads", "monotonic writes", "writes follow reads"])(
  "%s: agrees with the definition on small histories",
  { timeout },
  (guarantee) => {
    let violated = 0;
    fc.assert(
      fc.property(arbitrarySmallHistory(models.register, { maxOperations: 8, keyed: false }), (generated) => {
        const history = withDistinctWrites(generated);
        const isViolated = checkSessionOrder(history, guarantee).verdict === "violated";
        violated += Number(isViolated);
        expect(isViolated).toBe(!holdsByDefinition(history, guarantee));
      }),
      { numRuns: runs, seed: 11 },
    );
    expect(violated).toBeGreaterThan(runs / 200);
  },
);
