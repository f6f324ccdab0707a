import { expect, it } from "vitest";
import { exercises } from "./course.ts";
import type { Verdict } from "./course.ts";
import { grade } from "./grade.fixture.ts";
import type { OneValueCode } from "./one-value/one-value.ts";

/** Skips the random runs, because these bugs show up immediately. */
const gradeOnce = (id: string, code: object): Verdict =>
  grade(
    exercises.find((exercise) => exercise.id === id)!,
    code,
    { runs: 0, lineOf: () => 7 },
  );

type Counts = Map<string, number> & Record<string, number>;
const merge = (counts: Counts, name: string, count: number): void =>
  void counts.set(name, Math.max(counts.get(name) ?? 0, count));

it.each<[pitfall: string, message: RegExp, add: (counts: Counts, amount: number, ctx: { self: string }) => void]>([
  [
    "a default argument to get",
    /has no default.* get\(name\) \?\? 0/,
    (counts, amount, { self }) => counts.set(self, (counts.get as (...args: unknown[]) => number)(self, 0) + amount),
  ],
  [
    "a sum with no initial value",
    /not a number/,
    (counts, amount, { self }) => counts.set(self, counts.get(self)! + amount),
  ],
  [
    "bracket notation",
    /no field "n1", because it's a Map/,
    (counts, amount, { self }) => (counts[self] = (counts[self] ?? 0) + amount),
  ],
  [
    "the in operator",
    /no field "n1", because it's a Map/,
    (counts, amount, { self }) => counts.set(self, self in counts ? counts.get(self)! : amount),
  ],
  [
    "a for-in loop",
    /is a Map\. Iterate over it with "for … of"/,
    (counts, amount, { self }) => {
      let total = amount;
      for (const name in counts) total += counts[name]!;
      counts.set(self, total);
    },
  ],
])("gives the line and the correct Map syntax: %s", (_, message, add) => {
  expect(gradeOnce("count-offline", { add, merge })).toEqual({
    kind: "error",
    message: expect.stringMatching(message) as string,
    line: 7,
  });
});

it("doesn't blame JSON.stringify or reading the last entry of an empty array", () => {
  const code: OneValueCode = {
    prepare(state, { src, body: { number } }, ctx) {
      if (number <= state.promised) return;
      state.promised = number;
      ctx.send(src, { type: "promise", number, accepted: state.accepted });
    },
    accept(state, { src, body: { proposal } }, ctx) {
      if (proposal.number < state.promised) return;
      state.promised = proposal.number;
      state.accepted = proposal;
      ctx.send(src, { type: "accepted", number: proposal.number });
    },
    // The bug: the last proposal isn't always the highest.
    choose(preferred, accepted) {
      const index = accepted.length - 1;
      const last = accepted[index];
      return last === undefined || JSON.stringify(accepted) === "[]" ? preferred : last.value;
    },
  };
  expect(gradeOnce("one-value", code)).toMatchObject({ kind: "wrong" });
});

it("reports an unknown message type", () => {
  const pay = (_state: object, message: object, ctx: { reply(to: object, body: object): void }): void =>
    ctx.reply(message, { type: "ok", receipt: 1 });
  expect(gradeOnce("pay-once", { pay })).toMatchObject({
    message: expect.stringContaining('type "ok"') as string,
    line: 7,
  });
});

it("explains what a function must return", () => {
  const message = '"mayShow" returned nothing. Return true or false.';
  expect(gradeOnce("answer-before-question", { mayShow() {} })).toMatchObject({ kind: "error", message });
});

it("reports unbounded state growth early", () => {
  const pay = (state: { tries?: number[] }): void =>
    void (state.tries ??= []).push(...Array.from({ length: 5_001 }, () => 1));
  expect(gradeOnce("pay-once", { pay })).toMatchObject({
    kind: "error",
    message: '"tries" grows without bound in "pay": it has more than 5000 entries',
  });
});
