import type { SceneRecord } from "@fieldbook/lab";

/** Letters, numbers, and check marks don't need a legend entry. */
const needsLegend = (symbol: string): boolean => !/^[+\p{L}\p{N}\s✓.,]*$/u.test(symbol) || symbol === "+";

/** Builds a scene's legend, such as "? is “reads”, – is “gets nothing”". Returns "" if none is needed. */
export function describeSymbols({ calls, states, messages }: SceneRecord): string {
  const meanings = new Map<string, string>();
  const add = (symbol: string, label: string | undefined): void => {
    if (needsLegend(symbol) && label !== undefined && !meanings.has(symbol)) meanings.set(symbol, label);
  };
  for (const { asks, told, marks } of calls) {
    add(marks[0], asks);
    add(marks[1], told);
  }
  // "B?" in a node is a client's request, which may not change anything.
  const items = states.flatMap(({ look }) => (look === "down" ? [] : (look.items ?? [])));
  for (const { text } of items) {
    if (text.endsWith("?")) add(text, calls.find(({ marks }) => `${marks[0]}?` === text)?.asks);
  }
  const symbols = [...meanings]
    .map(([symbol, description]) => `${symbol.replace("✗", "×")} is “${description}”`)
    .join(", ");
  const lost = messages.some((message) => message.lost === true) ? "An X between servers marks a lost message." : "";
  return [symbols === "" ? "" : `Legend: ${symbols}.`, lost].filter((part) => part !== "").join(" ");
}
