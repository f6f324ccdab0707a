import { checkLinearizable, models, readHistory } from "@fieldbook/check";
import type { ModelName, Operation, Value } from "@fieldbook/check";
import type { Run, TimedOperation } from "@fieldbook/engine";
import { TraceKind } from "@fieldbook/engine";
import { parseEDNString } from "edn-data";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { toJepsenEdn, formatEdn } from "./jepsen-edn.ts";
import { simulateKeyValue, simulateRegister } from "./testing/recorded-runs.ts";

const seeds = Array.from({ length: 20 }, (_, seed) => seed);
const getVerdict = (history: readonly Operation[], model: ModelName): string =>
  checkLinearizable(history, models[model]).verdict;

/** The operation fields that a checker reads, without indexes. */
const pickCheckedFields = ({ process, f, key, input, outcome, output }: Operation) => ({
  process,
  f,
  key,
  input,
  outcome,
  ...(f === "read" ? { output } : {}),
});

/** The real-time order of the operations, which determines the verdict. */
const computeRealTimeOrder = (history: readonly Operation[]): number[] =>
  history.map(({ called }) => history.filter(({ returned }) => returned < called).length);

/** An operation map as parsed by edn-data. */
interface ParsedOperation {
  readonly index: number;
  readonly time: number;
  readonly type: string;
  readonly process: number | string;
  readonly f: string;
  readonly value: readonly [key: unknown, input: unknown];
}

describe("the history", () => {
  it("round-trips with the same operations, real-time order, and verdict", () => {
    const verdicts = new Set<string>();
    for (const seed of seeds) {
      const recorded: [Run, ModelName][] = [
        [simulateRegister(seed, seed % 2 === 0), "register"],
        [simulateKeyValue(seed), "kv"],
      ];
      for (const [run, model] of recorded) {
        const { history, form } = readHistory(toJepsenEdn(run), { model });
        expect(form).toBe("EDN");
        expect(history.map(pickCheckedFields)).toEqual(run.history.map(pickCheckedFields));
        expect(computeRealTimeOrder(history)).toEqual(computeRealTimeOrder(run.history));
        const verdict = getVerdict(run.history, model);
        expect(getVerdict(history, model)).toBe(verdict);
        verdicts.add(`${model} ${verdict}`);
      }
    }
    expect([...verdicts].toSorted()).toEqual(["kv holds", "kv violated", "register holds"]);
  });

  it("includes every kind of outcome", () => {
    const outcomes = new Set(seeds.flatMap((seed) => simulateKeyValue(seed).history.map(({ outcome }) => outcome)));
    expect(outcomes).toEqual(new Set(["ok", "fail", "open"]));
  });

  it("parses in edn-data as one numbered map per event, in time order", () => {
    const run = simulateKeyValue(4);
    const parsed = toJepsenEdn(run)
      .trimEnd()
      .split("\n")
      .map((line) => parseEDNString(line, { mapAs: "object", keywordAs: "string" }) as ParsedOperation);
    expect(parsed.map(({ index }) => index)).toEqual([...parsed.keys()]);
    const times = parsed.map(({ time }) => time);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    const calls = parsed.filter(({ type }) => type === "invoke");
    expect(calls.map(({ process, f, value: [key, input], time }) => [process, f, key, input, time])).toEqual(
      run.history.map(({ process, f, key, input, calledAt }): unknown[] => [process, f, key, input, calledAt * 1_000]),
    );
    const unanswered = parsed.filter(({ type, process }) => type === "info" && process !== "nemesis");
    const timeouts = run.trace.filter(({ kind }) => kind === TraceKind.timeout);
    expect(unanswered.map(({ time }) => time)).toEqual(timeouts.map(({ time }) => time * 1_000));
    expect(timeouts.length).toBeGreaterThan(0);
    const nemesis = parsed.filter(({ process }) => process === "nemesis").map(({ f, value }) => [f, value]);
    expect(nemesis).toContainEqual(["start-partition", null]);
    expect(nemesis).toContainEqual(["crash", "n3"]);
  });

  it("distinguishes a rejected compare-and-set from an applied one, as the checker does", () => {
    const base = { client: 0, process: 0, key: "x", outcome: "ok", k: 0, calledAt: 0, returnedAt: 1 } as const;
    const history: TimedOperation[] = [
      { ...base, f: "write", input: 1, output: null, called: 1, returned: 2 },
      { ...base, f: "cas", input: [2, 3], output: false, called: 3, returned: 4 },
      { ...base, f: "read", input: null, output: 1, called: 5, returned: 6 },
      { ...base, f: "read", input: null, output: undefined, called: 7, returned: 8 },
    ];
    const trace = history.flatMap((_, c) =>
      [TraceKind.call, TraceKind.return].map((kind) => ({ time: c, kind, a: 0, b: 0, c, label: "" })),
    );
    const edn = toJepsenEdn({ ...simulateKeyValue(1), history, trace });
    expect(edn).toContain(
      ':type :fail, :process 0, :f :cas, :value ["x" [2 3]], :error :precondition-failed, :differed true}',
    );
    const parsed = readHistory(edn, { model: "kv" }).history;
    expect(getVerdict(parsed, "kv")).toBe("holds");
    expect(parsed.map(({ outcome }) => outcome)).toEqual(["ok", "ok", "ok", "fail"]);
  });
});

describe("values", () => {
  const value = fc.letrec<{ value: Value }>((tie) => ({
    value: fc.oneof(
      { depthSize: "small" },
      fc.constant(null),
      fc.boolean(),
      fc.integer(),
      fc.double({ noNaN: true, noDefaultInfinity: true }),
      fc.string({ unit: fc.constantFrom("a", '"', "\\", "\n", "\t", "é", "\u0001", "𝄞", ";", "]", ":") }),
      fc.array(tie("value"), { maxLength: 4 }),
    ),
  })).value;

  it("round-trip through edn-data", () => {
    fc.assert(
      fc.property(value, (input) => {
        // EDN has one zero.
        const plain = JSON.parse(JSON.stringify(input)) as Value;
        expect(parseEDNString(formatEdn(input), { listAs: "array", keywordAs: "string" })).toEqual(plain);
      }),
      { numRuns: 1_000, seed: 1 },
    );
  });

  it("are written as symbols if they aren't finite numbers", () => {
    expect([NaN, Infinity, -Infinity].map(formatEdn)).toEqual(["##NaN", "##Inf", "##-Inf"]);
  });
});

describe("a corrupt history is rejected", () => {
  const edn = toJepsenEdn(simulateKeyValue(1));
  const corrupted: Readonly<Record<string, string>> = {
    "when truncated": edn.slice(0, -3),
    "without a call": edn.replace(/^.*:type :invoke.*\n/m, ""),
    "with an unknown type": edn.replace(":type :ok", ":type :okay"),
    "with an unknown operation": edn.replace(":f :read", ":f :red"),
    "with a duplicate call": edn.replace(/^.*:type :invoke.*$/m, "$&\n$&"),
  };
  for (const [label, text] of Object.entries(corrupted)) {
    it(label, () => {
      expect(text).not.toBe(edn);
      expect(() => readHistory(text, { model: "kv" })).toThrow();
    });
  }
});
