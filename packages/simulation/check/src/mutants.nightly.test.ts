import fc from "fast-check";
import { afterAll, describe, expect, it } from "vitest";
import { checkLinearizable } from "./linearizable.ts";
import type * as Linearizable from "./linearizable.ts";
import type { History } from "./history.ts";
import type * as JudgeText from "./verdicts/judge-text.ts";
import { models } from "./models/models.ts";
import type * as Models from "./models/models.ts";
import type { ModelName } from "./models/models.ts";
import type * as Records from "./records/records-models.ts";
import { sessionGuarantees } from "./session-guarantee.ts";
import { checkSessionOrder } from "./session-order.ts";
import type * as SessionOrder from "./session-order.ts";
import { withDistinctWrites } from "./testing/distinct-writes.ts";
import { logExamples } from "./testing/log-examples.ts";
import { MutatedCheckers, withMutant } from "./testing/mutants.ts";
import type { Mutant } from "./testing/mutants.ts";
import { objectHistory } from "./testing/object-history.ts";
import { checkExample, recordsExamples } from "./testing/records-examples.ts";
import { operationSets } from "./testing/operation-sets.ts";
import { arbitrarySmallHistory } from "./testing/small-history.ts";
import { parseHistory } from "./testing/parse-history.ts";
import type * as Zones from "./zones.ts";

/** Mutants, grouped by the test cases that catch them. */
const mutants = {
  registers: [
    ["search/search.ts", "called[slot]! <= limit && readOnly[slot] === 0", "readOnly[slot] === 0"],
    ["search/search.ts", "this.#transitions.step(before, this.#arrangement.callClass[slot]!) === next", "true"],
    ["search/configuration-set.ts", "(arena[entry + word]! & ~configuration[word]!) !== 0", "false"],
    ["models/register.ts", "«sameValue(state, expected)» ? next : illegal", "true"],
    ["zones.ts", "firstReturn[long[index]!]! < lastCall[long[index - 1]!]!", "true"],
  ],
  objects: [
    [
      "models/fifo-queue.ts",
      "(removalOf(item)?.called ?? 0) > removal.returned",
      "(removalOf(item)?.called ?? 0) > removal.called",
    ],
    ["models/fifo-queue.ts", "history[later.taken]!.returned >= getDequeueTime(last)", "later.taken === last.taken"],
    ["models/queue.ts", "items.length <= unknown", "items.length < unknown"],
    ["models/queue.ts", "previous.length < put.length", "previous.length + 1 < put.length"],
    ["models/queue.ts", "items.at(-1)", "items.at(0)"],
    ["models/queue.ts", "(removalOf(item)?.returned ?? Infinity) < removal.called", "removalOf(item) !== undefined"],
    ["models/element-set.ts", "output === has(state, input)", "output === true"],
    ["models/grow-only-set.ts", "history[add]!.returned >= read.called", "history[add]!.returned >= read.returned"],
    ["models/counter.ts", "before.up + possible.down", "possible.up + possible.down"],
    ["models/semaphore.ts", "remaining < 0", "remaining < 1"],
    ["models/mutex.ts", "acquiring === this.initial ? 0 : 1", "0"],
    ["models/bank.ts", "amounts.get(from)! < 0", "amounts.get(from)! <= 0"],
  ],
  sessions: [
    ["session-order.ts", "before !== undefined && before.write >= 0", "before !== undefined && before.write > 0"],
    ["session-order.ts", 'access.isRead === (guarantee === "monotonic reads")', "access.isRead"],
    ["session-order.ts", 'cause.isRead !== (guarantee === "writes follow reads")', "cause.isRead"],
    ["session-order.ts", "writes.push(cause.write)", "void cause"],
  ],
  logs: [
    ["records/log/client-order.ts", "to <= from", "to === from"],
    ["records/log/client-order.ts", "next === to", "to > from"],
    ["records/log/client-order.ts", "assigned.has(partition)", "false"],
    ["records/log/client-order.ts", 'if («outcome === "ok"») for', "true"],
    ["records/log/record-anomalies.ts", "offset > later.offset", "true"],
    ["records/log/log-index.ts", "this.#observed.has(index)", "false"],
  ],
  records: [
    ["records/unique-ids.ts", 'outcome !== "ok" || output === undefined', "output === null"],
    ["records/final-reads.ts", "history[index]!.called > lastAck", "true"],
    ["records/final-reads.ts", "history[index]!.outcome === outcome", "true"],
  ],
} as const satisfies Readonly<Record<string, readonly Mutant[]>>;

