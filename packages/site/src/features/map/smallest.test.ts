import { checkCausal } from "@fieldbook/check";
import type { Operation } from "@fieldbook/check";
import { expect, test } from "vitest";
import { checkHistory } from "./check-history.ts";
import type { ExampleOperation, MapEdge, ExampleStep } from "./edge.ts";
import { getEdgeId } from "./edge.ts";
import { edges } from "./edges.ts";

/** Each person's operations, before the read results are known. */
interface Plan {
  readonly who: string;
  readonly f: "read" | "write";
  readonly key: string;
}

/** Yields every history of `size` reads and writes on two keys, up to renaming. Everyone's operations overlap. */
function* generateHistories(size: number): Generator<readonly ExampleOperation[]> {
  for (const plan of generatePlans(size, [])) {
    const listReadableValues = (key: string): readonly (number | null)[] => [
      null,
      ...plan.flatMap((item, index) => (item.f === "write" && item.key === key ? [index + 1] : [])),
    ];
    let candidates: readonly (readonly ExampleStep[])[] = [[]];
    for (const [index, { f, key }] of plan.entries()) {
      const values = f === "write" ? [index + 1] : listReadableValues(key);
      candidates = candidates.flatMap((steps) => values.map((value) => [...steps, { f, key, value, description: "" }]));
    }
    for (const steps of candidates) {
      const operations = steps.map((step, index): ExampleOperation => {
        const { who } = plan[index]!;
        const position = plan.slice(0, index).filter((item) => item.who === who).length;
        return { who, from: 10 * position + 1, to: 10 * position + 9, steps: [step] };
      });
      yield operations;
    }
  }
}

function* generatePlans(remaining: number, prefix: readonly Plan[]): Generator<readonly Plan[]> {
  if (remaining === 0) {
    yield prefix;
    return;
  }
  const people = [...new Set(prefix.map(({ who }) => who))];
  // Each person's operations are adjacent, and the first key used is x.
  for (const who of new Set([people.at(-1) ?? "0", String(people.length)]))
    for (const f of ["read", "write"] as const)
      for (const key of prefix.length === 0 ? ["x"] : ["x", "y"])
        yield* generatePlans(remaining - 1, [...prefix, { who, f, key }]);
}

/** Whether no read returns a value that's only written later. */
function isPossible(history: readonly ExampleOperation[]): boolean {
  const operations = history.map(({ who, from, to, steps: [step] }): Operation => {
    const { f, key, value } = step!;
    const [input, output] = f === "write" ? [value, true] : [null, value];
    return { process: Number(who), f, key, input, output, called: from, returned: to, outcome: "ok" };
  });
  const result = checkCausal(operations.toSorted((a, b) => a.called - b.called));
  return result.verdict !== "violated" || result.pattern !== "CyclicCO";
}

const hasOnlySingleSteps = ({ history, from }: MapEdge): boolean =>
  from !== "linearizable" && history.every(({ steps, aborted }) => steps.length === 1 && aborted !== true);

test.each(edges.filter(hasOnlySingleSteps).map((edge) => [getEdgeId(edge), edge] as const))(
  "%s: no shorter history distinguishes the two",
  (_, { from, to, history }) => {
    let checkedCount = 0;
    for (let size = 1; size < history.length; size += 1) {
      for (const shorter of generateHistories(size)) {
        checkedCount += 1;
        if (checkHistory(shorter, from).allowed || !checkHistory(shorter, to).allowed) continue;
        expect([shorter, isPossible(shorter)]).toEqual([shorter, false]);
      }
    }
    expect(checkedCount).toBeGreaterThan(1);
  },
);
