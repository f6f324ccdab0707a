import type { History, Operation } from "../history.ts";

/** Makes every written value unique and maps each read to one of the writes that it could have seen. */
export function withDistinctWrites(history: History): History {
  const written = history.flatMap(({ f, input }, index) => (f === "write" ? [{ input, value: index + 10 }] : []));
  return history.map((operation, index): Operation => {
    if (operation.f === "write") return { ...operation, input: index + 10 };
    const candidates = written.filter(({ input }) => input === operation.output);
    const output = operation.output === undefined ? undefined : (candidates[index % candidates.length]?.value ?? null);
    return { ...operation, output };
  });
}
