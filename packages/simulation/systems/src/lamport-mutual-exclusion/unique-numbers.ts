import type { Property } from "@fieldbook/engine";

export const numbersAreUnique: Property<unknown> = {
  id: "numbers-differ",
  description:
    "The counter in the critical section gives every caller a unique number and later callers higher numbers. No caller is counted twice.",
  judge({ history }) {
    const entered = history.flatMap((operation, index) =>
      operation.outcome === "ok" && typeof operation.output === "number"
        ? [{ index, value: operation.output, called: operation.called, returned: operation.returned }]
        : [],
    );
    for (const operation of entered) {
      for (const other of entered) {
        if (operation.index < other.index && operation.value === other.value) {
          const message = `Two callers got the number ${operation.value}.`;
          return {
            verdict: "violated",
            kind: "number given twice",
            message,
            operations: [operation.index, other.index],
          };
        }
        if (operation.returned < other.called && operation.value > other.value) {
          const message = `A caller got ${other.value} even though ${operation.value} was issued before its call.`;
          return { verdict: "violated", kind: "number goes back", message, operations: [operation.index, other.index] };
        }
      }
    }
    for (const { index, value, returned } of entered) {
      const calls = history.filter(({ called }) => called < returned).length;
      if (value <= calls) continue;
      const message = `A caller got the number ${value}, and ${calls} had called: somebody was counted twice.`;
      return { verdict: "violated", kind: "counted twice", message, operations: [index] };
    }
    return { verdict: "holds", message: `${entered.length} callers got different numbers, in order.` };
  },
};