const all = Object.values(mutants).flat();
const copy = new MutatedCheckers(all);
afterAll(() => copy.remove());
const linearizable = (await copy.load("linearizable.ts")) as typeof Linearizable;
const mutated = (await copy.load("models/models.ts")) as typeof Models;
const sessions = (await copy.load("session-order.ts")) as typeof SessionOrder;
const zones = (await copy.load("zones.ts")) as typeof Zones;
const records = (await copy.load("records/records-models.ts")) as typeof Records;

const judge = (await copy.load("verdicts/judge-text.ts")) as typeof JudgeText;

const sample = (runs: number, histories: fc.Arbitrary<History>): readonly History[] =>
  fc.sample(histories, { numRuns: runs, seed: 5 });

interface Case {
  readonly name: ModelName;
  readonly history: History;
  readonly holds: boolean;
}

const toCases = (name: ModelName, histories: readonly History[]): readonly Case[] =>
  histories.map((history) => ({
    name,
    history,
    holds: checkLinearizable(history, models[name]).verdict === "holds",
  }));

/** Both open operations write 1, but only the first can do so again at the end. */
const ambiguousOpenWrite = parseHistory("0 write 1 1..\n1 cas null 1 1..\n2 cas 1 2 3..4\n2 read -> 1 5..6");
const registerCases = [
  ...toCases("cas-register", [ambiguousOpenWrite]),
  ...(["register", "cas-register", "kv"] as const).flatMap((name) =>
    toCases(name, sample(300, arbitrarySmallHistory(models[name], { maxOperations: 7, keyed: false }))),
  ),
];
const objectCases = operationSets.flatMap(([name, operationSet]) =>
  toCases(name, sample(name === "fifo-queue" ? 2_000 : 200, objectHistory(models[name], operationSet, 14))),
);

/** Checks whether the verdict changed, or a valid history was refuted. */
function hasWrongVerdict({ name, history, holds }: Case): boolean {
  const model = mutated.models[name];
  if ((linearizable.checkLinearizable(history, model).verdict === "holds") !== holds) return true;
  const indexes = [...history.keys()];
  const specialized = model.suitedTo?.(history) ?? model;
  return (
    holds &&
    (specialized.refute?.(history, indexes, "real-time") !== undefined ||
      zones.findCrossedZones(history, indexes, model) !== undefined)
  );
}

/** The last client sees the last write, and then the first one again. */
const nonMonotonicRead = parseHistory(`
  0 write 1    1..2
  1 read -> 1  3..4
  1 write 2    5..6
  2 read -> 2  7..8
  2 write 3    9..10
  3 read -> 3  11..12
  3 read -> 1  13..14
`);
const sessionCases = sample(3_000, arbitrarySmallHistory(models.register, { maxOperations: 9, keyed: false }))
  .map(withDistinctWrites)
  .concat([nonMonotonicRead])
  .flatMap((history) =>
    sessionGuarantees.map((guarantee) => ({
      history,
      guarantee,
      verdict: checkSessionOrder(history, guarantee).verdict,
    })),
  );

/** For each group, checks whether the active mutant changes any verdict. */
const verdictChanged: Readonly<Record<keyof typeof mutants, () => boolean>> = {
  registers: () => registerCases.some(hasWrongVerdict),
  objects: () => objectCases.some(hasWrongVerdict),
  sessions: () =>
    sessionCases.some(({ history, guarantee, verdict }) => {
      return sessions.checkSessionOrder(history, guarantee).verdict !== verdict;
    }),
  logs: () =>
    logExamples.some(([, expected, operations]) => {
      const { verdict } = judge.judgeText(operations.join("\n"));
      return (verdict.verdict === "violated" ? verdict.contradiction.anomaly : verdict.verdict) !== expected;
    }),
  records: () => recordsExamples.some((example) => !checkExample(records.recordsModels, example).includes(example[2])),
};

describe.each(Object.keys(mutants) as (keyof typeof mutants)[])("%s", (group) => {
  it("get the same verdicts without a mutant", () => {
    expect(verdictChanged[group]()).toBe(false);
  });

  it.each<Mutant>(mutants[group])("catch a mutant in %s: %s", (...mutant) => {
    const number = all.findIndex(([file, original]) => file === mutant[0] && original === mutant[1]);
    const isCaught = withMutant(number, () => {
      try {
        return verdictChanged[group]();
      } catch {
        return true;
      }
    });
    expect(isCaught).toBe(true);
  });
});
